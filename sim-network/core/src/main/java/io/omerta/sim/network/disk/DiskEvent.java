package io.omerta.sim.network.disk;

import org.apiguardian.api.API;

/**
 * Something that happened on a node's disk.
 *
 * @param key of the write, with the index for a record of a log, as in {@code wal[7]}; empty for a flush
 */
@API(status = API.Status.STABLE)
public record DiskEvent(Kind kind, String key) {
    /** The life of a write: {@link #WRITE}, then {@link #FLUSHED} or, at a crash, one of the last three. */
    public enum Kind {
        WRITE,
        /** The node has asked for a flush. */
        FLUSH,
        /** The flush is done, and the node is about to be told. */
        FLUSHED,
        KEPT,
        LOST,
        TORN
    }

    /** Sees the events of all disks. It must not write to them. */
    @FunctionalInterface
    public interface Observer {
        void onDisk(int node, DiskEvent event);
    }
}
