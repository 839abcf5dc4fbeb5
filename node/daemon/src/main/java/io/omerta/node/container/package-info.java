/**
 * Reads container images from archives, folders and registries, and merges their layers into one tar stream. No path in a layer is
 * ever created on this computer.
 *
 * <p>Imports {@code node.file}, {@code http}, Commons Compress and Jackson.
 */
@NullMarked
package io.omerta.node.container;

import org.jspecify.annotations.NullMarked;
