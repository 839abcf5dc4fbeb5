/**
 * What goes wrong with files, in words for the owner of a node.
 *
 * <p>Imports nothing.
 */
@NullMarked
package io.omerta.node.file;

import org.jspecify.annotations.NullMarked;
