package io.omerta.sim.network;

import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.NodeObserver.Note;
import io.omerta.sim.network.disk.DiskEvent;
import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.disk.Unflushed;
import io.omerta.sim.network.disk.Volume;
import io.omerta.sim.network.disk.Write;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Conditions;
import io.omerta.sim.network.fault.NodeFault;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A disk for each node, with values and logs by key. A node reads its writes at once, but only {@link #flush} makes them safe: a crash
 * keeps, loses or tears the others, as {@link Unflushed} describes. Values are shared, so they must be immutable.
 *
 * <pre>{@code
 * disks.write(node, "term", term, 8);
 * disks.flush(node, () -> network.send(node, candidate, vote, 40, term, null));
 * }</pre>
 */
@API(status = API.Status.STABLE)
public final class Disks {
    /** Is read in place of a value or record that a crash has damaged, as a checksum would show. */
    public static final Object TORN = Write.TORN;

    private static final long FLUSH_NANOS_MIN = 2 * VirtualTime.MILLISECOND;
    private static final int FLUSH_NANOS_SPREAD = (int) (8 * VirtualTime.MILLISECOND);
    private static final long BYTE_NANOS = 5;
    private static final int UNFLUSHED_MAX = 1_000_000;
    private static final int FLUSH_STREAM = 0;
    private static final int CRASH_STREAM = 1;

    /** @param writes how many of the node's writes it covers */
    private record Flush(long writes, Runnable then) {}

    private static final class Device {
        final Volume volume = new Volume();
        final Deque<Flush> flushes = new ArrayDeque<>(2);
        long bytesSinceFlush;
        long freeNanos;
    }

    private final EventKernel kernel;
    private final Conditions conditions;
    private final NodeStates states;
    private final NodeStreams streams;
    private final @Nullable Device[] devices;
    private final List<DiskEvent.Observer> observers = new ArrayList<>();
    private long bytes;

    /** Declared at the first flush, because that changes the trace. */
    private int flushTimer = -1;

    Disks(EventKernel kernel, Conditions conditions, NodeStates states, int nodes, RandomStreams streams) {
        this.kernel = kernel;
        this.conditions = conditions;
        this.states = states;
        this.streams = new NodeStreams(streams, nodes, "disk flush", "disk crash");
        this.devices = new Device[nodes];
    }

    /** Replaces a value atomically, as a database or a renamed file does: a crash leaves the old value or the new one. */
    public void write(int node, String key, Object value, int sizeBytes) {
        add(node, new Write(Write.Type.REPLACE, key, 0, value, sizeBytes));
    }

    /** Replaces a value in place: a crash may also leave {@link #TORN}. */
    public void overwrite(int node, String key, Object value, int sizeBytes) {
        add(node, new Write(Write.Type.OVERWRITE, key, 0, value, sizeBytes));
    }

    /** Adds a record to a log. A crash may tear it, and leaves {@link #TORN} for a lost record before one that it keeps. */
    public void append(int node, String key, Object record, int sizeBytes) {
        add(node, new Write(Write.Type.APPEND, key, device(node).volume.cached().length(key), record, sizeBytes));
    }

    /** Keeps the first records of a log. Flush before appending again, or a crash may mix old and new records. */
    public void truncate(int node, String key, int length) {
        add(node, new Write(Write.Type.TRUNCATE, key, length, TORN, 0));
    }

    /** Removes the value and the log of a key. */
    public void delete(int node, String key) {
        add(node, new Write(Write.Type.DELETE, key, 0, TORN, 0));
    }

    private void add(int node, Write write) {
        Device device = running(node);
        Volume volume = device.volume;
        if (volume.unflushed() == UNFLUSHED_MAX) {
            throw new BeyondLimit("node " + node + " has 1,000,000 unflushed writes at "
                    + VirtualTime.format(kernel.now()) + ", the limit; flush from time to time");
        }
        bytes -= volume.bytes();
        volume.write(write);
        bytes += volume.bytes();
        device.bytesSinceFlush += write.bytes();
        states.afterWork(node, volume::issue);
        conditions.triggers().onStep(node, ChosenFault.Step.WRITE, write.key());
        tell(node, new DiskEvent(DiskEvent.Kind.WRITE, write.label()));
    }

    /**
     * Makes the node's writes so far durable. That takes 2 to 10 ms, and their bytes at 200 MB/s, unless a {@link DiskFault} says
     * otherwise. The node goes on meanwhile. Its flushes end in order, and wait like timers while it is busy or paused.
     *
     * @param then runs as a step of the node when the writes are durable; never if it crashes first
     */
    public void flush(int node, Runnable then) {
        Device device = running(node);
        if (flushTimer < 0) {
            flushTimer = states.timerKind("flush", (at, payload, body) -> onFlushed(at), null);
        }
        long doneNanos = begin(node, device);
        device.flushes.add(new Flush(device.volume.written(), then));
        states.scheduleTimer(node, flushTimer, doneNanos, 0, null);
    }

    /**
     * A flush that blocks, as {@code fsync} does. It returns at once, but the node is {@linkplain Network#busy busy} until the writes are
     * durable: what it sends and writes afterwards waits, as do its next events, and a crash before then discards all that.
     */
    public void sync(int node) {
        Device device = running(node);
        states.busy(node, begin(node, device) - kernel.now() - states.busyNanos(node));
        long writes = device.volume.written();
        states.afterWork(node, () -> makeDurable(node, writes));
    }

    /** Gives the device a flush, and returns the true time of its end. */
    private long begin(int node, Device device) {
        long nanos = FLUSH_NANOS_MIN + streams.of(node, FLUSH_STREAM).nextInt(FLUSH_NANOS_SPREAD);
        for (NodeFault fault : conditions.faultsAt(node)) {
            nanos = fault instanceof DiskFault disk && disk.flushNanos() != DiskFault.USUAL_TIME
                    ? disk.flushNanos()
                    : nanos;
        }
        long begin = kernel.now() + states.busyNanos(node);
        long done = Math.max(device.freeNanos, begin + Math.min(nanos, EventKernel.MAX_TIME_NANOS - begin));
        device.freeNanos = Math.min(done + device.bytesSinceFlush * BYTE_NANOS, EventKernel.MAX_TIME_NANOS);
        device.bytesSinceFlush = 0;
        tell(node, new DiskEvent(DiskEvent.Kind.FLUSH, ""));
        return device.freeNanos;
    }

    private void onFlushed(int node) {
        Flush flush = device(node).flushes.remove();
        makeDurable(node, flush.writes());
        flush.then().run();
    }

    private void makeDurable(int node, long writes) {
        Volume volume = device(node).volume;
        bytes -= volume.bytes();
        volume.flush(writes);
        bytes += volume.bytes();
        tell(node, new DiskEvent(DiskEvent.Kind.FLUSHED, ""));
    }

    /** The value of a key with all the node's writes; null if it has none. */
    public @Nullable Object read(int node, String key) {
        return device(node).volume.cached().read(key);
    }

    /** A copy of a log with all the node's writes; empty if there is none. */
    public List<Object> records(int node, String key) {
        return device(node).volume.cached().records(key);
    }

    /** The keys that have a value or a log, sorted. */
    public List<String> keys(int node) {
        return device(node).volume.cached().keys();
    }

    /** For checks: the value of a key without the unflushed writes. */
    public @Nullable Object readDurable(int node, String key) {
        return device(node).volume.durable().read(key);
    }

    /** How many of the node's writes a crash could harm now. */
    public int unflushed(int node) {
        return device(node).volume.unflushed();
    }

    /** The size of all that the disks hold, flushed or not, with keys and the overhead of each value or record. */
    public long sizeBytes() {
        return bytes;
    }

    public void addObserver(DiskEvent.Observer observer) {
        observers.add(observer);
    }

    /** Comes before the model hears of the crash, so that it reads what is left. */
    void onCrash(int node, boolean durableStateLost) {
        Device device = devices[node];
        if (device == null) {
            return;
        }
        Unflushed rule = Unflushed.ANY;
        for (NodeFault fault : conditions.faultsAt(node)) {
            rule = fault instanceof DiskFault disk && disk.unflushed() != Unflushed.ANY ? disk.unflushed() : rule;
        }
        bytes -= device.volume.bytes();
        if (durableStateLost) {
            device.volume.erase(event -> tell(node, event));
        } else {
            device.volume.crash(rule, streams.of(node, CRASH_STREAM), event -> tell(node, event));
        }
        bytes += device.volume.bytes();
        device.flushes.clear();
        device.bytesSinceFlush = 0;
        device.freeNanos = 0;
    }

    private void tell(int node, DiskEvent event) {
        if (states.observer != null) {
            states.observer.onNote(node, new Note(Note.Kind.valueOf(event.kind().name()), event.key()));
        }
        observers.forEach(observer -> observer.onDisk(node, event));
    }

    private Device running(int node) {
        if (!states.isUp(Objects.checkIndex(node, devices.length))) {
            throw new IllegalStateException("node " + node + " is down, so it cannot write or flush");
        }
        return device(node);
    }

    private Device device(int node) {
        Device device = devices[node];
        if (device == null) {
            device = new Device();
            devices[node] = device;
        }
        return device;
    }
}
