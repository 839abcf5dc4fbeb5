package io.omerta.sim.network.fuzz;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.v3.fuzz.Claim;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Count;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.Script;
import io.omerta.protocol.v3.fuzz.Spectator;
import io.omerta.protocol.v3.fuzz.Violation;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.world.LedgerSteps;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a whole history on the fuzzer's own host. The kernel then passes through its events, which gives the run its trace and length. */
final class FuzzModel implements ReplicationModel, WatchedLedgers, Spectator, LedgerSteps.Host {

    private final FuzzSpec spec;
    private final WorkloadContext context;
    private final EventKernel kernel;
    private @Nullable Club club;
    private @Nullable Listener listener;
    private @Nullable LedgerSteps steps;
    private boolean hasNews;

    /** Null until the kernel has reached the history's end. */
    private Fuzzer.@Nullable Result result;

    FuzzModel(FuzzSpec spec, WorkloadContext context) {
        this.spec = spec;
        this.context = context;
        this.kernel = context.network().kernel();
    }

    @Override
    public void start() {
        kernel.scheduleControl(0, "the history begins", () -> {
            Fuzzer.Result whole =
                    Fuzzer.run(context.streams().seed(), spec.ruleSet(), spec.without(), spec.moves(), this);
            kernel.scheduleControl(nowNanos(), "the history ends with " + whole.counts(), () -> result = whole);
        });
    }

    @Override
    public boolean finished() {
        return result != null;
    }

    @Override
    public String undone() {
        return finished() ? "" : "the rest of the history";
    }

    @Override
    public List<Observation> observations() {
        return Stream.of(Count.values())
                .map(what -> Observation.count(
                        "fuzz." + what.name().toLowerCase(Locale.ROOT),
                        ChoiceSchema.word(what).replace('-', ' '),
                        result == null
                                ? Double.NaN
                                : result.counts().getOrDefault(what, 0L).doubleValue()))
                .toList();
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }

    @Override
    public Highlights highlights() {
        return new Highlights(
                List.of("fuzz.double_spends", "fuzz.trades", "fuzz.restores", "fuzz.forced_terms"), List.of());
    }

    /** A violation ends the history, so the other claims have no verdict then. */
    @Override
    public List<Check> checks() {
        if (result == null) {
            return List.of(
                    check(Claim.NO_CRASH, true, "").undecided("the run ended before the history; remove \"duration\""));
        }
        Violation violation = result.violation();
        return violation == null
                ? result.held().stream().map(claim -> check(claim, true, "")).toList()
                : List.of(check(violation.claim(), false, String.valueOf(violation.getMessage())));
    }

    private static Check check(Claim claim, boolean held, String measured) {
        return new Check(ChoiceSchema.word(claim), claim.statement(), held, measured);
    }

    @Override
    public List<Notice> notices() {
        List<Notice> notices = new ArrayList<>();
        if (!context.faults().isEmpty()) {
            notices.add(Notice.unused("faults", "a fuzzed history draws its own"));
        }
        if (result != null && result.violation() == null) {
            List<Script.Move> unmade = new ArrayList<>(requireNonNullElse(spec.moves(), List.of()));
            unmade.removeAll(result.moves());
            if (!unmade.isEmpty()) {
                notices.add(
                        Notice.neverActed(
                                "workload.moves",
                                "this seed's history has no move "
                                        + unmade.getFirst().name()
                                        + ", or its day or split is not listed; remove it, or use the seed that it was found with"));
            }
        }
        return notices;
    }

    // ---- What the fuzzer tells

    @Override
    public void began(Club begun) {
        club = begun;
    }

    @Override
    public void noted(String event) {
        kernel.scheduleControl(nowNanos(), event, () -> {});
        if (listener != null) {
            listener.moved(Fuzzer.MEMBERS_MAX, "moves", nowNanos(), nowNanos(), event, "");
        }
    }

    @Override
    public void took(Member member, Statement statement) {
        if (steps != null) {
            steps.taken(statement);
            hasNews = true;
        }
    }

    @Override
    public void restored(Member member) {
        if (steps != null) {
            steps.restored(club().members.indexOf(member));
            hasNews = true;
        }
    }

    @Override
    public void tookInput(Member member) {
        if (steps != null && hasNews) {
            hasNews = false;
            steps.read(club().members.indexOf(member));
        }
    }

    // ---- For the playback

    @Override
    public void listen(Listener told) {
        listener = told;
        steps = new LedgerSteps(this, told);
    }

    /** Other claims are broken where the history ends. */
    @Override
    public OptionalLong lossNanos() {
        Violation violation = result == null ? null : result.violation();
        if (violation == null || steps == null) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                violation.claim() == Claim.FIRM_PAYMENTS_STAY
                        ? steps.lossNanos().orElse(nowNanos())
                        : nowNanos());
    }

    private Club club() {
        return requireNonNull(club);
    }

    @Override
    public long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(club().elapsedMillis());
    }

    @Override
    public History history(int node) {
        return club().get(node).history();
    }

    @Override
    public PeerId peer(int node) {
        return club().get(node).id;
    }

    @Override
    public String name(PeerId peer) {
        return club().name(peer);
    }
}
