/**
 * Machines that keep their guests in: QEMU, started so that it ends with the node and has nothing but its folder and its
 * network card, whose other end is this process; and the images that they start from.
 *
 * <p>Imports {@code node.compute} for the port, {@code node.container}, {@code node.tunnel}, {@code node.guest}, {@code node.stream} and Netty.
 */
@NullMarked
package io.omerta.node.machine;

import org.jspecify.annotations.NullMarked;
