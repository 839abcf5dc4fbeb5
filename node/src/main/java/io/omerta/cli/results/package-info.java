/**
 * Runs that are over: the summary that is printed of them, {@code report}, {@code replay} and {@code diff}.
 */
@NullMarked
package io.omerta.cli.results;

import org.jspecify.annotations.NullMarked;
