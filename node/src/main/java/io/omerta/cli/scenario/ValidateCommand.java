package io.omerta.cli.scenario;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.options.SearchedSettings;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.execute.HeapEstimate;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.sweep.SweepData;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a scenario file without running it. */
@Command(
        name = "validate",
        description = "Check a scenario without running it. Shows every error with its line and column.",
        sortOptions = false)
public final class ValidateCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Option(names = "--show-config", description = "Print the scenario with every default written out.")
    private boolean showConfig;

    public ValidateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario scenario = scenarioOptions.loadWithSweep(false);
        EarlyRefusal.checkWithoutPrograms(scenario);
        EarlyRefusal.checkPoints(scenario);
        SearchedSettings search = SearchedSettings.of(scenarioOptions, scenario);
        if (search != null) {
            search.refuseImpossible(scenario);
        }
        if (showConfig) {
            terminal.out().stream().print(scenario.resolvedYaml());
        } else {
            terminal.out()
                    .println(scenarioOptions.file() + ": valid: "
                            + scenario.subject().summary() + ", " + scenario.replications()
                            + " replications"
                            + (scenario.variants().isEmpty()
                                    ? ""
                                    : " of " + scenario.variants().size() + " variants"));
            scenario.notes().facts().forEach((label, text) -> terminal.out().println("  " + label + ": " + text));

            HeapEstimate.shortage(scenario).ifPresent(why -> terminal.out().println("  Warning: " + why));
            if (scenario.sweep() != null) {
                SweepData.warnings(scenario.sweep())
                        .forEach(warning -> terminal.out().println("  " + warning.note()));
            }
            UnusedSettings.of(scenario).forEach(warning -> terminal.out().println("  " + warning));
        }
        return CliExit.HELD.code();
    }
}
