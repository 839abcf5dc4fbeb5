package io.omerta.cli.run;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.process.BuildInfo;
import io.omerta.cli.process.Interruption;
import io.omerta.cli.terminal.CliExit;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.scenarios.shard.PartEvents;
import io.omerta.scenarios.shard.PartFile;
import io.omerta.scenarios.shard.Shard;
import io.omerta.scenarios.shard.ShardRun;
import io.omerta.scenarios.shard.StudyHeader;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs parts of a study in this process.
 *
 * @param command that runs all of it
 * @param folder of the files of the parts
 */
record PartRun(
        Terminal terminal,
        RunOptions runOptions,
        SharedStudy study,
        RunCommandLine command,
        StudyHeader header,
        Path folder) {
    /** Runs one part. */
    CliExit alone(Shard part) {
        try (Interruption interruption = new Interruption(terminal)) {
            return run(part, interruption.token());
        }
    }

    /**
     * Runs one part, then those that nobody runs: to start a Java and to warm it up takes seconds of processor time, which
     * a process that is warm spares the next. Without locks it keeps to its own, since the process of another part
     * could not tell that this one is writing its file.
     */
    CliExit withOthers(Shard own) {
        try (Interruption interruption = new Interruption(terminal)) {
            CliExit exit = CliExit.HELD;
            int parts = PartFile.hasLocks(folder) ? own.count() : 1;
            for (int i = 0; i < parts && exit == CliExit.HELD; i++) {
                Shard part = new Shard((own.number() - 1 + i) % own.count() + 1, own.count());
                if (i == 0 || !Files.exists(folder.resolve(part.fileName()))) {
                    try {
                        exit = run(part, interruption.token());
                    } catch (PartFile.TakenException meanwhile) {
                        // By whoever runs it.
                    }
                }
            }
            return exit;
        }
    }

    private CliExit run(Shard part, CancellationToken cancellation) {
        Path file = folder.resolve(part.fileName());
        ShardRun.Result result;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            String prefix = "shard " + part + ": ";
            RunContext context = runOptions.context(
                    command, BuildInfo.ofProcess(), progress, told -> prefix + told, cancellation, traces(file));
            result = study.run(
                    part,
                    header.of(part),
                    file,
                    study.mutation() == null ? context : context.with(MutatedSuiteRun.progress(progress, prefix)));
        }
        tell(part, result, file);
        return result.complete() ? CliExit.HELD : CliExit.INTERRUPTED;
    }

    private RunContext.TraceSinks traces(Path file) {
        SharedStudy.Watched watched = study.watched();
        return watched == null
                ? variant -> ScenarioReplication.UNWATCHED
                : new PartEvents(PartFile.events(file), watched.scenario(), watched.logs());
    }

    private void tell(Shard part, ShardRun.Result result, Path file) {
        if (runOptions.json()) {
            terminal.out()
                    .println(JsonMapper.builder()
                            .build()
                            .createObjectNode()
                            .put("part", part.toString())
                            .put("replications", result.replications())
                            .put("found", result.found())
                            .put("complete", result.complete())
                            .put("file", file.toString())
                            .toPrettyString());
            return;
        }
        terminal.out()
                .println("shard " + part + ": " + NumberText.count(result.found()) + " of "
                        + NumberText.count(result.replications()) + " " + header.tasks()
                        + (result.before() == 0
                                ? ""
                                : ", " + NumberText.count(result.before()) + " of them from an earlier run"));
        if (result.complete()) {
            terminal.out().println("file   " + file);
            terminal.out()
                    .println("merge  " + RunCommandLine.of("merge", file.resolveSibling(""))
                            + "   when all shards are complete");
        }
    }
}
