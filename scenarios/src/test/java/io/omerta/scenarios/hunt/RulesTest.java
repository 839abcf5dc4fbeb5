package io.omerta.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules that react to a run, against the election of Raft. */
class RulesTest {
    private static final Mark LEADS = new Mark(Mark.Kind.STATE, "LEADER");
    private static final long SECOND = VirtualTime.SECOND;

    private static Scenario raft(String... changes) {
        return ScenarioLoader.load(Path.of("docs/raft/raft.yaml"), List.of(changes));
    }

    private static Budget runs(int runs) {
        return new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken());
    }

    private static Effect effect(FaultKind kind) {
        return new Effect(
                kind, Effect.Whom.ACTOR, Effect.Rest.SERVERS, Effect.Direction.BOTH, Fault.InFlight.DROP, 0, 1);
    }

    private static Rule rule(Mark when, FaultKind kind, long lengthNanos, @Nullable Mark until) {
        return new Rule.AtStep(
                handler -> handler.has(when) ? 1 : 0,
                0,
                effect(kind),
                lengthNanos,
                until,
                false,
                false,
                Integer.MAX_VALUE);
    }

    private static Attempt.Outcome run(Rule... rules) {
        Setting setting = Setting.of(FirstFailure.alone(raft())).orElseThrow();
        Arena arena = Arena.of(setting.scenario(), FaultModel.DEFAULT, 10 * SECOND, new RunSteps(5));
        return new Attempt(
                        arena, setting, null, List.of(), 1, List.of(rules), null, Long.MAX_VALUE, false, false, false)
                .run(property -> true, () -> false)
                .orElseThrow();
    }

    private static Scenario written(ScenarioDraft draft) {
        return Objects.requireNonNull(draft.load(), draft::text);
    }

    private static Trial again(ScenarioDraft draft) {
        return Objects.requireNonNull(Trial.of(written(draft), Long.MAX_VALUE, () -> false));
    }

    private static List<Double> traffic(Trial trial) {
        return Stream.of("network.sent", "network.delay_mean", "network.drop_rate", "raft.elections")
                .map(metric -> Objects.requireNonNull(trial.metrics().get(metric), metric))
                .toList();
    }

    @Test
    void eachNewLeaderIsCutOffUntilAnotherServerLeads() {
        Attempt.Outcome outcome = run(rule(LEADS, FaultKind.PARTITION, 20 * SECOND, LEADS));
        List<Fault> cuts = written(outcome.draft()).mesh().faults();

        assertTrue(cuts.size() > 1, cuts::toString);
        assertTrue(cuts.getFirst().duration() < 5 * SECOND, cuts::toString);
        assertEquals(cuts.get(0).healedAt(), cuts.get(1).at());
        assertEquals(traffic(Objects.requireNonNull(outcome.trial())), traffic(again(outcome.draft())));
    }

    @Test
    void aRuleThatSetsItselfOffIsStopped() {
        Rule first = new Rule.Planned(
                FaultKind.CRASH,
                List.of(new Fault.Crash(
                        SECOND, 1_000, new NodeSelector.Ids(List.of("node_0")), false, Fault.InFlight.DROP)));

        Attempt.Outcome outcome = run(first, rule(new Mark(Mark.Kind.RESTART, ""), FaultKind.CRASH, 10_000, null));

        assertTrue(outcome.hasEndlessRule());
        assertEquals(1 + Hunt.RULE_FIRINGS_MAX, outcome.draft().length("faults"));
        assertFalse(run(first).hasEndlessRule());
    }

    /** Default hunts of sessions have such rules, and must not warn of them. */
    @Test
    void aRuleWhoseStepIsMerelyCommonIsStoppedWithoutAWarning() {
        Attempt.Outcome outcome = run(rule(new Mark(Mark.Kind.RECEIVE, ""), FaultKind.PAUSE, 10_000, null));

        assertEquals(Hunt.RULE_FIRINGS_MAX, outcome.draft().length("faults"));
        assertFalse(outcome.hasEndlessRule());
    }

    /** With a trace, it is the very same run. Without one, the same messages take the same time. */
    @Test
    void everyRunIsRepeatedByItsSingleFaults() {
        Set<String> types = new TreeSet<>();
        List<Boolean> traced = new ArrayList<>();

        Hunt.run(raft("duration=4 s"), Set.of(), new Trials(runs(80)), (draft, trial, covered) -> {
            Trial again = again(draft);
            assertEquals(traffic(Objects.requireNonNull(trial)), traffic(again), draft::text);
            assertTrue(trial.trace().isEmpty() || trial.trace().equals(again.trace()), draft::text);
            traced.add(!trial.trace().isEmpty());
            if (trial.trace().isEmpty()) {
                written(draft)
                        .mesh()
                        .faults()
                        .forEach(fault -> types.add(fault.getClass().getSimpleName()));
            }
        });

        assertTrue(
                Collections.frequency(traced, true) > 5 && Collections.frequency(traced, false) > 5, traced::toString);
        assertTrue(
                types.containsAll(List.of("Partition", "Crash", "Pause", "Clock", "DelayMessage", "DuplicateMessage")),
                types::toString);
    }

    private static List<String> search(int threads) {
        List<String> runs = new ArrayList<>();
        Hunt.Result result = Hunt.run(
                raft("workload.bug=vote-not-persisted", "seed=8"),
                Set.of(),
                new Trials(runs(1_000), threads),
                (draft, trial, covered) -> runs.add(draft + " " + covered));
        runs.add(Objects.requireNonNull(result.failing()).draft().text());
        return runs;
    }

    @Test
    void theRunsAndTheFindingDoNotDependOnTheThreads() {
        List<String> alone = search(1);

        assertTrue(alone.size() > 20, "several runs were made at once");
        assertEquals(alone, search(5));
    }

    @Test
    void resultsThatWereAheadOfAnInterruptionAreKept() {
        CountDownLatch secondHasEnded = new CountDownLatch(1);
        try (OrderedRuns<String> runs = new OrderedRuns<>(2)) {
            runs.add(() -> {
                assertDoesNotThrow(() -> secondHasEnded.await());
                return "first";
            });
            runs.add(() -> {
                secondHasEnded.countDown();
                return "second";
            });
            runs.add(() -> "beyond the budget");

            assertEquals("first", runs.next(2));
            assertEquals(List.of("second"), runs.drain());
        }
    }

    @Test
    void aRunThatLacksMemoryBesideOthersIsMadeAgainAlone() {
        AtomicInteger tries = new AtomicInteger();
        try (OrderedRuns<Integer> runs = new OrderedRuns<>(2)) {
            runs.add(() -> {
                if (tries.incrementAndGet() == 1) {
                    throw new IllegalStateException(new OutOfMemoryError());
                }
                return tries.get();
            });
            runs.add(() -> 7);
            runs.add(() -> 8);

            assertEquals(List.of(2, 7, 8), List.of(runs.next(2), runs.next(2), runs.next(1)));
        }
    }
}
