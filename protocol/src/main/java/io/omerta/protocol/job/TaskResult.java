package io.omerta.protocol.job;

import java.util.List;
import java.util.stream.Stream;

/**
 * How an attempt ended.
 *
 * @param exitCode -1 if it has none
 * @param problem why it has failed apart from its exit code; may be empty
 * @param resumedFrom the other providers whose checkpoints it built on
 */
public record TaskResult(
        int attempt,
        String vm,
        String provider,
        Kind kind,
        int exitCode,
        long millis,
        String digest,
        String problem,
        List<String> resumedFrom) {
    /** The ways to end. */
    public enum Kind {
        SUCCEEDED,
        /** The command ran and gave an error, reached its time limit or lacks an output; or its outputs are disputed. */
        FAILED,
        /** The command has not run. */
        SETUP_FAILED,
        /** Its VMs were lost, so there are no files. Hosts do not report this. */
        GIVEN_UP,
        /** Two other providers agree on a different output. Never reported by a host, and never published. */
        OUTVOTED,
        /** Outvoted, and on its provider's record, since the task has proved deterministic. */
        WRONG
    }

    public boolean succeeded() {
        return kind == Kind.SUCCEEDED;
    }

    /** All providers that could have falsified it. */
    Stream<String> authors() {
        return Stream.concat(Stream.of(provider), resumedFrom.stream());
    }

    TaskResult as(Kind judged, String why) {
        return new TaskResult(attempt, vm, provider, judged, exitCode, millis, digest, why, resumedFrom);
    }
}
