package io.omerta.sim.network.session;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.SessionsSpec;

/** What all simulated jobs of a run share. */
record JobWorld(
        SessionsSpec spec,
        RuleSet rules,
        Network network,
        SessionOwners owners,
        MachineLives machines,
        MachineReach reach,
        JobTimers timers,
        JobProviders providers,
        JobPlaces places) {}
