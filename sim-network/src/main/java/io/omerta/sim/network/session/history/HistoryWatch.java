package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.world.Connections;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a {@link HistoryAudit} beside a simulated network, and supplies its metrics and charts. It wakes only after a change. */
public final class HistoryWatch {
    /** Statements reach all connected nodes within this time, unless a message is lost or withheld. */
    private static final long SPREAD_NANOS = 10 * VirtualTime.MINUTE;

    /** Otherwise they do with the exchange's daily safety net. */
    private static final long SAFETY_NET_NANOS = 25 * VirtualTime.HOUR;

    /** A judgement reads whole histories, so the time between two is at least this part of the time so far. */
    private static final int PARTS = 16;

    /** More would hide the curves. */
    private static final int MARKS_MAX = 3;

    private final Network network;
    private final EventKernel kernel;
    private final HistoryAudit.Nodes nodes;
    private final HistoryAudit audit;
    private final Connections connections;
    private final IntPredicate isPresent;
    private final boolean hasListedAttacker;
    private final HistoryCharts charts = new HistoryCharts();
    private final Set<Hash> statements = new LinkedHashSet<>();
    private final Map<Slot, List<Fact.Candidate>> candidates = new LinkedHashMap<>();
    private final TreeSet<Long> forkMinutes = new TreeSet<>();
    private final int sample;
    private final int judgement;

    /** The two entries of the first double spend. */
    private List<Fact.Candidate> rivals = List.of();

    private BitSet sampled = new BitSet();
    private Earnings.Totals totals = Earnings.Totals.NONE;
    private boolean isSampleDue;
    private boolean isJudgementDue;
    private long judgedNanos;
    private boolean wasStable;
    private boolean endsWithLag;

    public HistoryWatch(
            Network network,
            HistoryAudit.Nodes nodes,
            HistoryAudit audit,
            Connections connections,
            IntPredicate isPresent) {
        this.network = network;
        this.kernel = network.kernel();
        this.nodes = nodes;
        this.audit = audit;
        this.connections = connections;
        this.isPresent = isPresent;
        this.hasListedAttacker =
                IntStream.range(0, nodes.count()).anyMatch(node -> nodes.isListed(node) && !nodes.isHonest(node));
        this.sample = kernel.eventType("audit: sample", (target, source, a, b, c, body) -> sample());
        this.judgement = kernel.eventType("audit: judgement", (target, source, a, b, c, body) -> judgeIfStable());
    }

    /** An honest node has taken a statement. */
    public void received(int node, Statement statement) {
        audit.received(node, statement, kernel.now());
        if (statements.add(statement.id()) && history(node).fact(statement.id()) instanceof Fact.Candidate candidate) {
            List<Fact.Candidate> inSlot = candidates.computeIfAbsent(candidate.slot(), slot -> new ArrayList<>(1));
            inSlot.add(candidate);
            if (inSlot.size() == 2 && candidate instanceof Fact.Entry) {
                forkMinutes.add(kernel.now() / VirtualTime.MINUTE);
                rivals = rivals.isEmpty() ? List.copyOf(inSlot) : rivals;
            }
        }
        changed();
    }

    /** Earnings, ledgers or connections have changed. */
    public void changed() {
        if (!isSampleDue) {
            isSampleDue = true;
            kernel.schedule(charts.nextNanos(kernel.now()), 0, sample, 0, 0, 0, 0, null);
        }
        if (!isJudgementDue) {
            judgeAt(Math.max(kernel.now() + SPREAD_NANOS, judgedNanos + judgedNanos / PARTS));
        }
    }

    private void judgeAt(long timeNanos) {
        isJudgementDue = true;
        kernel.schedule(timeNanos, 0, judgement, 0, 0, 0, 0, null);
    }

    private void sample() {
        isSampleDue = false;
        int[] running = running().stream().toArray();
        int count = Math.min(running.length, HistoryCharts.LEDGERS_MAX);
        BitSet some = new BitSet();
        IntStream.range(0, count).forEach(i -> some.set(running[(int) ((long) i * running.length / count)]));
        List<Long> counting = rivals.stream()
                .map(rival -> histories(some).stream()
                        .filter(history -> history.ledger().counts(rival.id()))
                        .count())
                .toList();
        charts.add(new HistoryCharts.Point(read(some), differing(some), counting), kernel.now());
    }

    /** While no node runs, the last totals stand. */
    private Earnings.Totals read(BitSet some) {
        if (!some.isEmpty()) {
            totals = audit.earnings(histories(some), !some.equals(sampled));
            sampled = some;
        }
        return totals;
    }

    private void judgeIfStable() {
        isJudgementDue = false;
        if (kernel.now() < connections.changedNanos() + SPREAD_NANOS) {
            judgeAt(connections.changedNanos() + SPREAD_NANOS);
        } else {
            judge();
        }
    }

    private void judge() {
        long now = kernel.now();
        judgedNanos = now;
        boolean mayLag = hasListedAttacker || connections.lossNanos() > now - SAFETY_NET_NANOS;
        long dueNanos = now - (mayLag ? SAFETY_NET_NANOS : SPREAD_NANOS);
        for (BitSet group : groups()) {
            boolean isJudged = audit.judge(group, connections.changedNanos() <= dueNanos ? dueNanos : -1, now);
            wasStable |= isJudged && group.cardinality() > 1;
        }
    }

    /** The honest nodes that are connected, and follow the same appointments. */
    private List<BitSet> groups() {
        long now = kernel.now();
        BitSet running = running();
        // A slow clock takes releases late.
        running.stream()
                .filter(node -> now - network.clockNanos(node) > SPREAD_NANOS / 2)
                .boxed()
                .toList()
                .forEach(running::clear);
        return new Followings(running, this::history)
                .groups().stream()
                        .flatMap(following -> connections.groups(following, nodes::isListed).stream())
                        .toList();
    }

    /** The run is over. */
    public void end() {
        judge();
        long dueNanos = kernel.now() - SPREAD_NANOS;
        endsWithLag = connections.changedNanos() <= dueNanos
                && groups().stream().anyMatch(group -> audit.lags(group, dueNanos));
        audit.end(kernel.now());
        sampled = new BitSet();
        read(running());
    }

    /** Why the run has not shown that ledgers converge, although it found no violation; empty if it has. */
    public String whyUnjudged() {
        if (endsWithLag) {
            return "connected honest nodes still lack statements at the end, and after a lost message or with a listed attacker"
                    + " the repair can take 25 hours; increase \"duration\"";
        }
        return wasStable
                ? ""
                : "no two honest nodes were connected for long enough; increase \"duration\", or end the faults earlier";
    }

    /** What waits in the end although no signature could end that. Other waits may only be young. */
    public Optional<String> lastingWaits() {
        return Optional.ofNullable(audit.ruling())
                .filter(ruling -> ruling.waits().stream().anyMatch(Obstacle::needsForce))
                .flatMap(ruling -> ruling.waitsInWords(audit::nameOf));
    }

    /** How many different statements honest nodes have taken. */
    public int statements() {
        return statements.size();
    }

    public List<Observation> observations() {
        BitSet running = running();
        List<History> histories = histories(running);
        List<Observation> ofBooks = List.of(
                new Observation(
                        "books.confirmed",
                        "honest earnings that count at every running node",
                        "%",
                        100 * ((double) totals.counted() / totals.earned())),
                new Observation(
                        "books.firm",
                        "honest earnings that are firm at every running node",
                        "%",
                        100 * ((double) totals.firm() / totals.earned())),
                new Observation(
                        "books.not_firm",
                        "honest earnings that count, but are not firm",
                        "cr",
                        (totals.counted() - totals.firm()) / 1e6),
                new Observation(
                        "books.time_to_firm",
                        "time until a lock is firm at its provider",
                        "s",
                        audit.secondsToFirm().mean()),
                new Observation(
                        "books.differing", "accounts on which running nodes differ at the end", "", differing(running)),
                Observation.count(
                        "books.contested_slots",
                        "double spends and rival outcomes of a lock",
                        candidates.values().stream()
                                .filter(inSlot -> inSlot.size() > 1)
                                .count()),
                Observation.count(
                        "books.in_debt",
                        "accounts whose payments wait for money, in the worst ledger",
                        histories.stream().mapToLong(HistoryWatch::inDebt).max().orElse(0)),
                Observation.count(
                        "books.double_witnesses",
                        "witnesses proved to have testified for two rivals",
                        histories.stream()
                                .flatMap(history -> history.slots().doubleTestimonies().keySet().stream())
                                .distinct()
                                .count()),
                new Observation(
                        "books.attacker_gain",
                        "VM time that attackers got without paying",
                        "cr",
                        totals.unpaidByAttackers() / 1e6),
                new Observation(
                        "books.unpaid",
                        "earnings that the provider's own ledger does not count",
                        "cr",
                        audit.unpaidMicros() / 1e6),
                new Observation(
                        "books.not_guaranteed",
                        "earnings lost outside the assumptions of the guarantees",
                        "cr",
                        audit.notGuaranteedMicros() / 1e6));
        return Stream.concat(ofBooks.stream(), Ruling.observations("books", audit.ruling()).stream())
                .toList();
    }

    /** The fees of all entries that count, in the honest ledger that has the most. */
    public long feesMicros() {
        return IntStream.range(0, nodes.count())
                .mapToObj(nodes::ledger)
                .flatMap(Optional::stream)
                .map(LedgerNode::history)
                .mapToLong(history -> history.terms().feeMicros()
                        * history.ledger().accounts().values().stream()
                                .mapToLong(Account::counted)
                                .sum())
                .max()
                .orElse(0);
    }

    private static long inDebt(History history) {
        return history.ledger().accounts().values().stream()
                .filter(account -> account.waits())
                .count();
    }

    public List<Panel> panels() {
        boolean hasAttackers = totals.unpaidByAttackers() > 0
                || !IntStream.range(0, nodes.count()).allMatch(nodes::isHonest);
        return charts.panels(
                kernel.now(), hasAttackers, rivals.stream().map(this::nameOf).toList());
    }

    private String nameOf(Fact.Candidate rival) {
        Fact.Candidate origin = rival instanceof Fact.Entry entry ? entry.origin() : rival;
        if (origin instanceof Fact.Payment payment) {
            return "payment to " + audit.nameOf(payment.payee());
        }
        return origin instanceof Fact.Lock lock ? "payment to " + audit.nameOf(lock.payee()) : "top-up";
    }

    /** The parts of {@code books.attacker_gain} and {@code books.not_guaranteed}; none if no ledger is running to say what counts. */
    public List<String> losses() {
        List<History> histories = histories(running());
        return histories.isEmpty()
                ? List.of()
                : Stream.concat(audit.unpaidTime(histories).sentences().stream(), audit.notGuaranteed())
                        .toList();
    }

    /** The first double spends, to the minute, for charts over time. */
    public List<Highlights.Stretch> marks() {
        return forkMinutes.stream()
                .limit(MARKS_MAX)
                .map(minute -> new Highlights.Stretch("double spend", 60.0 * minute, 60.0 * minute))
                .toList();
    }

    private double differing(BitSet among) {
        return among.cardinality() < 2
                ? Double.NaN
                : HistoryAudit.differing(
                                histories(among).stream().map(History::ledger).toList())
                        .size();
    }

    private BitSet running() {
        BitSet running = new BitSet();
        IntStream.range(0, nodes.count())
                .filter(node -> isPresent.test(node) && nodes.ledger(node).isPresent())
                .forEach(running::set);
        return running;
    }

    private List<History> histories(BitSet among) {
        return among.stream().mapToObj(this::history).toList();
    }

    private History history(int node) {
        return nodes.ledger(node).orElseThrow().history();
    }
}
