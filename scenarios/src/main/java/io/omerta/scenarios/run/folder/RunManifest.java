package io.omerta.scenarios.run.folder;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ProgramCall;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.sim.record.RunResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is needed to repeat a run, as its report states it. */
public final class RunManifest {
    private RunManifest() {}

    /**
     * Draws up the manifest of a run that has ended.
     *
     * @param startedMillis when it began, by the clock of the context
     * @param replications how many were asked for
     * @param replay command that repeats it
     * @param traceSha256 hash over all traces
     * @param traces of those replications that have ended, in order
     */
    public static RunResult.Manifest of(
            Scenario scenario,
            RunContext context,
            long startedMillis,
            int replications,
            String replay,
            String traceSha256,
            List<RunResult.ReplicationTrace> traces) {
        Map<String, String> inputs = new TreeMap<>();
        scenario.inputs().forEach(input -> inputs.put(input.path(), input.sha256()));
        return of(scenario.seed(), inputs, context, startedMillis, replications, replay, traceSha256, traces);
    }

    /** The manifest of work that is not a scenario, which the context's arguments and further ones repeat. */
    public static RunResult.Manifest of(
            RunContext context, long startedMillis, List<String> further, RunResult.ReplicationTrace trace) {
        List<String> given = context.command().arguments();
        String replay = Stream.concat(given.stream(), further.stream())
                .map(RunCommandLine::quoted)
                .collect(Collectors.joining(" ", ProgramCall.text() + " ", ""));
        return of(trace.seed(), new TreeMap<>(), context, startedMillis, 1, replay, trace.sha256(), List.of(trace));
    }

    /** The manifest of work on several scenarios.
     *
     * @param inputs file to SHA-256, sorted
     */
    public static RunResult.Manifest of(
            long seed,
            Map<String, String> inputs,
            RunContext context,
            long startedMillis,
            int replications,
            String replay,
            String traceSha256,
            List<RunResult.ReplicationTrace> traces) {
        return new RunResult.Manifest(
                context.commit(),
                context.dirty(),
                System.getProperty("java.vm.version") + ", " + System.getProperty("java.vendor"),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                Instant.ofEpochMilli(startedMillis)
                        .atZone(context.clock().getZone())
                        .toOffsetDateTime()
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString(),
                (context.clock().millis() - startedMillis) / 1e3,
                seed,
                replications,
                context.command().arguments(),
                replay,
                traceSha256,
                traces,
                Dependencies.versions(),
                inputs);
    }
}
