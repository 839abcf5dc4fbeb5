package io.omerta.cli.hunt;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.campaign.Campaign;
import io.omerta.scenarios.campaign.CampaignSettings;
import io.omerta.scenarios.campaign.Reported;
import io.omerta.scenarios.campaign.Round;
import io.omerta.scenarios.hunt.FaultModel;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.HuntTries;
import io.omerta.scenarios.hunt.Means;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.scenarios.run.warning.UnusedSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Lets an adversary loose on a scenario, and keeps what he finds as a scenario. */
@Command(
        name = "hunt",
        description =
                "Fuzz a scenario to find a property violation. Varies faults, sessions and the messages of one Byzantine node.",
        sortOptions = false)
public final class HuntCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "CPU time for searching each variant; minimising may take as long again (default: 5min).")
    private Duration time = Duration.ofMinutes(5);

    @Option(
            names = "--runs",
            paramLabel = "N",
            converter = RunCount.class,
            description = "Maximum number of runs; unlike a time budget, this is reproducible (default: no limit).")
    private long runs = Long.MAX_VALUE;

    @Option(names = "--except", paramLabel = "ID", description = "Ignore violations of this property; may be repeated.")
    private List<String> known = new ArrayList<>();

    @Option(
            names = "--unguided",
            description = "Draw each run afresh, and vary none that showed something new; a baseline.")
    private boolean isUnguided;

    @Option(
            names = "--threads",
            paramLabel = "N",
            converter = ThreadCount.class,
            description =
                    "Parallel runs of the search (default: one per core). With --runs, results do not depend on it.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Mixin
    private FaultOptions faultOptions = new FaultOptions();

    @Mixin
    private FoundFile foundFile = new FoundFile();

    @Spec
    private CommandSpec spec;

    public HuntCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario scenario = scenarioOptions.load();
        boolean hasVariants = !scenario.variants().isEmpty();
        Hunt.requirePrey(scenario, scenarioOptions.file().toString());
        UnmeasuredMetric.refuseProperties(scenario, known, "--except");
        foundFile.refuseTaken(hasVariants);
        HuntTarget.Search search =
                new HuntTarget.Search(faultOptions.model(scenario), new TreeSet<>(known), !isUnguided, threads);
        if (Hunt.injectsFaults(scenario)) {
            terminal.err()
                    .println("faults: "
                            + Hunt.describe(Means.of(scenario)
                                    .with(search.faults(), known)
                                    .faults()));
        }
        UnusedSettings.of(scenario).forEach(terminal.err()::println);
        Path out = foundFile.folder(scenario.name(), hasVariants);
        String id = id(scenario, search.faults());
        try (Interruption interruption = new Interruption(terminal);
                ProgressLine progress = new ProgressLine(terminal)) {
            // The progress of a hunt also tells its coverage.
            CampaignSettings settings = RedteamCommand.settings(
                    spec, scenario.seed(), runs, time.toNanos(), null, false, out, interruption.token(), status -> {});
            Campaign campaign =
                    new Campaign(HuntTarget.heading(scenario), "rules", out.resolve("hunt-" + id), settings);
            HuntLines lines = new HuntLines(terminal, scenario, foundFile);
            Path table = out.resolve("tries-" + id + ".csv");
            try (HuntTries tries = new HuntTries(table, scenario, campaign.resumes())) {
                for (String name : hasVariants
                        ? scenario.variants().stream().map(Variant::name).toList()
                        : List.of("")) {
                    if (campaign.admits(name)) {
                        HuntTarget target = new HuntTarget(
                                name, scenario.variant(name), search, settings, progress, lines.writer(name));
                        Round round = campaign.run(new Campaign.World(
                                name, "", target, made -> target.hunt(made, tries), runs, time.toNanos()));
                        lines.ended(name, target, round, settings.isCancelled());
                    }
                }
            }
            Reported reported = campaign.finish();
            lines.end(campaign.findings());
            terminal.err().println("report: " + reported.folder().resolve("index.html"));
            terminal.err().println("all runs: " + table);
            return (settings.isCancelled()
                            ? CliExit.INTERRUPTED
                            : CliExit.of(reported.result().outcome()))
                    .code();
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot write into " + out.toAbsolutePath(), e);
        }
    }

    /** Another scenario, program or set of known violations has other files. */
    private String id(Scenario scenario, FaultModel faults) {
        String identity = KnownReplications.key(scenario)
                + ProgramIdentity.of(BuildInfo.ofProcess())
                + known
                + (faults.isDefault() ? "" : faults)
                + (isUnguided ? "unguided" : "");
        return TraceHash.sha256(identity).substring(0, 8);
    }
}
