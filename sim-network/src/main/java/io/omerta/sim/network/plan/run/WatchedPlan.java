package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.network.world.WatchedLedgers;

/** A plan whose moves and ledgers can be watched step by step, beside its sessions. */
public interface WatchedPlan extends WatchedSessions, WatchedLedgers {}
