/**
 * A node's data folder: how it is made, and the files with its keys, terms, steward and names. Start at
 * {@code NodeFolder}.
 *
 * <p>Imports the packages that store and encode, such as {@code node.file}, {@code node.store} and {@code node.config},
 * and no part of a running node.
 */
@NullMarked
package io.omerta.node.folder;

import org.jspecify.annotations.NullMarked;
