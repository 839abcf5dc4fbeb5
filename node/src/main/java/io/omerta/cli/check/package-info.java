/**
 * {@code omerta check}: the explorer on the command line, and the files of its counterexamples.
 */
@NullMarked
package io.omerta.cli.check;

import org.jspecify.annotations.NullMarked;
