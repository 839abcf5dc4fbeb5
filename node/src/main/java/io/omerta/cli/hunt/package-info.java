/**
 * The commands that look for a violation and make it small: {@code hunt}, {@code fuzz} and {@code minimize}.
 */
@NullMarked
package io.omerta.cli.hunt;

import org.jspecify.annotations.NullMarked;
