package io.omerta.protocol.job;

import java.util.Comparator;

/**
 * A provider whose VMs suit a job.
 *
 * @param name of the provider in messages
 * @param free VMs that it would rent out now; may be 0
 * @param micros the most that one of them costs without an extension
 */
public record VmOffer(
        String provider, String name, long free, long micros, boolean isAccelerated, ProviderRecord record) {
    /** The best first: providers on probation go last, and before them those that failed recently. */
    public static Comparator<VmOffer> best(long nowMillis) {
        return Comparator.<VmOffer, Boolean>comparing(offer -> offer.record.isOnProbation())
                .thenComparingLong(offer -> offer.record.isSuspect(nowMillis) ? offer.record.failedAtMillis() : 0)
                .thenComparingLong(VmOffer::micros)
                .thenComparing(offer -> offer.record.failedAtMillis() > 0)
                .thenComparing(offer -> !offer.isAccelerated)
                .thenComparingLong(offer -> offer.record.timePercent() == 0 ? 100 : offer.record.timePercent());
    }
}
