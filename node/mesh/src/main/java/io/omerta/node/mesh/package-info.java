/**
 * The encrypted mesh, as a machine without clock, threads or sockets: {@link io.omerta.node.mesh.MeshCore} is given
 * datagrams, commands and the time, and tells its {@link io.omerta.node.mesh.MeshEffects} what to do. The bytes are
 * specified in {@code docs/wire.md}. Imports {@code protocol}, {@code node.identity}, {@code node.link}, {@code node.noise}, {@code
 * node.relay} and {@code node.transfer}.
 */
@NullMarked
package io.omerta.node.mesh;

import org.jspecify.annotations.NullMarked;
