package io.omerta.node.mesh;

/** What time it is for the mesh, and when it has something to do next. */
final class Agenda {
    private long now;
    private long wakeAt;

    Agenda(long now) {
        this.now = now;
        this.wakeAt = now;
    }

    long now() {
        return now;
    }

    /** A host has brought the time. */
    void advance(long time) {
        now = time;
    }

    long wakeAt() {
        return wakeAt;
    }

    void wakeNow() {
        wakeAt = now;
    }

    /** Wakes the mesh at a time, if not before. */
    void wakeBy(long time) {
        wakeAt = Math.min(wakeAt, time);
    }

    /** All that was due is done. */
    void sleepUntil(long time) {
        wakeAt = time;
    }
}
