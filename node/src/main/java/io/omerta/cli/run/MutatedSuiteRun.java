package io.omerta.cli.run;

import io.omerta.cli.process.Interruption;
import io.omerta.cli.results.VerdictLines;
import io.omerta.cli.run.ScenarioSeries.Item;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.mutate.AcceptedMutants;
import io.omerta.scenarios.mutate.MutantResult;
import io.omerta.scenarios.mutate.MutantShards;
import io.omerta.scenarios.mutate.MutationReport;
import io.omerta.scenarios.mutate.MutationRun;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.RunManifest;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.shard.FoundParts;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tries the mutants of a suite's protocol files, and reports those that it misses.
 *
 * @param path the suite's folder or file
 * @param only identifiers of the attacks that were asked for; empty for all
 * @param wanted texts that select mutants; empty for all
 */
record MutatedSuiteRun(ScenarioSeries series, Path path, List<String> only, List<String> wanted) {
    CliExit call(Suite plain, List<Item> items) throws IOException {
        AcceptedMutants accepted = AcceptedMutants.of(path);
        List<Scenario> scenarios = items.stream().map(Item::scenario).toList();
        MutationRun mutation =
                new MutationRun(scenarios, Files.isDirectory(path) ? path : path.resolveSibling(""), wanted);
        Suite suite = new Suite(
                plain.name() + "-mutants",
                "Mutation testing of " + plain.name(),
                "",
                plain.files(),
                plain.resolvedYaml() + "# " + mutation.identity().replaceAll("\\s", " ") + "\n",
                plain.input());
        SharedStudy study = SharedStudy.of(suite.name(), path, scenarios)
                .with(
                        mutation,
                        Files.exists(accepted.file()) ? List.of(accepted.file().toString()) : List.of());
        CliExit part = series.studyOptions()
                .runPart(series.terminal(), series.runOptions(), study, series.arguments(), command());
        if (part != null) {
            return part;
        }
        RunDirectory directory = series.prepare(suite, items);
        try (Interruption interruption = new Interruption(series.terminal());
                ProgressLine progress = new ProgressLine(series.terminal())) {
            RunContext context = context(progress, interruption.token());
            long startedMillis = context.clock().millis();
            List<MutantResult> results = results(mutation, context);
            progress.close();
            if (results.isEmpty()) {
                series.terminal().err().println("interrupted before a mutant was tried; nothing is written");
                return CliExit.INTERRUPTED;
            }
            MutationReport report = new MutationReport(mutation, results, accepted, only.isEmpty());
            RunResult.Manifest manifest = RunManifest.of(
                    scenarios.get(0).seed(),
                    new TreeMap<>(study.inputs()),
                    context,
                    startedMillis,
                    0,
                    replay(),
                    TraceHash.sha256(report.digest()),
                    List.of());
            return finish(report, series.runOptions().withWarnings(report.result(suite, manifest)), directory);
        } finally {
            directory.discard();
        }
    }

    private RunCommandLine command() {
        return new RunCommandLine(series.arguments(), path.toString(), "", series.overrides());
    }

    private String replay() {
        return RunCommandLine.ofAttacks(path.toString(), only, series.overrides()) + " --mutate"
                + wanted.stream()
                        .map(text -> " --mutants " + RunCommandLine.quoted(text))
                        .collect(Collectors.joining());
    }

    private RunContext context(ProgressLine line, CancellationToken cancellation) {
        return new RunContext(
                series.runOptions().threads(),
                command(),
                series.build().commit(),
                series.build().dirty(),
                Clock.systemDefaultZone(),
                progress(line, ""),
                cancellation,
                variant -> ScenarioReplication.UNWATCHED);
    }

    /** Shows what {@link MutationRun#run} tells. */
    static RunContext.RunProgress progress(ProgressLine line, String prefix) {
        return (scenario, completed, total, events) -> line.update(() -> prefix
                + (scenario.isEmpty()
                        ? completed + " of " + total + " mutants"
                        : "without mutants: " + (completed + 1) + "/" + total + " " + scenario));
    }

    private List<MutantResult> results(MutationRun mutation, RunContext context) {
        FoundParts parts = series.studyOptions().parts();
        if (parts != null) {
            return MutantShards.read(parts);
        }
        Map<Integer, MutantResult> results = new ConcurrentSkipListMap<>();
        mutation.run(
                IntStream.range(0, mutation.size()).boxed().toList(),
                context,
                (result, number) -> results.put(number, result));
        return List.copyOf(results.values());
    }

    private CliExit finish(MutationReport report, RunResult result, RunDirectory directory) throws IOException {
        Path finished = directory.finish(
                result,
                List.of(new RunFiles(
                        MutationReport.FILE,
                        draft -> Files.writeString(draft.resolve(MutationReport.FILE), report.json()))));
        if (series.runOptions().json()) {
            return series.runOptions().finish(series.terminal(), result, finished);
        }
        Terminal.Channel out = series.terminal().out();
        report.lines().forEach(out::println);
        out.println("");
        out.println(result.scenario() + ": " + out.ansi().string(VerdictLines.coloured(result.outcome()))
                + (result.completion() == Completion.INTERRUPTED ? ", interrupted, " : ", ") + report.counts()
                + String.format(Locale.ROOT, ", %.1f s", result.manifest().wallSeconds()));
        out.println("report  " + finished.resolve("index.html"));
        out.println("replay  " + result.manifest().replayCommand());
        return RunOptions.exit(result);
    }
}
