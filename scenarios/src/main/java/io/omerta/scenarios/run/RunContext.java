package io.omerta.scenarios.run;

import io.omerta.sim.record.Warning;
import io.omerta.sim.replication.CancellationToken;
import java.time.Clock;
import org.apiguardian.api.API;

/**
 * How a run is carried out; nothing in here influences its results.
 *
 * @param threads replications at once, at most
 * @param command the command that asked for it
 * @param commit commit of the program, or "unknown"
 * @param dirty whether the sources differed from that commit
 * @param clock for the times in the record
 * @param progress told how far the run has come
 * @param cancellation ends the run early
 * @param traces sees traces as they are made
 * @param known replications that need not be run again
 */
@API(status = API.Status.STABLE)
public record RunContext(
        int threads,
        RunCommandLine command,
        String commit,
        boolean dirty,
        Clock clock,
        RunProgress progress,
        CancellationToken cancellation,
        TraceSinks traces,
        KnownReplications known) {
    /** Of a run that runs all of its replications. */
    public RunContext(
            int threads,
            RunCommandLine command,
            String commit,
            boolean dirty,
            Clock clock,
            RunProgress progress,
            CancellationToken cancellation,
            TraceSinks traces) {
        this(threads, command, commit, dirty, clock, progress, cancellation, traces, KnownReplications.NONE);
    }

    /** The same where some replications were run before. */
    public RunContext with(KnownReplications before) {
        return new RunContext(threads, command, commit, dirty, clock, progress, cancellation, traces, before);
    }

    /** The same for what another command asks for. */
    @API(status = API.Status.INTERNAL)
    public RunContext with(RunCommandLine other) {
        return new RunContext(threads, other, commit, dirty, clock, progress, cancellation, traces, known);
    }

    /** The same for another listener. */
    @API(status = API.Status.INTERNAL)
    public RunContext with(RunProgress other) {
        return new RunContext(threads, command, commit, dirty, clock, other, cancellation, traces, known);
    }

    /** Told how far a run has come, on the thread that runs it. */
    @FunctionalInterface
    public interface RunProgress {
        /**
         * @param variant name of the variant being run, or ""
         * @param completed replications finished, of all variants
         * @param total replications asked for, of all variants
         * @param events events executed, in all variants
         */
        void progress(String variant, int completed, int total, long events);

        /** Says that the run goes on in another way than it was asked to. */
        default void warn(String sentence) {}

        /** Takes a warning that the console shows while the run goes on, and that will not be among the notes of its result. */
        default void warned(Warning warning) {}
    }

    /** Gives the watch for the traces of a variant. */
    @FunctionalInterface
    public interface TraceSinks {
        ScenarioReplication.TraceWatch of(String variant);
    }
}
