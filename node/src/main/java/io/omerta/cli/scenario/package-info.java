/**
 * The commands that help to write a scenario and run none: {@code list}, {@code new}, {@code validate}, {@code explain}
 * and {@code schema}.
 */
@NullMarked
package io.omerta.cli.scenario;

import org.jspecify.annotations.NullMarked;
