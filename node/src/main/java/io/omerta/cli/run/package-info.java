/**
 * The commands that run replications, here or in parts: {@code run}, {@code suite}, {@code sweep}, {@code search} and
 * {@code merge}.
 */
@NullMarked
package io.omerta.cli.run;

import org.jspecify.annotations.NullMarked;
