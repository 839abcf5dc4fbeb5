package io.omerta.sim.network.session;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.Traffic;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.session.check.FairPay;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.Interest;
import io.omerta.sim.network.session.check.OfferedPrices;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.history.HistoryAudit;
import io.omerta.sim.network.session.history.HistoryWatch;
import io.omerta.sim.network.session.history.ProviderLosses;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.Identities;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ledgers of the sessions workload: has them audited, and measures them. */
final class SessionLedgers {

    private final RuleSet rules;
    private final FullNodeFacts facts;
    private final SessionPopulation population;
    private final SessionParticipants participants;
    private final FullNodes nodes;
    private final EventKernel kernel;
    private final TrafficMetrics traffic;
    private final HistoryAudit audit;
    private final HistoryWatch watch;
    private final OfferedPrices prices = new OfferedPrices();
    private final MeteringMarks metering;
    private final SessionEndings endings;

    SessionLedgers(
            SessionsSpec spec,
            FullNodeFacts facts,
            SessionParticipants participants,
            FullNodes nodes,
            TrafficMetrics traffic) {

        this.rules = spec.ruleSet();
        this.facts = facts;
        this.population = facts.population();
        this.participants = participants;
        this.nodes = nodes;
        this.kernel = facts.network().kernel();
        this.traffic = traffic;
        Audited audited = new Audited();
        this.audit = new HistoryAudit(audited, nodes.dossier());
        this.watch = new HistoryWatch(facts.network(), audited, audit, nodes.connections(), participants::isPresent);
        this.metering = new MeteringMarks(facts.honest(), node -> population.serves(population.peer(node)), prices);
        this.endings = new SessionEndings(facts.honest());
    }

    HistoryAudit audit() {
        return audit;
    }

    HistoryWatch watch() {
        return watch;
    }

    /** Empty for a faulty node. */
    Optional<PeerLedger> ofHonest(int node) {
        return nodes.peer(node).filter(peer -> participants.isHonest(node)).map(Peer::ledger);
    }

    List<SessionCheck> checks() {
        List<SessionCheck> all = new ArrayList<>();
        audit.properties().forEach(property -> all.add(new LedgerCheck(property)));
        all.add(new FairPay(rules, facts, prices));
        return all;
    }

    void attach(SessionWatch sessions) {
        Identities identities = population.identities();
        StatementReader reader = new StatementReader(identities.hasher(), identities.verifier(), rules);
        sessions.listen(metering);
        sessions.listen(endings);
        sessions.listen(facts.reach());
        sessions.listen(new V3Sales(population, reader, prices, participants.prices(), audit, watch::changed));
    }

    List<Observation> observations(SessionStarts starts) {
        Map<Refusal, Long> refusals = nodes.refusals();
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

    /** What only agents can change. */
    List<Observation> ofOffices() {
        List<Observation> all = new ArrayList<>(MemberChanges.observations(IntStream.range(0, population.nodes())
                .mapToObj(this::ofHonest)
                .flatMap(Optional::stream)
                .map(ledger -> ledger.node().history())
                .toList()));
        all.add(Observation.count(
                "members.cheating_witnesses",
                "witnesses whose agents made them depart from their duty",
                IntStream.range(0, population.nodes())
                        .filter(nodes.dossier()::hasCheatedAsWitness)
                        .count()));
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
            return participants.isListed(node);
        }

        @Override
        public Optional<LedgerNode> ledger(int node) {
            return ofHonest(node).map(PeerLedger::node);
        }

        @Override
        public long limitMicros(int provider, PeerId consumer) {
            return participants.trustMicros(provider, consumer);
        }

        @Override
        public RuleSet rules() {
            return rules;
        }

        @Override
        public long allowanceMicros(int provider) {
            return ProviderLosses.allowanceMicros(
                    rules, participants.prices().judged(provider).rateMicros(), kernel.now());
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
