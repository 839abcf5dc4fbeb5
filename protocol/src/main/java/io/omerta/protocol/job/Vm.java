package io.omerta.protocol.job;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A VM that a job has. */
final class Vm {
    final String id;
    final Provider provider;

    /** By task, in the order in which they run. */
    final Map<Integer, Attempt> queue = new LinkedHashMap<>();

    /** Tasks for which the answer to {@link JobAction.Withdraw} is due. */
    final Set<Integer> recalled = new TreeSet<>();

    /** Since when it has run its current attempt, or been idle. */
    long sinceMillis;

    boolean isSilent;

    /** It ended while the consumer was down. */
    boolean isGone;

    /** An earlier scheduler has rented it, so its earlier work is unknown. */
    boolean isRestored;

    JobEvent.@Nullable Noticed notice;

    /** Its notice is so near that no task may go on. */
    boolean isClosing;

    /** Since when the job has had it, as far as this scheduler knows. */
    final long rentedMillis;

    /** When it last brought a result or a new checkpoint. */
    long keptUntilMillis;

    boolean isDraining;
    int tasksEnded;
    int failuresInARow;
    long endMillis = Long.MAX_VALUE;
    long microsPerHour;
    boolean isExtending;
    long extensionMicros;
    long extendAtMillis;
    boolean cannotExtend;

    /** When the extension past its present end was first tried. */
    long firstAskedMillis = Long.MAX_VALUE;

    Vm(String id, Provider provider, long nowMillis) {
        this.id = id;
        this.provider = provider;
        this.rentedMillis = nowMillis;
        this.keptUntilMillis = nowMillis;
        this.sinceMillis = nowMillis;
    }

    boolean isLeaving() {
        return notice != null || isClosing;
    }

    /** The time whose work the job has. */
    long keptMillis() {
        return Math.max(0, keptUntilMillis - rentedMillis);
    }

    /** Whether it counts as a completed rental. */
    boolean hasServed() {
        return tasksEnded > 0 && failuresInARow == 0 && !provider.failsSetup && !isSilent;
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    /** Only for a VM that is not idle. */
    Attempt current() {
        return queue.values().iterator().next();
    }
}
