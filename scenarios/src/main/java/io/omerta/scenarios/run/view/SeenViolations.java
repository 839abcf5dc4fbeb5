package io.omerta.scenarios.run.view;

import io.omerta.reports.view.Recording;
import io.omerta.scenarios.workload.Playable;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.study.ReplicationFindings;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Marks the violations of a replication, and knows where to look for the first one. */
final class SeenViolations {
    /** How checks say when a property was first violated, to the millisecond. */
    private static final Pattern FIRST = Pattern.compile("first at (\\d+\\.\\d+) s: (.*)", Pattern.DOTALL);

    private final Playable.Playback playback;

    SeenViolations(Playable.Playback playback) {
        this.playback = playback;
    }

    /**
     * Marks each at its time, or else at the end.
     *
     * @param search finds the time of a check that names none, by its id
     * @return when what led to the first one has happened; empty if none names a time
     */
    OptionalLong mark(
            List<ReplicationFindings.Check> checks,
            long endNanos,
            Function<String, OptionalLong> search,
            Recording recording) {
        long earliest = Long.MAX_VALUE;
        OptionalLong cause = OptionalLong.empty();
        for (ReplicationFindings.Check check : checks) {
            if (check.held()) {
                continue;
            }
            OptionalLong named = firstNanos(check);
            if (named.isEmpty()) {
                named = playback.violatedNanos(check.measured());
            }
            OptionalLong known = named.isPresent() ? named : search.apply(check.id());
            long at = known.orElse(endNanos);
            String what = what(check);
            recording.mark(new Recording.Mark(
                    "violation", "Violated: " + check.statement() + ". " + playback.readable(what), at, at));
            if (known.isPresent() && at < earliest) {
                earliest = at;
                cause = OptionalLong.of(Math.min(
                        at + VirtualTime.MILLISECOND,
                        playback.lastStepNanos(what).orElse(Long.MAX_VALUE)));
            }
        }
        return cause;
    }

    /** Empty if the check does not say when it was first violated. */
    static OptionalLong firstNanos(ReplicationFindings.Check check) {
        Matcher first = FIRST.matcher(check.measured());
        return first.find()
                ? OptionalLong.of(Math.round(Double.parseDouble(first.group(1)) * 1e9))
                : OptionalLong.empty();
    }

    /** What the check has measured, without that time. */
    static String what(ReplicationFindings.Check check) {
        Matcher first = FIRST.matcher(check.measured());
        return first.find() ? first.group(2) : check.measured();
    }
}
