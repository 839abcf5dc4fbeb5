package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.chart.VariantDifferences;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.scenarios.run.execute.RunSeries;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Variants and scenarios that share threads. */
@Timeout(120)
class SideBySideTest {
    private static final String PRECISION =
            "replications={at_least: 10, at_most: 40, half_width: 0.02, metric: gossip.t50}";
    private static final String AGENTS =
            """
            schema_version: 1
            replications: 1
            duration: 10 min
            network: {preset: omerta, nodes: 14}
            workload: {type: sessions, until: lock, sessions: 1}
            agents:
              members: [{name: idle, nodes: [node_2], decides: {type: honest, sessions: 0}, turns: {count: 0}}]
            variants: [{name: a, set: {network.nodes: 14}}, {name: b, set: {network.nodes: 15}}]
            """;

    private final CancellationToken cancellation = new CancellationToken();
    private final List<String> said = new CopyOnWriteArrayList<>();
    private final List<RunResult> ended = new ArrayList<>();
    private final AtomicInteger openKeepers = new AtomicInteger();

    /** What a replication does before it begins. */
    private interface Start {
        void of(String variant, int replication) throws Exception;
    }

    private RunContext context(int threads, Start start) {
        return new RunContext(
                threads,
                command("small"),
                "unknown",
                false,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                (variant, completed, total, events) -> said.add(completed + " of " + total),
                cancellation,
                variant -> (replication, kernel) -> {
                    start.of(variant, replication);
                    return () -> {};
                });
    }

    private static RunCommandLine command(String name) {
        return new RunCommandLine(List.of("run", "small.yaml"), name + ".yaml", "", List.of());
    }

    /** With one variant of its own name, by which its replications are known. */
    private static Scenario named(String name, String replications) {
        return Runs.scenario(
                Runs.GOSSIP,
                "name=" + name,
                replications,
                "variants=[{name: " + name + ", set: {workload.messages: 2}}]");
    }

    private RunSeries.Totals series(List<Scenario> scenarios, RunContext context, Consumer<String> keeping) {
        Thread caller = Thread.currentThread();
        return RunSeries.run(
                scenarios.stream()
                        .map(scenario -> new RunSeries.Entry<RunResult>(
                                scenario, command(scenario.name()), () -> keeper(keeping)))
                        .toList(),
                context,
                (result, place) -> {
                    assertSame(caller, Thread.currentThread());
                    assertEquals(scenarios.get(place).name(), result.scenario());
                    ended.add(result);
                });
    }

    private RunSeries.Keeper<RunResult> keeper(Consumer<String> keeping) {
        openKeepers.incrementAndGet();
        return new RunSeries.Keeper<>() {
            @Override
            public RunResult keep(RunOutcome outcome) {
                keeping.accept(outcome.result().scenario());
                return outcome.result();
            }

            @Override
            public void close() {
                openKeepers.decrementAndGet();
            }
        };
    }

    private static List<Scenario> three() {
        return List.of(named("a", "replications=1"), named("b", "replications=1"), named("c", "replications=1"));
    }

    private List<String> endedNames() {
        return ended.stream().map(RunResult::scenario).toList();
    }

    private static List<String> differences(RunOutcome outcome) {
        return outcome.result().tables().stream()
                .filter(table -> table.id().equals(VariantDifferences.TABLE))
                .map(Table::rows)
                .map(String::valueOf)
                .toList();
    }

    @Test
    void variantsOfOneReplicationRunAtOnceAndFindTheSame() {
        Scenario scenario = Runs.scenario(Runs.GOSSIP_VARIANTS, "replications=1");
        CyclicBarrier both = new CyclicBarrier(2);

        RunOutcome together =
                ScenarioRun.run(scenario, context(2, (variant, replication) -> both.await(1, TimeUnit.MINUTES)));

        RunOutcome inTurn = Runs.run(scenario);
        assertEquals(inTurn.result().manifest(), together.result().manifest());
        assertEquals(inTurn.result().metrics(), together.result().metrics());
        assertEquals("2 of 2", said.get(said.size() - 1));
    }

    @Test
    void variantsWithAgentsRunInTurn() {
        CountDownLatch second = new CountDownLatch(1);
        AtomicBoolean met = new AtomicBoolean();

        RunOutcome outcome = ScenarioRun.run(Runs.scenario(AGENTS), context(2, (variant, replication) -> {
            if (variant.equals("b")) {
                second.countDown();
            } else {
                met.set(second.await(1, TimeUnit.SECONDS));
            }
        }));

        assertEquals(2, outcome.traces().size());
        assertFalse(met.get());
    }

    @Test
    void aScenarioIsKeptAsSoonAsItEndsAndToldOfInItsTurn() {
        CountDownLatch secondKept = new CountDownLatch(1);

        series(
                three(),
                context(2, (variant, replication) -> {
                    if (variant.equals("a")) {
                        secondKept.await();
                    }
                }),
                name -> secondKept.countDown());

        assertEquals(List.of("a", "b", "c"), endedNames());
        assertEquals("./omerta run b.yaml", ended.get(1).manifest().replayCommand());
        assertEquals(0, openKeepers.get());
    }

    @Test
    void aPrecisionAsksForAsManyAsItDoesAlone() {
        List<Scenario> scenarios = List.of(named("a", PRECISION), named("b", "replications=9"), named("c", PRECISION));

        series(scenarios, context(3, (variant, replication) -> {}), name -> {});

        assertEquals(
                scenarios.stream()
                        .map(scenario -> Runs.run(scenario).result().manifest().replicationTraces())
                        .toList(),
                ended.stream()
                        .map(result -> result.manifest().replicationTraces())
                        .toList());
        assertTrue(ended.get(0).manifest().replications() > 10, "one round was enough");
    }

    @Test
    void ofSeveralFailuresTheFirstIsToldAndWhatIsBeforeItIsKept() {
        CountDownLatch lastFailed = new CountDownLatch(1);
        RunContext context = context(3, (variant, replication) -> {
            if (variant.equals("c")) {
                lastFailed.countDown();
            }
            lastFailed.await();
            if (!variant.equals("a")) {
                throw new IOException("broken " + variant);
            }
        });

        FailedRun failure = assertThrows(FailedRun.class, () -> series(three(), context, name -> {}));

        assertEquals(
                "b, variant b: replication 0 (seed 1) failed: broken b\n"
                        + "replay: ./omerta run b.yaml --variant b --seed 1 --replications 1",
                failure.getMessage());
        assertEquals(List.of("a"), endedNames());
        assertEquals(0, openKeepers.get());
    }

    @Test
    void whatCannotBeKeptIsNoFailureOfAReplication() {
        InvalidInputException full = new InvalidInputException("no room");
        RunContext context = context(2, (variant, replication) -> {});

        assertSame(
                full,
                assertThrows(
                        InvalidInputException.class,
                        () -> series(three(), context, name -> {
                            throw full;
                        })));
        assertEquals(0, openKeepers.get());
    }

    @Test
    void keepingThatLacksMemoryIsTriedAgainWithoutItsReplications() {
        AtomicBoolean failed = new AtomicBoolean();
        AtomicInteger begun = new AtomicInteger();

        series(three(), context(2, (variant, replication) -> begun.addAndGet(variant.equals("a") ? 1 : 0)), name -> {
            if (name.equals("a") && !failed.getAndSet(true)) {
                throw new OutOfMemoryError();
            }
        });

        assertEquals(List.of("a", "b", "c"), endedNames());
        assertEquals(1, begun.get());
        assertEquals(0, openKeepers.get());
    }

    @Test
    void whatHasEndedBesideAScenarioThatNeverDoesIsReported() {
        CountDownLatch interrupted = new CountDownLatch(1);

        RunSeries.Totals totals = series(
                three(),
                context(2, (variant, replication) -> {
                    if (variant.equals("a")) {
                        interrupted.await();
                        throw new CancellationException();
                    }
                }),
                name -> {
                    cancellation.cancel();
                    interrupted.countDown();
                });

        assertEquals(List.of("b"), endedNames());
        assertEquals(2, totals.leftOut());
        assertEquals(Completion.COMPLETE, ended.get(0).completion());
        assertEquals(0, openKeepers.get());
    }

    @Test
    void anInterruptedRunComparesOnlyReplicationsOfTheSameSeeds() {
        String compared = "compare={to: fanout-3, metrics: [gossip.t50]}";
        CountDownLatch interrupted = new CountDownLatch(1);

        RunOutcome outcome = ScenarioRun.run(
                Runs.scenario(Runs.GOSSIP_VARIANTS, compared, "replications=6"), context(2, (variant, replication) -> {
                    if (variant.equals("fanout-3") && replication == 3) {
                        interrupted.await();
                        throw new CancellationException();
                    }
                    if (variant.equals("fanout-4") && replication == 5) {
                        cancellation.cancel();
                        interrupted.countDown();
                    }
                }));

        assertEquals(Completion.INTERRUPTED, outcome.result().completion());
        assertEquals(10, outcome.traces().size());
        String told = differences(outcome).toString();
        assertTrue(told.contains(" (in 3 of 5)"), told);
        assertEquals(
                differences(Runs.run(Runs.scenario(Runs.GOSSIP_VARIANTS, compared, "replications=3")))
                        .toString(),
                told.replace(" (in 3 of 5)", ""));
    }

    @Test
    void onlyWhatHadEndedIsRunAgain() {
        Scenario scenario = Runs.scenario(Runs.GOSSIP_VARIANTS);
        List<ReplicationRecord> last = Runs.run(scenario).traces().subList(3, 4);
        List<String> begun = new CopyOnWriteArrayList<>();

        RunOutcome again = ScenarioRun.runAgain(
                scenario, context(2, (variant, replication) -> begun.add(variant + " " + replication)), last);

        assertEquals(List.of("fanout-4 1"), begun);
        assertEquals(TraceHash.ofRun(last), again.result().manifest().traceSha256());
    }
}
