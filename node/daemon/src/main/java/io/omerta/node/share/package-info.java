/**
 * Room that all peers have in common, and that none of them can take from the others.
 *
 * <p>Imports nothing of ours.
 */
@NullMarked
package io.omerta.node.share;

import org.jspecify.annotations.NullMarked;
