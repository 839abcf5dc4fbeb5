/** Judges expectations, attacks and precision. */
@NullMarked
package io.omerta.scenarios.run.verdict;

import org.jspecify.annotations.NullMarked;
