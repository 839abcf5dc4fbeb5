package io.omerta.sim.network.session;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v1.account.SettledTrust;
import io.omerta.sim.network.session.check.AuthorizedLock;
import io.omerta.sim.network.session.check.Conservation;
import io.omerta.sim.network.session.check.EndsInTime;
import io.omerta.sim.network.session.check.EscrowFreed;
import io.omerta.sim.network.session.check.NoHonestCondemned;
import io.omerta.sim.network.session.check.OneResult;
import io.omerta.sim.network.session.check.Progress;
import io.omerta.sim.network.session.check.ReservationLimit;
import io.omerta.sim.network.session.check.SessionBounds;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.SettledOnce;
import io.omerta.sim.network.session.check.StepsHold;
import io.omerta.sim.network.session.check.WitnessHoldings;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec;
import java.util.ArrayList;
import java.util.List;

/** The properties of protocol v1. */
final class SessionsV1 implements SessionVersion {
    private final SessionsSpec spec;
    private final SessionPopulation population;
    private final SessionEconomy economy;
    private final SessionBounds bounds;

    SessionsV1(SessionsSpec spec, SessionPopulation population, SessionEconomy economy) {
        this.spec = spec;
        this.population = population;
        this.economy = economy;
        this.bounds = new SessionBounds(spec.protocol().transactions());
    }

    /** The trust score that settled v1 sessions earn. */
    static ChainTrust trust(SessionsSpec spec, Identities identities) {
        return new SettledTrust(
                ShippedTransactions.SETTLEMENT.among(spec.protocol().known()),
                identities.hasher(),
                identities.verifier());
    }

    @Override
    public Progress progress(Recovery recovery) {
        return new Progress(recovery, spec.reach(), bounds);
    }

    @Override
    public List<TransactionSpec> checkedTransactions() {
        return spec.protocol().transactions();
    }

    @Override
    public List<SessionCheck> checks(SessionProperties.Common common) {
        Identities identities = population.identities();
        WitnessHoldings holdings = new WitnessHoldings();
        List<SessionCheck> all = new ArrayList<>(List.of(
                new Conservation(population::incomeMicros),
                new SettledOnce(),
                new OneResult(),
                new AuthorizedLock(spec.protocol().escrow(), identities.hasher(), identities.verifier()),
                new ReservationLimit(economy::incomeMicros, SessionPopulation.EPOCH_MILLIS, holdings),
                new NoHonestCondemned(),
                new StepsHold(),
                new EndsInTime(bounds),
                new EscrowFreed(bounds, SessionPopulation.EPOCH_MILLIS, holdings),
                common.declared()));
        if (spec.isOfWholePeers()) {
            all.add(common.accusations());
        }
        common.takenOnce().ifPresent(all::add);
        common.progress().ifPresent(all::add);
        return all;
    }
}
