package io.omerta.sim.network.shared;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.network.world.Ruling;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.CurvePanel;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verdict on an economy's full nodes, their metrics, and the charts of the hours around the first fault. */
public final class SharedReport {
    private static final int POINTS = 240;
    private static final long BEFORE_NANOS = VirtualTime.HOUR;
    private static final long AFTER_NANOS = 3 * VirtualTime.HOUR;

    /**
     * @param agreeing the honest full nodes that run and hold the same statements as the shared ledger
     * @param unpaidHereMicros by the providers' own ledgers
     * @param unpaidThereMicros by the shared ledger
     */
    private record Sample(long nanos, int running, int agreeing, long unpaidHereMicros, long unpaidThereMicros) {}

    private record Span(long fromNanos, long untilNanos) {}

    private final SharedWorld world;
    private final List<Sample> samples = new ArrayList<>();
    private long firstFaultNanos;
    private @Nullable SharedVerdict verdict;

    SharedReport(SharedWorld world) {
        this.world = world;
    }

    /** The charts show the first fault, misbehaviour or move, and all that overlap it. */
    void start() {
        List<Span> spans = Stream.of(
                        world.spec.faults().stream().map(fault -> new Span(fault.at(), fault.healedAt())),
                        world.spec.faulty().stream().map(faulty -> new Span(faulty.atNanos(), faulty.untilNanos())),
                        world.spec.plan().moves().stream()
                                .map(move -> move.atSeconds() * VirtualTime.SECOND)
                                .map(nanos -> new Span(nanos, nanos)))
                .flatMap(Function.identity())
                .sorted(Comparator.comparingLong(Span::fromNanos))
                .toList();
        if (spans.isEmpty()) {
            return;
        }
        firstFaultNanos = spans.getFirst().fromNanos;
        long until = firstFaultNanos;
        for (Span span : spans) {
            until = span.fromNanos <= until ? Math.max(until, span.untilNanos) : until;
        }
        long from = Math.max(1, firstFaultNanos - BEFORE_NANOS);
        long step = (Math.min(until, EventKernel.MAX_TIME_NANOS - AFTER_NANOS) + AFTER_NANOS - from) / POINTS;
        for (int point = 0; point <= POINTS; point++) {
            world.network.kernel().scheduleControl(from + point * step, "sample of the full nodes", this::sample);
        }
    }

    private void sample() {
        Residents residents = world.residents;
        LedgerNode shared = world.ledger().node();
        List<LedgerNode> running = IntStream.range(0, residents.shared)
                .filter(node -> world.network.isAwake(node) && residents.isHonest(node))
                .mapToObj(world.nodes::ledger)
                .toList();
        long agreeing = running.stream()
                .filter(node -> node.archive().digest().equals(shared.archive().digest()))
                .count();
        long unpaidHere = 0;
        long unpaidThere = 0;
        for (Lease lease : world.leases().all()) {
            MoneyLock lock = lease.lock;
            if (lock != null
                    && lease.consumer.isFaulty
                    && !lease.provider.isFaulty
                    && lease.askedNanos >= firstFaultNanos) {
                History own = world.history(lease.provider);
                unpaidHere += own.ledger().counts(lock.id()) ? 0 : lease.earnedMicros;
                unpaidThere += shared.history().ledger().counts(lock.id()) ? 0 : lease.earnedMicros;
            }
        }
        samples.add(new Sample(world.network.kernel().now(), running.size(), (int) agreeing, unpaidHere, unpaidThere));
    }

    /** Call it once, when all sessions are over and all faults have long ended. */
    public void judge() {
        verdict = new SharedVerdict(world);
    }

    public List<Check> checks() {
        List<Check> checks = new ArrayList<>(List.of(
                check(
                        "ledgers-agree",
                        "every honest full node ends with the statements, witnesses and balances of the shared ledger",
                        each -> each.agreement),
                check("plain-sums", "every balance is the plain sum of what was signed", each -> each.sums),
                check(
                        "earnings-confirmed",
                        "every receipt of a real session between honest members is paid",
                        each -> each.earnings),
                check(
                        "earnings-firm",
                        "honest witnesses decide all that they can, and nothing that was firm is lost",
                        each -> each.firmness)));
        if (!world.cheats.isEmpty()) {
            checks.add(check(
                    "bounded-losses",
                    "no honest provider loses more to faulty nodes than its trust limits, plus its allowance",
                    each -> each.bounds));
        }
        return checks;
    }

    private Check check(String id, String statement, Function<SharedVerdict, Findings> which) {
        if (verdict == null) {
            return new Check(id, statement, true, "")
                    .undecided("the run ended before the full nodes were judged; remove \"duration\"");
        }
        Findings findings = which.apply(verdict);
        Check check = new Check(id, statement, findings.violations() == 0, findings.toString());
        return findings.checked() > 0
                ? check
                : check.idle("the full nodes had no case to check; raise economy.days, or run more members in full");
    }

    public List<Observation> observations() {
        Collection<Lease> leases = world.leases().all();
        List<Observation> all = new ArrayList<>(List.of(
                Observation.count("full.sessions", "real sessions that started a VM", (double)
                        leases.stream().filter(lease -> lease.isStarted).count()),
                Observation.count("full.refused", "real sessions that started none", (double)
                        leases.stream().filter(lease -> !lease.isStarted).count()),
                Observation.count(
                        "full.contested",
                        "slots with rival statements",
                        verdict == null ? Double.NaN : (double) verdict.contestedSlots)));
        all.addAll(Ruling.observations("full", verdict == null ? null : verdict.ruling));
        if (!world.cheats.isEmpty()) {
            all.add(new Observation(
                    "full.lost",
                    "receipts of faulty nodes that the ledger does not pay",
                    "cr",
                    verdict == null
                            ? Double.NaN
                            : (double) verdict.losses.stream()
                                            .mapToLong(SharedVerdict.Loss::micros)
                                            .sum()
                                    / 1e6));
        }
        return all;
    }

    /** Adds the charts of hours to those of years, and the losses to faulty nodes. */
    public Highlights beside(Highlights economy) {
        List<String> lead =
                new ArrayList<>(world.cheats.isEmpty() ? List.of() : List.of("full.contested", "full.lost"));
        panels().forEach(panel -> lead.add(panel.id()));
        lead.addAll(economy.lead());
        String lost = world.cheats.isEmpty()
                ? ""
                : "; slots with rivals: {full.contested}; lost to faulty nodes: {full.lost}";
        return new Highlights(
                economy.answer() + lost,
                lead,
                economy.stretches(),
                Stream.concat(losses().stream(), economy.losses().stream()).toList());
    }

    /** Who lost what to whom, the greatest first. */
    private List<String> losses() {
        return verdict == null
                ? List.of()
                : verdict.losses.stream()
                        .sorted(Comparator.comparingLong(SharedVerdict.Loss::micros)
                                .reversed())
                        .map(loss -> loss.lease().provider.name + " lost " + UnpaidTime.credits(loss.micros()) + " to "
                                + loss.lease().consumer.name + " on day " + loss.lease().askedNanos / VirtualTime.DAY)
                        .toList();
    }

    public List<Notice> notices() {
        return world.notices();
    }

    public List<Panel> panels() {
        List<Panel> panels = new ArrayList<>();
        if (!samples.isEmpty() && !world.spec.faulty().isEmpty()) {
            panels.add(panel(
                    "fault-earnings",
                    "Receipts whose locks do not count",
                    "What honest providers have earned from faulty nodes since the first fault, under locks that do not count. A provider knows of a loss when its own ledger shows it.",
                    Chart.Axis.linear("receipts", "cr"),
                    curve("on the shared ledger", sample -> (double) sample.unpaidThereMicros / 1e6),
                    curve("on the provider's ledger", sample -> (double) sample.unpaidHereMicros / 1e6)));
        }
        if (!samples.isEmpty()) {
            panels.add(panel(
                    "fault-agreement",
                    "Full nodes around the first fault",
                    "The honest full nodes that run, and those of them that hold the same statements as the shared ledger.",
                    Chart.Axis.linear("full nodes", ""),
                    curve("running", Sample::running),
                    curve("agree with the shared ledger", Sample::agreeing)));
        }
        return panels;
    }

    private CurvePanel.Curve curve(String name, ToDoubleFunction<Sample> value) {
        return new CurvePanel.Curve(name, samples.stream().mapToDouble(value).toArray(), false);
    }

    private Panel panel(String id, String title, String caption, Chart.Axis y, CurvePanel.Curve... curves) {
        long day = firstFaultNanos / VirtualTime.DAY;
        double[] hours = samples.stream()
                .mapToDouble(sample -> (double) (sample.nanos - day * VirtualTime.DAY) / VirtualTime.HOUR)
                .toArray();
        return new CurvePanel(
                id,
                title,
                caption,
                Chart.Axis.linear("since the start of day " + day, "h"),
                y,
                hours,
                List.of(curves),
                0,
                Double.POSITIVE_INFINITY,
                false);
    }
}
