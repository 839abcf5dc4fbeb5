package io.omerta.sim.network.session;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionHost;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v1.EscrowNatives;
import io.omerta.protocol.v1.account.AgeTrust;
import io.omerta.sim.network.workload.SessionProtocol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds v1 nodes that run only sessions. The scenario tells them what gossip would. */
final class V1SessionHosts {
    private final SessionPopulation population;
    private final CurrentKnowledge chains;
    private final Programs programs;

    /** Of the faulty nodes that run something else. */
    private final Map<SessionProtocol, Programs> faultyPrograms = new LinkedHashMap<>();

    private final PeerKnowledge knowledge;
    private final ChainTrust trust;
    private final SessionLimits limits;

    /** Of transaction 00; shared, because it keeps nothing of the node that calls. */
    private final NativeLibrary escrow;

    /** @param current what all nodes know of each other, or null if they know only what the scenario states */
    V1SessionHosts(
            SessionPopulation population,
            SessionProtocol protocol,
            SessionLimits limits,
            CurrentKnowledge chains,
            @Nullable CurrentKnowledge current,
            SessionEconomy economy) {
        this.population = population;
        this.programs = programs(protocol);
        this.chains = chains;
        this.knowledge = current == null ? new ScenarioKnowledge(population, chains) : current;
        this.trust = current == null ? new AgeTrust() : economy.chainTrust();
        this.limits = current == null ? limits : limits.referring();
        this.escrow = EscrowNatives.library(
                ShippedTransactions.ESCROW_LOCK.among(protocol.known()),
                ShippedTransactions.SETTLEMENT.among(protocol.known()),
                population.identity(0),
                knowledge,
                economy::incomeMicros,
                limits);
    }

    private Programs programs(SessionProtocol protocol) {
        return population.programs(protocol.transactions());
    }

    SessionHost host(Self self, UnaryOperator<NativeLibrary> senses, SessionObserver observer) {
        SessionProtocol own = population.faultyProtocol(self.node());
        NativeLibrary natives = ComputeNatives.added(
                escrow,
                new ProviderMachines(
                        population.machineOf(self.node()),
                        (session, provider) -> population.serves(provider),
                        population::machineRuns));
        SessionHost host = new SessionHost(
                new SessionHost.Setup(
                        self.identity(),
                        self.chain(),
                        own == null ? programs : faultyPrograms.computeIfAbsent(own, this::programs),
                        population,
                        knowledge,
                        trust,
                        senses.apply(natives),
                        limits),
                observer);
        chains.runs(self, host);
        return host;
    }
}
