package io.omerta.sim.network.session;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.MachineFactory;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.Traffic;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.host.SimHost;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.session.check.FairPay;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.OfferedPrices;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.history.Connections;
import io.omerta.sim.network.session.history.HistoryAudit;
import io.omerta.sim.network.session.history.HistoryWatch;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The ledgers of the sessions workload: connects their nodes, backs them up and restores them, and has them audited. */
final class SessionLedgers {

    private final SessionsSpec spec;
    private final LedgerSpec ledger;
    private final FullNodeFacts facts;
    private final SessionPopulation population;
    private final V3Nodes nodes;
    private final EventKernel kernel;
    private final Supplier<SimHost> host;
    private final TrafficMetrics traffic;
    private final HistoryAudit audit;
    private final Connections connections;
    private final HistoryWatch watch;
    private final OfferedPrices prices = new OfferedPrices();
    private final MeteringMarks metering;
    private final SessionEndings endings;

    /** The nodes that have taken a statement in their present input. */
    private final BitSet changed = new BitSet();

    /** The nodes that were restored, and may wait for members that are not their neighbours. */
    private final BitSet restoring = new BitSet();

    /** Of the honest peers that have stopped. */
    private final Map<Refusal, Long> refusals = new EnumMap<>(Refusal.class);

    SessionLedgers(
            SessionsSpec spec,
            FullNodeFacts facts,
            V3Nodes nodes,
            Overlay overlay,
            Supplier<SimHost> host,
            TrafficMetrics traffic) {
        this.spec = spec;
        this.ledger = spec.ledger();
        this.facts = facts;
        this.population = facts.population();
        this.nodes = nodes;
        this.kernel = facts.network().kernel();
        this.host = host;
        this.traffic = traffic;
        Audited audited = new Audited();
        this.audit = new HistoryAudit(audited);
        boolean retransmits = spec.delivery() == SessionsSpec.Delivery.REPEATED;
        this.connections =
                new Connections(facts.network(), overlay, (from, to) -> isPresent(from), retransmits, new Changes());
        this.watch = new HistoryWatch(facts.network(), audited, audit, connections, this::isPresent);
        this.metering = new MeteringMarks(facts.honest(), node -> population.serves(population.peer(node)), prices);
        this.endings = new SessionEndings(facts.honest());
        facts.network().addLifecycle(new Changes());
        facts.peers().onTaken((statement, node) -> {
            changed.set(node);
            watch.received(node, statement);
        });
    }

    private boolean isPresent(int node) {
        return !facts.absences().isAbsent(node);
    }

    private Optional<LedgerNode> ledgerOf(int node) {
        return facts.peers().money(node).map(PeerLedger::node);
    }

    List<SessionCheck> checks() {
        List<SessionCheck> all = new ArrayList<>();
        audit.properties().forEach(property -> all.add(new LedgerCheck(property)));
        all.add(new FairPay(facts, prices));
        return all;
    }

    MachineFactory attach(SessionWatch sessions, MachineFactory peers) {
        Identities identities = population.identities();
        StatementReader reader = new StatementReader(identities.hasher(), identities.verifier());
        sessions.listen(metering);
        sessions.listen(endings);
        sessions.listen(facts.reach());
        sessions.listen(new V3Sales(population, reader, prices, audit, watch::changed));
        return new ScheduledNodes(new Started(peers), population.members(), kernel::now, (node, isOn) -> {
            facts.reach().lid(node, isOn);
            sessions.lid(node, isOn);
            connections.touch(node);
        });
    }

    void start() {
        connections.start();
        for (int i = 0; i < ledger.backups().size(); i++) {
            LedgerSpec.Backup backup = ledger.backups().get(i);
            BitSet selected = population.members().selected(backup.nodes(), "backups." + i);
            kernel.scheduleControl(
                    backup.atNanos(),
                    "backup",
                    () -> selected.stream()
                            .forEach(node -> nodes.backUp(node, host.get().journal(node))));
        }
    }

    void end() {
        watch.end();
        for (int node = 0; node < population.nodes(); node++) {
            countRefusals(node);
        }
    }

    private void countRefusals(int node) {
        ledgerOf(node).ifPresent(own -> own.refusals().forEach((why, count) -> refusals.merge(why, count, Long::sum)));
    }

    List<Observation> observations(SessionStarts starts) {
        long duplicates = refusals.getOrDefault(Refusal.REPLAYED, 0L);
        List<Observation> all = new ArrayList<>(metering.observations());
        all.addAll(watch.observations());
        all.add(Observation.count("statements.count", "statements that honest nodes took", watch.statements()));
        all.add(new Observation(
                "statements.messages",
                "messages of the exchange, per statement and node",
                "",
                watch.statements() == 0
                        ? Double.NaN
                        : (double) traffic.messages(Traffic.Kind.STATEMENTS)
                                / watch.statements()
                                / population.nodes()));
        all.add(Observation.count(
                "statements.refused",
                "times that an honest node refused a new statement",
                refusals.values().stream().mapToLong(Long::longValue).sum() - duplicates));
        all.add(Observation.count(
                "statements.duplicates", "times that an honest node received a statement again", duplicates));
        all.add(endings.completed());
        all.addAll(endings.observations());
        all.add(starts.skipped());
        return all;
    }

    List<String> lead() {
        return List.of(
                SessionEndings.COMPLETED,
                "money.paid",
                "sessions.begun",
                "books.firm",
                "books.unpaid",
                "books.attacker_gain");
    }

    long feesMicros() {
        return watch.feesMicros();
    }

    List<Panel> panels() {
        return watch.panels();
    }

    List<Highlights.Stretch> marks() {
        return watch.marks();
    }

    List<String> losses() {
        return watch.losses();
    }

    List<Notice> notices() {
        return Stream.concat(
                        lossNotices().stream(),
                        watch
                                .lastingWaits()
                                .map(waits -> Notice.warning(WarningId.NOT_GUARANTEED, "books.waiting", waits))
                                .stream())
                .toList();
    }

    private List<Notice> lossNotices() {
        return audit.notGuaranteedMicros() == 0
                ? List.of()
                : List.of(Notice.warning(
                        WarningId.NOT_GUARANTEED,
                        "books.not_guaranteed",
                        String.format(
                                Locale.ROOT,
                                "not guaranteed: providers lost %.2f cr, to a faulty steward, to over a third of the witnesses being"
                                        + " faulty or restored, by closing a lock after its grace period, or with the receipts on a lost disk",
                                audit.notGuaranteedMicros() / 1e6)));
    }

    private final class Changes implements Connections.Listener, NodeLifecycle {
        @Override
        public void linked(int node, int neighbour, boolean isUp) {
            PeerId peer = population.peer(neighbour);
            Input.Command command =
                    (isUp ? new PeerCommand.NeighbourJoined(peer) : new PeerCommand.NeighbourLeft(peer)).toInput();
            host.get().command(node, command.name(), command.argument(), kernel.now());
        }

        @Override
        public void changed() {
            watch.changed();
        }

        @Override
        public void onCrash(int node, boolean durableStateLost) {
            if (durableStateLost) {
                restoring.set(node);
                audit.restored(node, nodes.restore(node), kernel.now());
            }
        }
    }

    /** Starts each node on its disk, and shows the audit an honest one after each input that has brought it statements. */
    private final class Started implements MachineFactory {
        private final MachineFactory peers;

        Started(MachineFactory peers) {
            this.peers = peers;
        }

        @Override
        public Machine create(int node) {
            countRefusals(node);
            nodes.starts(node);
            Machine machine = nodes.onDisk(node, peers.create(node));
            return new Machine() {
                @Override
                public void on(long nowNanos, Input input, Effects effects) {
                    machine.on(nowNanos, input, effects);
                    show(node);
                }

                @Override
                public void onMessage(long nowNanos, int from, Parcel message, Effects effects) {
                    machine.onMessage(nowNanos, from, message, effects);
                    show(node);
                }
            };
        }

        /** A live host keeps links to the members that a restored sole witness waits for. */
        private void connectNeeded(int node, PeerLedger money) {
            boolean waits = !money.node().office().unheardPeers().isEmpty();
            connections.need(
                    node,
                    waits
                            ? money.neededPeers().stream()
                                    .map(facts::node)
                                    .filter(other -> other >= 0)
                                    .toList()
                            : List.of());
        }

        private void show(int node) {
            if (restoring.get(node)) {
                facts.peers().money(node).ifPresent(money -> connectNeeded(node, money));
            }
            if (changed.get(node)) {
                changed.clear(node);
                audit.changed(node, kernel.now());
            }
        }

        @Override
        public List<byte[]> compacted(int node, long nowNanos, List<byte[]> journal) {
            return nodes.hasWholeJournal(node) ? peers.compacted(node, nowNanos, journal) : journal;
        }
    }

    private final class Audited implements HistoryAudit.Nodes {
        @Override
        public int count() {
            return facts.count();
        }

        @Override
        public String name(int node) {
            return facts.name(node);
        }

        @Override
        public PeerId peer(int node) {
            return facts.peer(node);
        }

        @Override
        public int node(PeerId peer) {
            return facts.node(peer);
        }

        @Override
        public boolean isHonest(int node) {
            return population.conduct(node) == null;
        }

        @Override
        public boolean isListed(int node) {
            return nodes.offices().listed().get(node);
        }

        @Override
        public Optional<LedgerNode> ledger(int node) {
            return ledgerOf(node);
        }

        @Override
        public long limitMicros(int provider, PeerId consumer) {
            return nodes.trustMicros(provider, consumer);
        }

        /** Of a provider that was always online. One that meets its limit has served up to a minute more. */
        @Override
        public long allowanceMicros(int provider) {
            long rateMicros = spec.arrivals().hourlyRateMicros();
            long seconds = kernel.now() / VirtualTime.SECOND;
            return Allowance.ofServingMicros(List.of(new long[] {0, seconds}), rateMicros, seconds) + rateMicros / 60;
        }
    }

    private final class LedgerCheck implements SessionCheck {
        private final HistoryAudit.Property property;

        LedgerCheck(HistoryAudit.Property property) {
            this.property = property;
        }

        @Override
        public String id() {
            return property.id();
        }

        @Override
        public String statement() {
            return property.statement();
        }

        @Override
        public Findings findings() {
            return property.findings();
        }

        @Override
        public Interest interest(String transaction, ActorModel role) {
            return Interest.NONE;
        }

        @Override
        public boolean applies() {
            return idle().isEmpty();
        }

        @Override
        public String idle() {
            boolean isConvergence = findings().violations() == 0 && id().equals(HistoryAudit.CONVERGENCE);
            return isConvergence && !watch.whyUnjudged().isEmpty() ? watch.whyUnjudged() : SessionCheck.super.idle();
        }
    }
}
