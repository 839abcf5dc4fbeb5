/** Compares two runs and explains their difference. */
@NullMarked
package io.omerta.scenarios.run.compare;

import org.jspecify.annotations.NullMarked;
