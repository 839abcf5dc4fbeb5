package io.omerta.scenarios.run;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.execute.HeapEstimate;
import io.omerta.scenarios.run.execute.OutcomeAssembly;
import io.omerta.scenarios.run.execute.ReplicationBatch;
import io.omerta.scenarios.run.execute.Rounds;
import io.omerta.scenarios.run.execute.VariantRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apiguardian.api.API;

/** Runs a scenario, all its variants and replications, and puts together what is reported. */
@API(status = API.Status.STABLE)
public final class ScenarioRun {
    private final Scenario scenario;
    private final RunContext context;
    private final List<VariantRun> variants;

    /** One that has not begun; {@link Rounds} runs it. */
    @API(status = API.Status.INTERNAL)
    public ScenarioRun(Scenario scenario, RunContext context) {
        HeapEstimate.requireRoom(scenario);
        this.scenario = scenario;
        this.context = context;
        this.variants = scenario.variants().isEmpty()
                ? List.of(new VariantRun(scenario, "", scenario, context))
                : scenario.variants().stream()
                        .map(variant -> new VariantRun(scenario, variant.name(), variant.scenario(), context))
                        .toList();
    }

    /**
     * Runs the scenario.
     *
     * @throws FailedRun if a replication fails
     * @throws io.omerta.scenarios.model.InvalidInputException if the scenario expects something of a metric that it does
     *     not measure, or draws what does not go together
     */
    public static RunOutcome run(Scenario scenario, RunContext context) {
        EarlyRefusal.check(scenario);
        return runChecked(scenario, context);
    }

    /** The same for a scenario that has passed {@link EarlyRefusal#check}, which builds its whole network. */
    public static RunOutcome runChecked(Scenario scenario, RunContext context) {
        long startedMillis = context.clock().millis();
        ScenarioRun run = new ScenarioRun(scenario, context);
        Rounds.run(List.of(run), context, Rounds.Company.NOBODY);
        return run.outcome(startedMillis);
    }

    /** As {@link #runChecked}, for a search, which reads no report. */
    @API(status = API.Status.INTERNAL)
    public static RunOutcome runForVerdicts(Scenario scenario, RunContext context) {
        ScenarioRun run = new ScenarioRun(scenario, context);
        Rounds.run(List.of(run), context, Rounds.Company.NOBODY);
        return OutcomeAssembly.withoutReport(
                scenario, context, context.clock().millis(), run.parts(), run.isComplete());
    }

    /**
     * Runs only those replications that an earlier run has ended: what it was interrupted for may never end.
     *
     * @throws FailedRun if a replication fails
     */
    public static RunOutcome runAgain(Scenario scenario, RunContext context, List<ReplicationRecord> ended) {
        long startedMillis = context.clock().millis();
        ScenarioRun run = new ScenarioRun(scenario, context);
        Map<String, VariantRun> byName = new LinkedHashMap<>();
        run.variants.forEach(variant -> byName.put(variant.name(), variant));
        List<ReplicationBatch.Task> tasks = ended.stream()
                .filter(record -> byName.containsKey(record.variant()))
                .map(record -> new ReplicationBatch.Task(
                        scenario.variant(record.variant()),
                        record.variant(),
                        record.trace().index(),
                        List.of()))
                .toList();
        ReplicationBatch.run(
                tasks.size(),
                tasks::get,
                context,
                (number, found) -> Objects.requireNonNull(
                                byName.get(tasks.get(number).variant()))
                        .take(found));
        return run.outcome(startedMillis);
    }

    /** Replications asked for, of all variants; the most there may be where a precision ends them. */
    @API(status = API.Status.INTERNAL)
    public static int replications(Scenario scenario) {
        return scenario.variants().isEmpty()
                ? scenario.replications()
                : scenario.variants().stream()
                        .mapToInt(variant -> variant.scenario().replications())
                        .sum();
    }

    /** In their order; the scenario itself if it has none. */
    @API(status = API.Status.INTERNAL)
    public List<VariantRun> variants() {
        return variants;
    }

    @API(status = API.Status.INTERNAL)
    public boolean isComplete() {
        return variants.stream().allMatch(VariantRun::isComplete);
    }

    /**
     * What is reported of the variants that have found something; of the first if none has.
     *
     * @param startedMillis when it began, by the clock of its context
     */
    @API(status = API.Status.INTERNAL)
    public RunOutcome outcome(long startedMillis) {
        return OutcomeAssembly.of(scenario, context, startedMillis, parts(), isComplete());
    }

    private List<OutcomeAssembly.Part> parts() {
        List<OutcomeAssembly.Part> parts = variants.stream()
                .map(VariantRun::part)
                .filter(part -> !part.findings().isEmpty())
                .toList();
        return parts.isEmpty() ? List.of(variants.get(0).part()) : parts;
    }
}
