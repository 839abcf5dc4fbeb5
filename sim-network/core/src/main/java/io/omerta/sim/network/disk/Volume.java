package io.omerta.sim.network.disk;

import io.omerta.sim.random.RandomStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** One node's disk, without time: what is durable, what the node reads, and the writes in between. */
@API(status = API.Status.INTERNAL)
public final class Volume {
    private Contents durable = new Contents();
    private Contents cached = new Contents();
    private final Deque<Write> unflushed = new ArrayDeque<>();
    private long unflushedBytes;

    /** How many writes there were before the first unflushed one. */
    private long flushed;

    /** How many of all writes the node's processor has got to. */
    private long issued;

    /** What the node reads. */
    public Contents cached() {
        return cached;
    }

    public Contents durable() {
        return durable;
    }

    /** The node reads it from now on, but no crash keeps it before {@link #issue}. */
    public void write(Write write) {
        cached.apply(write);
        unflushed.add(write);
        unflushedBytes += write.heapBytes();
    }

    public void issue() {
        issued++;
    }

    /** How many writes there have been. */
    public long written() {
        return flushed + unflushed.size();
    }

    public int unflushed() {
        return unflushed.size();
    }

    /** About what its contents and unflushed writes take. */
    public long bytes() {
        return durable.heapBytes() + unflushedBytes;
    }

    /** Makes the first {@code count} of all writes durable. */
    public void flush(long count) {
        for (; flushed < count; flushed++) {
            Write write = unflushed.remove();
            unflushedBytes -= write.heapBytes();
            durable.apply(write);
        }
    }

    /** Decides the fate of each unflushed write. */
    public void crash(Unflushed rule, RandomStream stream, Consumer<DiskEvent> events) {
        if (unflushed.isEmpty()) {
            return;
        }
        List<Write> writes = List.copyOf(unflushed);
        DiskEvent.Kind[] fates = rule.fates(writes.subList(0, (int) Math.max(0, issued - flushed)), stream);
        for (int i = 0; i < writes.size(); i++) {
            DiskEvent.Kind fate = i < fates.length ? fates[i] : DiskEvent.Kind.LOST;
            Write write = writes.get(i);
            if (fate != DiskEvent.Kind.LOST) {
                durable.apply(fate == DiskEvent.Kind.TORN ? write.torn() : write);
            }
            events.accept(new DiskEvent(fate, write.label()));
        }
        forgetUnflushed();
    }

    /** The disk is replaced by an empty one. */
    public void erase(Consumer<DiskEvent> events) {
        if (!unflushed.isEmpty() || !durable.keys().isEmpty()) {
            events.accept(new DiskEvent(DiskEvent.Kind.LOST, "the whole disk"));
        }
        durable = new Contents();
        forgetUnflushed();
    }

    private void forgetUnflushed() {
        cached = durable.copy();
        unflushed.clear();
        unflushedBytes = 0;
        flushed = 0;
        issued = 0;
    }
}
