package io.omerta.cli.results;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.ShownProgress;
import io.omerta.cli.terminal.Terminal;
import io.omerta.node.file.FileTrouble;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.builtin.EarlierProtocol;
import io.omerta.scenarios.builtin.ModelChanges;
import io.omerta.scenarios.campaign.Campaign;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.compare.RunComparison;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceFile;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A run that was recorded in a directory, ready to be run again.
 *
 * @param directory the run directory
 * @param scenario the scenario as it was run
 * @param recorded what is known of its traces
 */
public record RecordedRun(Path directory, Scenario scenario, TraceFile.Content recorded) {
    /** Answers that were recorded are all there is: nobody is asked twice. */
    private static final List<String> FROM_RECORDINGS = List.of("agents.conversations.mode=replay");

    private static final Pattern VARIANT_OPTION = Pattern.compile(" --variant ([a-z0-9-]+)");

    /**
     * @throws InvalidInputException if the directory is not that of a run, or files the scenario needs are gone
     */
    public static RecordedRun open(Path directory) {
        if (Campaign.isFolder(directory)) {
            throw new InvalidInputException(directory
                    + " holds a campaign; open its index.html, or give the folder of a finding's run, such as "
                    + directory.resolve("latest") + ". \"omerta redteam\" repeats a campaign with --replay");
        }
        TraceFile.Content recorded = TraceFile.read(directory);
        Path file = directory.resolve("scenario.resolved.yaml");
        refuseEarlierProtocol(directory);
        // Programs that kept no copies of its files have left them beside the scenario.
        boolean keepsFiles = Files.isDirectory(directory.resolve(RunDirectory.INPUTS));
        ScenarioFolder home = ScenarioFolder.ofStoredRun(
                keepsFiles ? directory : Path.of(recorded.scenarioFile()).resolveSibling(""));
        try {
            String text = Files.readString(file);
            List<String> changes = new ArrayList<>(namingItsVariant(directory, text));
            Scenario scenario = ScenarioLoader.loadText(file.toString(), text, home, changes);
            if (recordsAnswers(scenario)) {
                changes.addAll(FROM_RECORDINGS);
                scenario = ScenarioLoader.loadText(file.toString(), text, home, changes);
            }
            return new RecordedRun(directory, scenario, recorded);
        } catch (NoSuchFileException e) {
            throw new InvalidInputException(
                    directory + " is damaged: it has no " + file.getFileName() + "; run the scenario again", e);
        } catch (IOException e) {
            throw new InvalidInputException("cannot read " + file + ": " + FileTrouble.reason(e), e);
        }
    }

    /** @throws InvalidInputException if the run is of a protocol that can no longer be simulated */
    public static void refuseEarlierProtocol(Path directory) {
        Optional<EarlierProtocol> earlier = EarlierProtocol.of(directory.resolve("scenario.resolved.yaml"));
        if (earlier.isPresent()) {
            RunResult result = result(directory);
            throw new InvalidInputException("cannot run " + directory + " again: "
                    + earlier.get()
                            .ranBy(result == null ? "" : result.manifest().commit())
                    + ", which this release does not have; use that release, or read the stored results with \"omerta report "
                    + directory + "\"");
        }
    }

    /** Earlier programs wrote the text of one variant without its name, which stands in the command that repeats the run. */
    private static List<String> namingItsVariant(Path directory, String text) {
        // The text of a whole scenario lists its variants, even if there are none.
        if (text.lines().anyMatch(line -> line.startsWith("variants:") || line.startsWith(Variant.ALONE_KEY + ":"))) {
            return List.of();
        }
        RunResult result = result(directory);
        Matcher option =
                VARIANT_OPTION.matcher(result == null ? "" : result.manifest().replayCommand());
        return option.find() ? List.of(Variant.ALONE_KEY + "=\"" + option.group(1) + "\"") : List.of();
    }

    private static boolean recordsAnswers(Scenario scenario) {
        return scenario.subject().agents().conversations().mode() == Conversations.Mode.RECORD;
    }

    RunComparison.Side side() {
        return new RunComparison.Side(directory.toString(), recorded.traces(), scenario::variant);
    }

    /** Where it first differs from another, which is found by running both again; null if they agree. */
    RunComparison.@Nullable Divergence divergence(RunComparison.Side other, Terminal terminal) {
        try (ProgressLine line = new ProgressLine(terminal)) {
            return RunComparison.compare(side(), other, ShownProgress.ofEvents(line));
        }
    }

    /** What is no longer as it was when the run was recorded, one line each. */
    public List<String> changes(BuildInfo program) {
        RunResult result = result();
        if (result == null) {
            return List.of("what the run had read is not known: its result.json is missing or damaged");
        }
        List<String> changes = new ArrayList<>();
        Map<String, String> before = result.manifest().inputs();
        scenario.inputs().stream()
                .skip(1)
                .filter(file -> !before.containsValue(file.sha256()))
                .forEach(file -> changes.add("the file " + file.path() + " has changed"));
        if (!scenario.inputs().get(0).sha256().equals(sha256(result.resolvedScenario()))) {
            changes.add("scenario.resolved.yaml in the run's folder has been edited");
        }

        changes.addAll(ModelChanges.sinceRecorded(scenario, result));
        BuildInfo then =
                new BuildInfo("", result.manifest().commit(), result.manifest().dirty());
        if (!then.commit().equals(program.commit()) || then.dirty() || program.dirty()) {
            changes.add("the run was recorded by commit " + then.shortCommit() + ", and this program is of "
                    + program.shortCommit());
        }
        return changes;
    }

    private static String sha256(String text) {
        return TextFile.ofText(text).sha256();
    }

    /** What the run has measured; null if that is missing or damaged. */
    @Nullable
    RunResult result() {
        return result(directory);
    }

    /**
     * The ids of the expectations that the run did not find violated, by variant; none if its result is missing.
     *
     * @param variants their names; "" stands for a scenario that has none
     */
    public Map<String, Set<String>> unviolated(List<String> variants) {
        RunResult result = result();
        if (result == null) {
            return Map.of();
        }
        Set<String> met = result.verdicts().stream()
                .filter(verdict -> verdict.outcome() != Outcome.VIOLATED)
                .map(Verdict::id)
                .collect(Collectors.toSet());
        return variants.stream()
                .collect(Collectors.toMap(
                        variant -> variant,
                        variant -> scenario.variant(variant).expectations().stream()
                                .map(Expectation::id)
                                .filter(id -> met.contains(variant.isEmpty() ? id : variant + "/" + id))
                                .collect(Collectors.toSet())));
    }

    private static @Nullable RunResult result(Path directory) {
        try {
            return RunReport.read(directory);
        } catch (IOException | IllegalArgumentException damaged) {
            return null;
        }
    }
}
