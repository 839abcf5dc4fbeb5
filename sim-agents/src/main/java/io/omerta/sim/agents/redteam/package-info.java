/** Attackers that propose plans for a challenge, and the campaign that judges them. Acts on simulated nodes only. */
@NullMarked
package io.omerta.sim.agents.redteam;

import org.jspecify.annotations.NullMarked;
