package io.omerta.cli.hunt;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.options.ThreadCount;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.hunt.Budget;
import io.omerta.scenarios.hunt.FaultModel;
import io.omerta.scenarios.hunt.Hunt;
import io.omerta.scenarios.hunt.HuntTries;
import io.omerta.scenarios.hunt.InconclusiveChecks;
import io.omerta.scenarios.hunt.Means;
import io.omerta.scenarios.hunt.Minimiser;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.hunt.Trials;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.scenarios.run.warning.UnusedSettings;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.replication.CancellationToken;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets an adversary loose on a scenario, and keeps what he finds as a scenario. */
@Command(
        name = "hunt",
        description =
                "Fuzz a scenario to find a property violation. Varies faults, sessions and the messages of one Byzantine node.",
        sortOptions = false)
public final class HuntCommand implements Callable<Integer> {
    /** A search that runs out of time before so many runs has hardly begun. */
    private static final int RUNS_MIN = 20;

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

    /** Whether a scenario or variant had no finding, and most of its runs no verdict. */
    private boolean undecided;

    private FaultModel faults = FaultModel.DEFAULT;

    public HuntCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario scenario = scenarioOptions.load();
        refuse(scenario);
        faults = faultOptions.model(scenario);
        if (Hunt.injectsFaults(scenario)) {
            terminal.err().println("faults: " + Hunt.describe(faults(scenario)));
        }
        UnusedSettings.of(scenario).forEach(terminal.err()::println);
        try (Interruption interruption = new Interruption(terminal);
                ProgressLine progress = new ProgressLine(terminal);
                HuntTries tries = new HuntTries(tries(scenario), scenario)) {
            CancellationToken token = interruption.token();
            boolean found = scenario.variants().isEmpty()
                    ? hunt(scenario, token, progress, tries)
                    : huntEach(scenario, token, progress, tries);
            terminal.err().println("all runs: " + tries.file());
            CliExit nothing = undecided ? CliExit.INCONCLUSIVE : CliExit.HELD;
            return (token.isCancelled() ? CliExit.INTERRUPTED : found ? CliExit.VIOLATED : nothing).code();
        }
    }

    /** Of another scenario, program or set of known violations, it is another file. */
    private Path tries(Scenario scenario) {
        String identity = KnownReplications.key(scenario)
                + ProgramIdentity.of(BuildInfo.ofProcess())
                + known
                + (faults.isDefault() ? "" : faults)
                + (isUnguided ? "unguided" : "");
        CRC32 checksum = new CRC32();
        checksum.update(identity.getBytes(StandardCharsets.UTF_8));
        return foundFile
                .folder(scenario.name(), !scenario.variants().isEmpty())
                .resolve("tries-" + HexFormat.of().toHexDigits((int) checksum.getValue()) + ".csv");
    }

    private void refuse(Scenario scenario) {
        Path file = scenarioOptions.file();
        if (!(scenario.subject() instanceof Subject.Mesh)) {
            throw new InvalidInputException(file
                    + ": fuzzing needs a network scenario, and this is an economic study; see: omerta search --help");
        }
        if (!Hunt.hasPrey(scenario)) {
            throw new InvalidInputException(
                    file + ": nothing in this scenario can be violated; run sessions, give your model checks(), or add"
                            + " an expectation with at_most");
        }
        UnmeasuredMetric.refuseProperties(scenario, known, "--except");
        foundFile.refuseTaken(!scenario.variants().isEmpty());
    }

    /** What became of one scenario. */
    private record Prey(Hunt.Result result, long runs, long nanos, boolean isInconclusive) {}

    private Prey look(
            String variant, Scenario scenario, CancellationToken token, ProgressLine progress, HuntTries tries) {
        long sinceNanos = ProcessorTime.nanos();
        Budget budget = new Budget(runs, time.toNanos(), ProcessorTime::nanos, token);
        HuntWarnings warnings = new HuntWarnings(tries.file().resolveSibling(""));
        AtomicBoolean judged = new AtomicBoolean();
        Hunt.Watcher watcher = (draft, trial, covered) -> {
            judged.set(true);
            if (trial != null) {
                warnings.add(draft, trial.notices());
            }
            tries.add(variant, draft, trial);
            progress.update(() -> "run " + budget.runs() + ", covered " + covered + " transitions and kinds of faults");
        };
        Trials trials = new Trials(budget, threads);
        Hunt.Result result = isUnguided
                ? Hunt.runUnguided(scenario, new TreeSet<>(known), faults, trials, watcher)
                : Hunt.run(scenario, new TreeSet<>(known), faults, trials, watcher);
        warnings.sentences()
                .forEach(sentence ->
                        progress.println(Warnings.note((variant.isEmpty() ? "" : variant + ": ") + sentence)));
        boolean isInconclusive = !judged.get() && !token.isCancelled();
        if (isInconclusive) {
            progress.println((variant.isEmpty() ? scenario.name() : variant)
                    + ": inconclusive, because even the run without an adversary did not finish; raise --budget,"
                    + " or try \"omerta run\"");
        }
        if (result.failing() == null && result.unjudged() > 0) {
            progress.println(Warnings.note((variant.isEmpty() ? "" : variant + ": ") + result.unjudged() + " of "
                    + FoundFile.runs(budget.runs())
                    + " did not finish, so their violations are unknown: a run is aborted if it grows far longer"
                    + " than the fault-free one, as in a message storm, or if a program's check at the end runs out of time. They are marked inconclusive in "
                    + tries.file()));
        }
        if (result.failing() == null) {
            ruleNotes(result, budget.runs())
                    .forEach(note -> progress.println(Warnings.note((variant.isEmpty() ? "" : variant + ": ") + note)));
        }
        long withoutVerdict = result.unjudged();
        for (InconclusiveChecks.Tally tally : trials.inconclusive()) {
            if (result.failing() == null && !known.contains(tally.id())) {
                progress.println(
                        Warnings.note((variant.isEmpty() ? "" : variant + ": ") + tally.sentence(budget.runs())));
                withoutVerdict = Math.max(withoutVerdict, Math.min(budget.runs(), result.unjudged() + tally.runs()));
            }
        }
        if (result.failing() == null && 2 * withoutVerdict > budget.runs()) {
            isInconclusive = true;
            progress.println((variant.isEmpty() ? scenario.name() : variant) + ": inconclusive, because "
                    + withoutVerdict + " of " + FoundFile.runs(budget.runs()) + " had no verdict");
        }
        if (result.failing() == null && result.unrepeated() > 0) {
            isInconclusive = true;
            progress.println((variant.isEmpty() ? scenario.name() : variant) + ": inconclusive, because "
                    + result.unrepeated() + " of " + FoundFile.runs(budget.runs())
                    + " had a violation that the same faults did not cause again when they were written into the"
                    + " scenario; raise --budget or --runs to look further");
        }
        long nanos = ProcessorTime.nanos() - sinceNanos;
        if (result.failing() == null && !isInconclusive && !token.isCancelled()) {
            List<String> missed = warnings.missedAims(scenario);
            String reason =
                    missed.isEmpty() ? tooShort(scenario, result, budget.runs(), nanos) : String.join("; ", missed);
            if (!reason.isEmpty()) {
                isInconclusive = true;
                progress.println((variant.isEmpty() ? scenario.name() : variant) + ": inconclusive, because " + reason);
            }
        }
        undecided |= isInconclusive;
        return new Prey(result, budget.runs(), nanos, isInconclusive);
    }

    private static List<String> ruleNotes(Hunt.Result result, long made) {
        List<String> notes = new ArrayList<>();
        if (result.endless() > 0) {
            notes.add("in " + result.endless() + " of " + FoundFile.runs(made)
                    + " a rule kept firing, and was stopped after " + Hunt.RULE_FIRINGS_MAX
                    + " faults; these runs were judged with those faults. --max-faults sets a lower limit");
        }
        return notes;
    }

    /** Why a search has not tried its faults, and what would; empty if it has. */
    private String tooShort(Scenario scenario, Hunt.Result result, long made, long nanos) {
        boolean hasFaults = Hunt.injectsFaults(scenario, faults(scenario));
        String lack = !result.untried().isEmpty()
                ? (result.unjudged() > 0 ? " had no result with " : " did not try ")
                        + String.join(", ", result.untried())
                : hasFaults && made < Math.max(2, Math.min(runs, RUNS_MIN)) ? " cannot have tried the faults" : "";
        return lack.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%s%s; a run took %.2f s of CPU time: %s",
                        FoundFile.runs(made),
                        lack,
                        nanos / 1e9 / made,
                        made < runs ? "raise --budget, or shorten the scenario" : "raise --runs");
    }

    private Budget smaller(CancellationToken token) {
        return new Budget(Long.MAX_VALUE, time.toNanos(), ProcessorTime::nanos, token);
    }

    /** The options win over the scenario's adversary block. */
    private FaultModel faults(Scenario scenario) {
        return Means.of(scenario).with(faults, known).faults();
    }

    private Failing least(Scenario scenario, Failing failing, Budget budget, ProgressLine progress) {
        return Minimiser.minimise(
                failing,
                faults(scenario),
                new Trials(budget),
                less -> progress.update(
                        () -> "minimising: " + FoundFile.size(less) + ", " + FoundFile.runs(budget.runs())));
    }

    private boolean hunt(Scenario scenario, CancellationToken token, ProgressLine progress, HuntTries tries) {
        Prey prey = look("", scenario, token, progress, tries);
        Failing failing = prey.result().failing();
        if (undecided) {
            return false;
        }
        if (failing == null) {
            terminal.out()
                    .println(scenario.name() + ": nothing was violated in " + FoundFile.runs(prey.runs())
                            + ", which covered " + prey.result().covered() + " transitions and kinds of faults");
            prey.result()
                    .anyway()
                    .forEach(id -> terminal.out().println(id + " was violated, but the built-in rules violate it too"));
            return false;
        }
        progress.println(failing.violation().id() + " is violated in run " + prey.runs());
        Budget budget = smaller(token);
        foundFile.write(
                terminal, scenario.name(), least(scenario, failing, budget, progress), prey.runs(), budget.runs());
        terminal.err()
                .println("to look for other violations, add --except "
                        + failing.violation().id());
        return true;
    }

    private boolean huntEach(Scenario scenario, CancellationToken token, ProgressLine progress, HuntTries tries) {
        HuntTable table = new HuntTable(
                terminal, scenario.variants().stream().map(Variant::name).toList());
        for (Variant variant : scenario.variants()) {
            if (!token.isCancelled()) {
                Prey prey = look(variant.name(), variant.scenario(), token, progress, tries);
                Failing failing = prey.result().failing();
                if (failing == null) {
                    table.nothing(variant.name(), prey.runs(), prey.nanos(), prey.result(), prey.isInconclusive());
                } else {
                    Failing least = least(variant.scenario(), failing, smaller(token), progress);
                    Path file = foundFile.write(terminal, least, scenario.name(), variant.name());
                    table.found(variant.name(), prey.runs(), prey.nanos(), least, file);
                }
            }
        }
        return table.end();
    }
}
