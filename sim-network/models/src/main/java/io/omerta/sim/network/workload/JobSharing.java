package io.omerta.sim.network.workload;

import java.util.List;
import org.apiguardian.api.API;

/**
 * Who else wants the providers of a simulated batch job, and how they get them.
 *
 * @param turnNanos how long a VM runs before it makes way for a member who waits; 0 for no turns
 * @param noticeNanos how long before its end a provider announces that it takes a VM back
 * @param lentNanos mean time for which an owner leaves the computer to others; 0 for ever
 * @param keptNanos how long the owner then keeps it
 * @param hearsNotices false for a control run in which consumers lose such a VM as in a crash
 * @param recordsNotices false for a control run in which they forget what notices have cost them
 */
@API(status = API.Status.EXPERIMENTAL)
public record JobSharing(
        List<Other> others,
        long turnNanos,
        long noticeNanos,
        long lentNanos,
        long keptNanos,
        boolean hearsNotices,
        boolean recordsNotices) {
    /** The job has the providers to itself. */
    public static final JobSharing NONE = new JobSharing(List.of(), 0, 25_000_000_000L, 0, 0, true, true);

    /** A further job, which is like the first in all else. */
    public record Other(String consumer, long atNanos, int tasks, long workNanos, int machines) {}

    public JobSharing {
        others = List.copyOf(others);
    }
}
