package io.omerta.cli.run;

import io.omerta.cli.options.ScenarioOptions;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.RunReport;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.data.RunFiles;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.execute.EarlyRefusal;
import io.omerta.scenarios.run.execute.RunSeries.Totals;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.shard.ReplicationStore;
import io.omerta.scenarios.shard.StudyPlan;
import io.omerta.scenarios.sweep.DesignPlan;
import io.omerta.scenarios.sweep.DesignRun;
import io.omerta.scenarios.sweep.PointTables;
import io.omerta.scenarios.sweep.SweepReport;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs a scenario at every point of its sweep. */
@Command(
        name = "sweep",
        description = "Run a parameter sweep. Finished replications are not repeated.",
        sortOptions = false)
public final class SweepCommand implements Callable<Integer>, SharedCommand {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ScenarioOptions scenarioOptions;

    @Mixin
    private RunOptions runOptions = new RunOptions();

    @Mixin
    private StudyOptions studyOptions = new StudyOptions();

    public SweepCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Scenario scenario = scenarioOptions.loadWithSweep(studyOptions.isShared());
        runOptions.warnings().begin(scenarioOptions.warnings());
        Sweep sweep = scenario.sweep();
        if (sweep == null) {
            throw new InvalidInputException(scenarioOptions.file()
                    + ": the scenario has no sweep; add one, see: omerta explain sweep; or run it with: omerta run");
        }
        EarlyRefusal.check(scenario);
        CliExit part = studyOptions.runPart(
                terminal, runOptions, study(scenario, sweep), arguments(), scenarioOptions.commandLine(arguments()));
        if (part != null) {
            return part.code();
        }
        EarlyRefusal.checkPoints(scenario);
        try (Interruption interruption = new Interruption(terminal)) {
            return run(scenario, sweep, interruption.token()).code();
        }
    }

    @Override
    public StudyOptions studyOptions() {
        return studyOptions;
    }

    private SharedStudy study(Scenario scenario, Sweep sweep) {
        return SharedStudy.of(
                scenario.name() + "-sweep",
                scenarioOptions.file().toString(),
                scenario,
                sweep.hasFolders() ? StudyPlan.ofPoints(sweep.points()) : new DesignPlan(scenario, sweep));
    }

    private CliExit run(Scenario scenario, Sweep sweep, CancellationToken cancellation) throws IOException {
        BuildInfo build = studyOptions.build();
        String program = ProgramIdentity.of(build);
        RunDirectory directory =
                RunDirectory.prepareSweep(runOptions.out(), scenario, program).pictures(runOptions.pictures());
        try {
            if (!sweep.hasFolders()) {
                return explore(new DesignPlan(scenario, sweep), directory, build, cancellation);
            }
            SortedMap<Integer, RunResult> points = new TreeMap<>();
            SortedMap<Integer, Path> folders = new TreeMap<>();

            Totals totals = runPoints(sweep, directory, build, cancellation, (point, number) -> {
                points.put(number, point.result());
                folders.put(number, point.folder());
            });
            if (points.isEmpty()) {
                return RunOptions.nothing(terminal);
            }
            RunResult result = runOptions.withWarnings(SweepReport.of(
                    scenario, sweep, points, folders, manifest(scenario, List.copyOf(points.values()), totals)));
            List<RunFiles> files = new ArrayList<>(SweepReport.files(scenario, sweep, points));
            files.add(PointTables.of(sweep, folders));
            return runOptions.finish(terminal, result, directory.finish(result, files));
        } finally {
            directory.discard();
        }
    }

    /** Runs a design that tells which settings matter; its points have no reports of their own. */
    private CliExit explore(DesignPlan plan, RunDirectory directory, BuildInfo build, CancellationToken cancellation)
            throws IOException {
        String program = ProgramIdentity.of(build);
        try (ReplicationStore store = studyOptions.isShared()
                ? null
                : plan.isReusable()
                        ? ReplicationStore.in(directory.parent(), program)
                        : ReplicationStore.at(directory.draft().resolve(".replications"), program)) {
            DesignRun run;
            try (ProgressLine progress = new ProgressLine(terminal)) {
                RunContext context = runOptions.context(
                        scenarioOptions.commandLine(arguments()),
                        build,
                        progress,
                        told -> told,
                        cancellation,
                        variant -> ScenarioReplication.UNWATCHED);
                long startedMillis = context.clock().millis();
                KnownReplications found = store == null
                        ? studyOptions.known()
                        : plan.run(store, context, count -> tellReused(count, progress));
                run = DesignRun.of(
                        plan.scenario(),
                        plan.sweep(),
                        Objects.requireNonNull(plan.sweep().sensitivity()),
                        found,
                        startedMillis,
                        context);
            }
            RunResult result = runOptions.withWarnings(run.result());
            return runOptions.finish(terminal, result, directory.finish(result, run.files()));
        }
    }

    private void tellReused(int replications, ProgressLine progress) {
        if (replications > 0) {
            progress.println(
                    NumberText.count(replications) + (replications == 1 ? " replication was" : " replications were")
                            + " not run again: " + runOptions.out() + " holds their results from this build");
        }
    }

    private record Point(RunResult result, Path folder) {
        Point {
            result = SweepReport.kept(result);
        }
    }

    /**
     * Runs the points of which there is no earlier run by the same program. Their pictures are left to "omerta report".
     * @param points takes the points of both kinds, with their numbers
     * @return with the seconds of both kinds
     */
    private Totals runPoints(
            Sweep sweep,
            RunDirectory directory,
            BuildInfo build,
            CancellationToken cancellation,
            ObjIntConsumer<Point> points)
            throws IOException {
        String program = ProgramIdentity.of(build);
        List<Integer> numbers = new ArrayList<>();
        List<SeriesInFolders.Item> missing = new ArrayList<>();
        double seconds = 0;
        try (ProgressLine progress = new ProgressLine(terminal);
                ReplicationStore store =
                        studyOptions.isShared() ? null : ReplicationStore.in(directory.parent(), program)) {
            for (int number = 0; number < sweep.points().size(); number++) {
                Variant point = sweep.points().get(number);
                String place = (number + 1) + "/" + sweep.points().size() + " " + point.name();
                progress.update(() -> place + ": looking for an earlier run");
                Path earlier = cancellation.isCancelled()
                        ? null
                        : RunDirectory.find(runOptions.out(), point.scenario(), program);
                if (earlier == null) {
                    numbers.add(number);
                    missing.add(new SeriesInFolders.Item(place, point.scenario(), commandLine(point)));
                } else {
                    RunResult result = RunReport.read(earlier);
                    points.accept(new Point(result, earlier), number);
                    seconds += result.manifest().wallSeconds();
                }
            }
            if (store != null) {
                store.keepFor(sweep.points().stream()
                        .map(Variant::scenario)
                        .flatMap(point -> point.variants().isEmpty()
                                ? Stream.of(point)
                                : point.variants().stream().map(Variant::scenario))
                        .map(store::name));
            }
            int known = sweep.points().size() - missing.size();
            if (known > 0) {
                progress.println(known + " of " + sweep.points().size() + " points were not run again: "
                        + runOptions.out() + " holds their results from this build");
            }
            Totals now = new SeriesInFolders(
                            runOptions, store == null ? studyOptions.known() : store, build, progress, false)
                    .run(
                            missing,
                            cancellation,
                            (outcome, folder) -> new Point(outcome.result(), folder),
                            (point, place) -> points.accept(point, numbers.get(place)));
            tellReused(store == null ? 0 : store.reused(), progress);
            return new Totals(seconds + now.seconds(), now.leftOut());
        }
    }

    /** What runs a point alone. */
    private RunCommandLine commandLine(Variant point) {
        RunCommandLine whole = scenarioOptions.commandLine(arguments());
        List<String> overrides = new ArrayList<>(whole.overrides());
        overrides.addAll(point.asOverrides());
        return new RunCommandLine(whole.arguments(), whole.file(), whole.variant(), overrides);
    }

    private RunResult.Manifest manifest(Scenario scenario, List<RunResult> points, Totals totals) {
        RunResult.Manifest first = points.get(0).manifest();
        int replications = totals.leftOut();
        List<RunResult.ReplicationTrace> traces = new ArrayList<>();
        for (RunResult point : points) {
            replications += point.manifest().replications();
            traces.addAll(point.manifest().replicationTraces());
        }
        return new RunResult.Manifest(
                first.commit(),
                first.dirty(),
                first.javaVersion(),
                first.operatingSystem(),
                first.startedAt(),
                totals.seconds(),
                scenario.seed(),
                replications,
                arguments(),
                scenarioOptions.commandLine(arguments()).ofSweep(),
                TraceHash.ofSuite(points),
                traces,
                first.dependencies(),
                first.inputs());
    }

    private List<String> arguments() {
        return spec.root().commandLine().getParseResult().originalArgs();
    }
}
