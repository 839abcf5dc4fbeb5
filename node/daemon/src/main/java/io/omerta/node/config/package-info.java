/**
 * The configuration of a node, {@code omerta.yaml}: which keys there are, what they mean, and what is wrong with a file.
 *
 * <p>Imports {@code node.identity}, {@code node.file}, {@code protocol} for the spelling of near matches, and Jackson.
 */
@NullMarked
package io.omerta.node.config;

import org.jspecify.annotations.NullMarked;
