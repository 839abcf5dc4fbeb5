package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.session.WatchedSessions;

/** A plan whose moves and ledgers can be watched step by step, beside its sessions. */
public interface WatchedPlan extends WatchedSessions, WatchedLedgers {}
