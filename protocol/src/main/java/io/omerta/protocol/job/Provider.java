package io.omerta.protocol.job;

import java.util.ArrayDeque;
import java.util.Deque;

/** What one job knows of a provider. Only {@link #isOutvoted} survives a crash; the rest is learnt again. */
final class Provider {
    static final long NEVER = Long.MAX_VALUE;
    private static final int NAME_LENGTH = 16;

    final String id;

    /** The price of each rental under way. */
    final Deque<Long> renting = new ArrayDeque<>();

    /** Its latest offer. */
    VmOffer offer;

    boolean hasOffered;
    long absentSinceMillis = NEVER;

    /** Since when it has been absent, full, paused or too dear. */
    long unavailableSinceMillis = NEVER;

    /** It has taken a VM back with a notice, so its owner is likely to offer it again. */
    boolean hasGivenNotice;

    int vms;
    int refusalsInARow;

    /** Rentals that were under way at its last counted refusal. One pause of its owner ends them all, so they count with it. */
    int rentalsAtRefusal;

    int backoffs;
    long backoffUntilMillis;
    int losses;
    boolean failsSetup;
    int successes;
    int failures;
    int failuresInARow;
    boolean isOutvoted;
    long timedMillis;
    int timedTasks;
    boolean isOutrun;

    Provider(String id) {
        this.id = id;
        this.offer =
                new VmOffer(id, id.substring(0, Math.min(id.length(), NAME_LENGTH)), 0, 0, false, ProviderRecord.NONE);
    }

    String name() {
        return offer.name();
    }

    /** The job's VMs there, including those being rented. */
    int load() {
        return vms + renting.size();
    }

    boolean isTried() {
        return successes + failures + losses + backoffs > 0 || failsSetup;
    }

    long meanMillis() {
        return timedMillis / Math.max(1, timedTasks);
    }
}
