package io.omerta.cli.run;

import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.ProgramIdentity;
import io.omerta.cli.process.ResultWriting;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.KnownReplications;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.run.execute.RunSeries;
import io.omerta.scenarios.run.folder.RunDirectory;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.ObjIntConsumer;

/**
 * Runs the scenarios of a suite or the points of a sweep side by side, each into a folder of its own.
 *
 * @param pictures whether their charts are drawn as SVG and PNG
 */
record SeriesInFolders(
        RunOptions options, KnownReplications known, BuildInfo build, ProgressLine progress, boolean pictures) {
    /**
     * One of them.
     *
     * @param place begins the line of progress while it is the first that has not ended
     * @param command runs it alone
     */
    record Item(String place, Scenario scenario, RunCommandLine command) {}

    /**
     * Runs them until the end or an interruption.
     *
     * @param left what is needed of an outcome when it has been written to a folder
     * @param ended told of each that has a result, in order, with its place in the list
     */
    <K> RunSeries.Totals run(
            List<Item> items,
            CancellationToken cancellation,
            BiFunction<RunOutcome, Path, K> left,
            ObjIntConsumer<K> ended) {
        if (items.isEmpty()) {
            return RunSeries.Totals.NONE;
        }
        AtomicInteger first = new AtomicInteger();
        RunContext context = options.context(
                        items.get(0).command(),
                        build,
                        progress,
                        told -> items.get(first.get()).place() + ": " + told,
                        cancellation,
                        variant -> ScenarioReplication.UNWATCHED)
                .with(known);
        String program = ProgramIdentity.of(build);
        return RunSeries.run(
                items.stream()
                        .map(item -> new RunSeries.Entry<K>(
                                item.scenario(), item.command(), () -> keeper(item, program, left)))
                        .toList(),
                context,
                (kept, place) -> {
                    first.set(Math.min(place + 1, items.size() - 1));
                    ended.accept(kept, place);
                });
    }

    private <K> RunSeries.Keeper<K> keeper(Item item, String program, BiFunction<RunOutcome, Path, K> left) {
        RunDirectory directory =
                RunDirectory.prepare(options.out(), item.scenario(), program).pictures(pictures);
        return new RunSeries.Keeper<>() {
            @Override
            public K keep(RunOutcome outcome) {
                try (ResultWriting writing =
                        new ResultWriting(progress::println, outcome.traces().size())) {
                    return left.apply(
                            outcome, directory.finish(outcome, item.command().file()));
                }
            }

            @Override
            public void close() {
                directory.discard();
            }
        };
    }
}
