/**
 * Judges the ledgers of protocol v3, whatever workload runs them. Start at {@link io.omerta.sim.network.session.history.HistoryAudit}.
 * Nothing here polls: an idle network costs no events.
 */
@NullMarked
package io.omerta.sim.network.session.history;

import org.jspecify.annotations.NullMarked;
