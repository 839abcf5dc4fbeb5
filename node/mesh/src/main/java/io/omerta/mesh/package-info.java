/**
 * The encrypted peer-to-peer mesh as a library; start with {@link io.omerta.mesh.Mesh}. Imports the mesh packages of
 * {@code node}, the protocol's keys and Netty.
 */
@NullMarked
package io.omerta.mesh;

import org.jspecify.annotations.NullMarked;
