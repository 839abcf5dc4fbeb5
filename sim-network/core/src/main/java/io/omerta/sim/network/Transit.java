package io.omerta.sim.network;

import org.jspecify.annotations.Nullable;

/** A datagram or packet on its way through the {@link LinkScheduler}. */
abstract class Transit {
    final int from;
    final int to;
    final int sizeBytes;

    /** Its turn on the uplink; a duplicate shares that of its original. */
    @Nullable
    Hop uplink;

    /** Its turn on the link after the uplink, once it has departed. */
    @Nullable
    Hop onward;

    @Nullable
    Transit duplicate;

    /** Whether it is neither delivered nor dropped. */
    boolean live;

    /** Whether its drop is about to be reported. */
    boolean doomed;

    // Neighbours in the list of what is on its way to the same node.
    @Nullable
    Transit newer;

    @Nullable
    Transit older;

    Transit(int from, int to, int sizeBytes) {
        this.from = from;
        this.to = to;
        this.sizeBytes = sizeBytes;
    }

    /** Its turn on the downlink, once it has departed. */
    final @Nullable Hop downlink() {
        Hop hop = onward;
        while (hop != null && hop.next != null) {
            hop = hop.next;
        }
        return hop;
    }

    /** Whether an event or a drop awaits it. One that is stuck must not count as in flight. */
    final boolean isMoving() {
        for (Hop hop = onward == null ? uplink : onward; hop != null; hop = hop.next) {
            if (hop.event != 0) {
                return true;
            }
        }
        return doomed;
    }

    /** Its first bit leaves the sender: it has to be {@linkplain LinkScheduler#launch launched} or {@linkplain LinkScheduler#drop dropped}. */
    abstract void depart();

    /** Schedules the event that takes the hop to {@link LinkScheduler#enter}, and returns its handle. */
    abstract long scheduleDownlink(long atNanos, Hop hop);

    /** Schedules the event that takes it to {@link LinkScheduler#complete}, and returns its handle. */
    abstract long scheduleArrival(long atNanos);

    /** What the receiver gets. */
    abstract @Nullable Object open();

    abstract void onDropped(DropReason reason);

    /** Lets a hop take longer to reach, so that it overtakes nothing. Called once, when its times are first known. */
    void keepOrder(Hop hop) {}
}
