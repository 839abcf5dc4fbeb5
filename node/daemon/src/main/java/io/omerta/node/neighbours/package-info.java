/**
 * The peers that a node is connected to: how they reach each other, and what they say of their clocks, terms and
 * versions.
 *
 * <p>Imports the mesh, {@code node.portmap}, {@code node.folder} and {@code node.peer}. Who is a member is not decided
 * here.
 */
@NullMarked
package io.omerta.node.neighbours;

import org.jspecify.annotations.NullMarked;
