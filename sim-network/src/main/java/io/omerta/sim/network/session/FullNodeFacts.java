package io.omerta.sim.network.session;

import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.check.ServiceFacts;
import io.omerta.sim.network.session.ledger.AuditedNodes;
import io.omerta.sim.network.session.ledger.LedgerAudit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** What the simulator knows of its full nodes, for the properties that judge them. */
record FullNodeFacts(
        Network network,
        SessionPopulation population,
        WholePeers peers,
        Acquaintances setups,
        MachineReach reach,
        Absences absences,
        IntPredicate honest)
        implements AuditedNodes, ServiceFacts {
    /** Creates the audit of these nodes, and shows it their statements. */
    LedgerAudit audit(Overlay overlay) {
        StatementReader reader = new StatementReader(
                population.identities().hasher(), population.identities().verifier());
        LedgerAudit audit = new LedgerAudit(network, overlay, this, absences, reader);
        peers.onStatement(audit::received);
        return audit;
    }

    @Override
    public int count() {
        return population.nodes();
    }

    @Override
    public String name(int node) {
        return network.population().id(node);
    }

    @Override
    public PeerId peer(int node) {
        return population.peer(node);
    }

    @Override
    public int node(PeerId peer) {
        return population.addressOr(peer, -1);
    }

    @Override
    public boolean isHonest(int node) {
        return honest.test(node);
    }

    @Override
    public LedgerSetup setup(int node) {
        return setups.of(node);
    }

    @Override
    public Optional<PeerLedger> money(int node) {
        return network.kernel().now() < population.members().joinNanos(node) ? Optional.empty() : peers.money(node);
    }

    @Override
    public long clockSeconds(long timeNanos) {
        return TimeUnit.MILLISECONDS.toSeconds(SessionWorkload.clockMillis(timeNanos));
    }

    @Override
    public boolean hasVms(PeerId provider) {
        return population.serves(provider);
    }

    @Override
    public boolean reachesVm(int consumer, Hash session, PeerId provider) {
        int node = node(provider);
        return hasVms(provider) && population.machineRuns(session) && (node < 0 || reach.isOpen(consumer, node));
    }

    @Override
    public long clockNanos(int node) {
        return network.clockNanos(node);
    }

    @Override
    public long absentNanos(int node) {
        return absences.nanos(node, network.kernel().now());
    }
}
