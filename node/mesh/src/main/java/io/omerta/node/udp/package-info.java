/**
 * The mesh on real sockets: one event loop brings datagrams and the time to a {@link io.omerta.node.mesh.MeshCore} and does
 * what it wants. Imports {@code protocol.wire}, {@code node.identity}, {@code node.link}, {@code node.mesh} and Netty.
 */
@NullMarked
package io.omerta.node.udp;

import org.jspecify.annotations.NullMarked;
