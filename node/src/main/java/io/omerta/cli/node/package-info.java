/**
 * {@code omerta node}: the commands that make, run and ask a live node.
 */
@NullMarked
package io.omerta.cli.node;

import org.jspecify.annotations.NullMarked;
