package io.omerta.scenarios.run.folder;

import io.omerta.scenarios.run.ReplicationRecord;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** One hash over the traces of all replications of a run, or of several runs. */
public final class TraceHash {
    private TraceHash() {}

    /** SHA-256 over one line a replication: variant, index, seed and trace hash. */
    public static String ofRun(List<ReplicationRecord> traces) {
        StringBuilder lines = new StringBuilder();
        for (ReplicationRecord record : traces) {
            lines.append(record.variant())
                    .append(' ')
                    .append(record.trace().index())
                    .append(' ')
                    .append(record.trace().seed())
                    .append(' ')
                    .append(record.trace().sha256())
                    .append('\n');
        }
        return sha256(lines.toString());
    }

    /** What a run of one of the replications alone gives. */
    public static String ofReplicationAlone(ReplicationRecord record) {
        ReplicationTrace trace = record.trace();
        return ofRun(List.of(new ReplicationRecord(
                "", new ReplicationTrace(0, trace.seed(), trace.events(), trace.sha256()), record.marks())));
    }

    /** SHA-256 over one line a run: scenario and its hash. */
    public static String ofSuite(List<RunResult> results) {
        StringBuilder lines = new StringBuilder();
        results.forEach(result -> lines.append(result.scenario())
                .append(' ')
                .append(result.manifest().traceSha256())
                .append('\n'));
        return sha256(lines.toString());
    }

    /** SHA-256 over one line a replication, of all points of a sweep in order: its hash. */
    public static String ofSweep(List<RunResult.ReplicationTrace> traces) {
        StringBuilder lines = new StringBuilder();
        traces.forEach(trace -> lines.append(trace.sha256()).append('\n'));
        return sha256(lines.toString());
    }

    public static String sha256(String text) {
        return sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every Java platform provides SHA-256", impossible);
        }
    }
}
