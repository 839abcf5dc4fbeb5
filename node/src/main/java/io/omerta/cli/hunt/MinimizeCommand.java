package io.omerta.cli.hunt;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.results.RecordedRun;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FirstFailure;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes away from a scenario that violates a property what the violation does not need. */
@Command(name = "minimize", description = "Shrink a failing scenario while it still fails.", sortOptions = false)
public final class MinimizeCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Option(
            names = "--property",
            paramLabel = "ID",
            description = "The property or expectation that must stay violated (default: the first that is).")
    private @Nullable String property;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "CPU time to spend (default: 5min).")
    private Duration time = Duration.ofMinutes(5);

    @Option(
            names = "--runs",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Maximum number of runs; unlike a time budget, this is reproducible (default: no limit).")
    private long runs = Long.MAX_VALUE;

    @Mixin
    private FoundFile foundFile = new FoundFile();

    public MinimizeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Path file = scenarioOptions.file();
        RecordedRun run = Files.isDirectory(file) ? RecordedRun.open(file) : null;
        Scenario scenario = run == null ? scenarioOptions.load() : run.scenario();
        if (run != null) {
            scenarioOptions.requireOfRun(scenario);
        }
        UnmeasuredMetric.refuseProperties(scenario, property == null ? List.of() : List.of(property), "--property");
        foundFile.refuseTaken(false);
        List<String> variants = variants(scenario);
        Map<String, Set<String>> met = run == null ? Map.of() : run.unviolated(variants);
        try (Interruption interruption = new Interruption(terminal);
                ProgressLine progress = new ProgressLine(terminal)) {
            Budget budget = new Budget(runs, time.toNanos(), ProcessorTime::nanos, interruption.token());
            Trials trials = new Trials(budget);
            for (String variant : variants) {
                Scenario each = scenario.variant(variant);
                progress.update(() -> "looking for a failing run");
                Failing failing = FirstFailure.of(each, property, met.getOrDefault(variant, Set.of()), trials);
                if (failing != null) {
                    progress.println(failing.violation().id() + " is violated with seed "
                            + failing.draft().value("seed") + (variant.isEmpty() ? "" : " in variant " + variant));
                    if (run == null
                            && property == null
                            && each.replications() > 1
                            && FirstFailure.isOfAll(each, failing.violation().id())) {
                        progress.println(
                                "this expectation applies to all replications together, and may hold for them; choose"
                                        + " another with --property, or give a run folder");
                    }
                    Failing least = Minimiser.minimise(
                            failing,
                            trials,
                            smaller -> progress.update(() ->
                                    "minimising: " + FoundFile.size(smaller) + ", " + FoundFile.runs(budget.runs())));
                    foundFile.write(terminal, scenario.name(), least, 0, budget.runs());
                    return (interruption.token().isCancelled() ? CliExit.INTERRUPTED : CliExit.VIOLATED).code();
                }
            }
            List<String> inconclusive = trials.inconclusive().stream()
                    .filter(tally -> property == null || property.equals(tally.id()))
                    .map(tally -> tally.sentence(budget.runs()))
                    .toList();
            if (!inconclusive.isEmpty()) {
                terminal.out().println(scenario.name() + ": no run failed, but " + String.join("; ", inconclusive));
                return CliExit.INCONCLUSIVE.code();
            }
            terminal.out()
                    .println(
                            budget.isSpent()
                                    ? "no failing run was found within the budget"
                                    : scenario.name() + ": nothing is violated"
                                            + (property == null ? "" : " under the id " + property)
                                            + "; there is nothing to minimise");
            return (budget.isSpent() ? CliExit.INCONCLUSIVE : CliExit.HELD).code();
        }
    }

    /** The names of those that are looked at; "" stands for a scenario that has none. */
    private List<String> variants(Scenario scenario) {
        if (scenario.variants().isEmpty()) {
            return List.of("");
        }
        return scenarioOptions.variant().isEmpty()
                ? scenario.variants().stream().map(Variant::name).toList()
                : List.of(scenarioOptions.variant());
    }
}
