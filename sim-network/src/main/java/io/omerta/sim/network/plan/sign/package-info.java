/** Turns attack moves into statements, for a plan's attacker and for an agent's cheating node alike. */
@NullMarked
package io.omerta.sim.network.plan.sign;

import org.jspecify.annotations.NullMarked;
