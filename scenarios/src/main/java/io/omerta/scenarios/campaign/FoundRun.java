package io.omerta.scenarios.campaign;

import io.omerta.reports.WholeFile;
import io.omerta.reports.view.ViewPage;
import io.omerta.scenarios.hunt.FirstFailure;
import io.omerta.scenarios.hunt.Trial;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Subject;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.run.execute.FailedRun;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.view.ReplicationView;
import io.omerta.sim.kernel.SimulationFailure;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The run folder and the playback of a scenario that a search has written.
 *
 * @param folder "" if the scenario could not be run
 * @param playback "" if there is none, as for an economy
 * @param trouble why there is no run, or ""
 */
public record FoundRun(String folder, String playback, String trouble) {
    /**
     * Runs the scenario alone; if it has variants, the last one.
     *
     * @param out takes the run's folder
     * @param page gives the file of the playback, from that folder
     */
    public static FoundRun of(Path file, Path out, UnaryOperator<Path> page, String commit, boolean isDirty)
            throws IOException {
        try {
            Scenario whole = ScenarioLoader.load(file, List.of());
            String variant =
                    whole.variants().isEmpty() ? "" : whole.variants().getLast().name();
            Scenario losing = FirstFailure.alone(whole.variant(variant)).loadAs(file.toString());
            RunCommandLine command =
                    new RunCommandLine(List.of("run", file.toString()), file.toString(), variant, List.of());
            // A finding is worth this one run even after an interruption.
            Path run = run(losing, out, CampaignSettings.context(command, commit, isDirty, new CancellationToken()));
            if (!(losing.subject() instanceof Subject.Mesh)) {
                return new FoundRun(run.toString(), "", "");
            }
            WholeFile.write(page.apply(run), playback(losing));
            return new FoundRun(run.toString(), page.apply(run).toString(), "");
        } catch (RuntimeException unusable) {
            // A model may have been edited during the search. The scenario is written, and the verdict stands.
            return new FoundRun("", "", file + " has no run folder: " + firstLine(unusable));
        }
    }

    private static String firstLine(Exception failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    private static Path run(Scenario scenario, Path out, RunContext context) {
        RunCommandLine command = context.command();
        long startedMillis = context.clock().millis();
        RunDirectory directory =
                RunDirectory.prepare(out, scenario, context.commit()).pictures(false);
        try {
            return directory.finish(ScenarioRun.run(scenario, context), command.file());
        } catch (FailedRun failure) {

            return directory.finish(
                    new RunResult(
                            scenario.name(),
                            scenario.title(),
                            scenario.description(),
                            RunResult.Completion.COMPLETE,
                            RunManifest.of(scenario, context, startedMillis, 1, command.ofRun(), "", List.of()),
                            scenario.resolvedYaml(),
                            List.of(new Verdict(
                                    Trial.FAILURE,
                                    "always",
                                    "every run completes",
                                    Outcome.VIOLATED,
                                    firstLine(failure),
                                    "",
                                    command.ofRun())),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of()),
                    List.of());
        } finally {
            directory.discard();
        }
    }

    private static String playback(Scenario win) {
        try {
            return ViewPage.html(ReplicationView.record(win, win.seed(), "the minimised win", events -> {})
                    .recording());
        } catch (SimulationFailure failure) {
            return "<!doctype html><title>No playback</title><p>The model fails; the report of the run has its error.";
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("a run that has ended can be repeated", e);
        }
    }

    /** Rows of a summary, each a name and a value. */
    public List<List<String>> places() {
        return Stream.of(List.of("run folder", folder), List.of("playback", playback), List.of("warning", trouble))
                .filter(row -> !row.get(1).isEmpty())
                .toList();
    }
}
