/** Runs replications and variants, and assembles their outcome. */
@NullMarked
package io.omerta.scenarios.run.execute;

import org.jspecify.annotations.NullMarked;
