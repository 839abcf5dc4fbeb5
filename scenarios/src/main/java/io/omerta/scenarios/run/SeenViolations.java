package io.omerta.scenarios.run;

import io.omerta.protocol.wire.Hash;
import io.omerta.reports.view.Recording;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.study.ReplicationFindings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Marks the violations of a replication, and knows where to look for the first one. */
final class SeenViolations {
    /** How checks say when a property was first violated, to the millisecond. */
    private static final Pattern FIRST = Pattern.compile("first at (\\d+\\.\\d+) s: (.*)", Pattern.DOTALL);

    private static final Pattern SESSION = Pattern.compile("hash:([0-9a-f]{64})");

    private final Map<Hash, Long> lastSteps = new HashMap<>();

    void stepped(Hash session, long nanos) {
        lastSteps.put(session, nanos);
    }

    /**
     * Marks each at its time, or else at the end.
     *
     * @return when what led to the first one has happened; empty if none names a time
     */
    OptionalLong mark(List<ReplicationFindings.Check> checks, long endNanos, Recording recording) {
        long earliest = Long.MAX_VALUE;
        OptionalLong cause = OptionalLong.empty();
        for (ReplicationFindings.Check check : checks) {
            if (check.held()) {
                continue;
            }
            Matcher first = FIRST.matcher(check.measured());
            boolean timed = first.find();
            long at = timed ? Math.round(Double.parseDouble(first.group(1)) * 1e9) : endNanos;
            String what = timed ? first.group(2) : check.measured();
            recording.mark(new Recording.Mark("violation", "Not so: " + check.statement() + ". " + what, at, at));
            if (timed && at < earliest) {
                earliest = at;
                cause = OptionalLong.of(Math.min(at + VirtualTime.MILLISECOND, lastStep(what)));
            }
        }
        return cause;
    }

    /** Of the session that a text names: one that is stuck is found out only when the run ends. */
    private long lastStep(String text) {
        return SESSION.matcher(text)
                .results()
                .map(named -> Hash.ofHex(named.group(1)))
                .mapToLong(session -> lastSteps.getOrDefault(session, Long.MAX_VALUE))
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
