/**
 * Lets the tunnels of all machines of a node run: one thread, the alarms, and which message belongs to which tunnel.
 *
 * <p>Imports {@code node.stream}, {@code protocol.wire} and Netty.
 */
@NullMarked
package io.omerta.node.tunnel;

import org.jspecify.annotations.NullMarked;
