/** Builds the charts and tables of a run from its replications. */
@NullMarked
package io.omerta.scenarios.run.chart;

import org.jspecify.annotations.NullMarked;
