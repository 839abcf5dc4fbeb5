/**
 * Histories of operations, and checkers that judge them. A model records calls and results in a {@link io.omerta.sim.history.History};
 * at the end, one of the {@link io.omerta.sim.history.Checkers} says whether a correct service could have given those results.
 */
@NullMarked
@API(status = API.Status.STABLE)
package io.omerta.sim.history;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
