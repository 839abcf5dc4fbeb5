/** Runs attack plans against simulated full nodes, and measures their losses. */
@NullMarked
package io.omerta.sim.network.plan.run;

import org.jspecify.annotations.NullMarked;
