/** Finds settings without effect and other reasons to doubt a result. */
@NullMarked
package io.omerta.scenarios.run.warning;

import org.jspecify.annotations.NullMarked;
