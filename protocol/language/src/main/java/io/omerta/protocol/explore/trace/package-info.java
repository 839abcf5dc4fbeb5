/** Minimises counterexamples and describes them. */
@NullMarked
package io.omerta.protocol.explore.trace;

import org.jspecify.annotations.NullMarked;
