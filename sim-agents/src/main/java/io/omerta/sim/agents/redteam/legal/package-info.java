/** The legal next moves of a plan: as questions to a model, as a schema, and as the repair of a whole plan. */
@NullMarked
package io.omerta.sim.agents.redteam.legal;

import org.jspecify.annotations.NullMarked;
