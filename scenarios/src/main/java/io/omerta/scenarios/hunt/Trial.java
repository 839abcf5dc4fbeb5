package io.omerta.scenarios.hunt;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.scenarios.run.execute.HeapWatch;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.sim.history.HistoryTable;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.client.StandardService;
import io.omerta.sim.network.observe.NetworkFindings;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a scenario has shown.
 *
 * @param violated verdicts, properties of all runs before expectations
 * @param events that were executed
 * @param trace SHA-256 that identifies the run, "" for one that failed, or that rules reacted to
 * @param endNanos virtual time at the end
 * @param coverage what happened of all that can
 * @param metrics by name
 * @param isOutOfTime whether it failed because an event was due after the kernel's last time
 * @param tables such as the history of operations
 * @param notices the run's warnings
 * @param inconclusive the checks that gave up, and that of a history with nothing to check
 * @param idle the other checks, if none of them had a case
 */
public record Trial(
        List<Violation> violated,
        long events,
        String trace,
        long endNanos,
        Coverage coverage,
        Map<String, Double> metrics,
        boolean isOutOfTime,
        List<Records> tables,
        List<Notice> notices,
        List<Check> inconclusive,
        List<Check> idle) {
    /** Stands for the property that a run comes to its end. */
    public static final String FAILURE = ProgramModel.COMPLETES;

    /** Checks that say nothing about a protocol. */
    private static final Set<String> OF_ANY_MODEL =
            Set.of(NetworkFindings.ACCOUNTING, ProgramModel.COMPLETES, ProgramModel.REPEATS);

    private static final RunCommandLine COMMAND = new RunCommandLine(List.of(), "", "", List.of());

    public Trial {
        violated = List.copyOf(violated);
    }

    /**
     * Something that did not hold.
     *
     * @param id of the property or expectation
     * @param statement in words
     * @param measured what was seen, in words
     */
    public record Violation(String id, String statement, String measured) {}

    /** The violation of a property, or null if it held. */
    public @Nullable Violation of(String id) {
        return violated.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    /** The checks that this run alone leaves without a verdict. */
    public List<Check> open() {
        return Stream.concat(inconclusive.stream(), idle.stream()).toList();
    }

    /** The violations of some properties. */
    List<Violation> violated(Predicate<String> counts) {
        return violated.stream().filter(each -> counts.test(each.id())).toList();
    }

    /** For a run whose events no scenario repeats exactly. */
    Trial withoutTrace() {
        return new Trial(
                violated, events, "", endNanos, coverage, metrics, isOutOfTime, tables, notices, inconclusive, idle);
    }

    /**
     * Runs a scenario.
     *
     * @param mostEvents a run with more is broken off
     * @param isOver asked now and then whether it is to be broken off anyway
     * @return null if it came to no result, or was broken off
     * @throws InconclusiveRun if it lacks memory: on another computer it might not
     */
    public static @Nullable Trial of(Scenario scenario, long mostEvents, BooleanSupplier isOver) {
        return of(scenario, mostEvents, isOver, ScenarioReplication.UNWATCHED);
    }

    /** The same with somebody watching. */
    static @Nullable Trial of(
            Scenario scenario, long mostEvents, BooleanSupplier isOver, ScenarioReplication.TraceWatch watch) {
        return of(context -> ScenarioRun.run(scenario, context), scenario, mostEvents, isOver, watch);
    }

    /** The same for a scenario that differs from one that has been run only in its seed, faults or moves. */
    static @Nullable Trial ofChecked(
            Scenario scenario, long mostEvents, BooleanSupplier isOver, ScenarioReplication.TraceWatch watch) {
        return of(context -> ScenarioRun.runForVerdicts(scenario, context), scenario, mostEvents, isOver, watch);
    }

    private static @Nullable Trial of(
            Function<RunContext, RunOutcome> runner,
            Scenario scenario,
            long mostEvents,
            BooleanSupplier isOver,
            ScenarioReplication.TraceWatch watch) {
        CancellationToken tooLong = new CancellationToken();
        AtomicLong executed = new AtomicLong();
        RunContext context = new RunContext(
                1,
                COMMAND,
                "",
                false,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                (variant, completed, total, events) -> {
                    if (events > mostEvents || isOver.getAsBoolean()) {
                        tooLong.cancel();
                    }
                },
                tooLong,
                variant -> new ScenarioReplication.TraceWatch() {
                    @Override
                    public boolean needsCharts() {
                        return false;
                    }

                    @Override
                    public boolean comparesProgram() {
                        return watch.comparesProgram();
                    }

                    @Override
                    public void watchNetwork(Network network) {
                        watch.watchNetwork(network);
                    }

                    @Override
                    public AutoCloseable watch(int replication, EventKernel kernel) throws Exception {
                        AutoCloseable watching = watch.watch(replication, kernel);
                        return () -> {
                            executed.addAndGet(kernel.trace().events());
                            watching.close();
                        };
                    }
                });
        RunOutcome outcome;
        try {
            outcome = runner.apply(context);
        } catch (FailedRun | OutOfMemoryError failure) {
            if (HeapWatch.lacksMemory(failure)) {
                throw new InconclusiveRun("a run ran out of memory; " + HeapWatch.remedy(), failure);
            }
            if (executed.get() > mostEvents || (ProgramSpec.of(scenario) != null && isOver.getAsBoolean())) {
                return null;
            }
            String what =
                    String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
            return new Trial(
                    List.of(new Violation(FAILURE, "every run completes", what)),
                    executed.get(),
                    "",
                    0,
                    Coverage.NONE,
                    Collections.emptyMap(),
                    failure instanceof FailedRun run && run.isOutOfTime(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of());
        } catch (InconclusiveRun | CancellationException nothing) {
            return null;
        }
        long events = executed.get();
        return events > mostEvents || outcome.traces().isEmpty()
                ? null
                : new Trial(
                        outcome.result().verdicts().stream()
                                .filter(verdict -> verdict.outcome() == Outcome.VIOLATED)
                                .map(Trial::violation)
                                .toList(),
                        events,
                        outcome.result().manifest().traceSha256(),
                        endNanos(outcome),
                        outcome.coverage(),
                        metrics(outcome),
                        false,
                        findings(outcome)
                                .flatMap(found -> found.records().stream())
                                .toList(),
                        findings(outcome)
                                .flatMap(found -> found.notices().stream())
                                .toList(),
                        findings(outcome).flatMap(Trial::inconclusive).toList(),
                        findings(outcome)
                                .flatMap(found -> idle(found, scenario))
                                .toList());
    }

    /** A check may be meant for what few runs come by, so that it is no loss if it has nothing to check, as long as another has. */
    private static Stream<Check> idle(ReplicationFindings found, Scenario scenario) {
        // Searches ignore the expectations that something happens.
        boolean checksNothing = scenario.expectations().stream().allMatch(FirstFailure::wantsSomething)
                && scenario.attack() == null
                && found.checks().stream().noneMatch(check -> check.exercised() && !OF_ANY_MODEL.contains(check.id()));
        return found.checks().stream()
                .filter(check -> checksNothing
                        && !check.exercised()
                        && inconclusive(found).noneMatch(check::equals));
    }

    private static Stream<Check> inconclusive(ReplicationFindings found) {
        boolean hasHistory =
                found.records().stream().anyMatch(table -> table.name().equals(HistoryTable.NAME));
        return found.checks().stream()
                .filter(check -> check.isUndecided()
                        || (hasHistory
                                && !check.exercised()
                                && Stream.of(StandardService.Type.values())
                                        .anyMatch(type -> type.checker().id().equals(check.id()))));
    }

    private static Stream<ReplicationFindings> findings(RunOutcome outcome) {
        return outcome.data().findings().values().stream().flatMap(List::stream);
    }

    private static Map<String, Double> metrics(RunOutcome outcome) {
        Map<String, Double> metrics = new LinkedHashMap<>();
        outcome.result()
                .metrics()
                .forEach(metric -> metrics.put(metric.name(), metric.estimate().value()));
        return Collections.unmodifiableMap(metrics);
    }

    private static long endNanos(RunOutcome outcome) {
        return outcome.result().metrics().stream()
                .filter(metric -> metric.name().equals("run.virtual_time"))
                .mapToLong(metric -> (long) (1e9 * metric.estimate().value()))
                .findFirst()
                .orElse(0);
    }

    private static Violation violation(Verdict verdict) {
        return new Violation(verdict.id(), verdict.statement(), verdict.measured());
    }
}
