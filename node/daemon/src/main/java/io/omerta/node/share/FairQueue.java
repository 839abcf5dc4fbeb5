package io.omerta.node.share;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue in the order of arrival. When it is full, the sender that takes most of it loses what it has sent last: so there
 * is always room for one that keeps within an equal part. Not for use by several threads.
 *
 * @param <S> a sender
 * @param <T> what waits
 */
public final class FairQueue<S, T> {
    private final class Entry {
        final Part part;
        final T content;
        final int bytes;

        Entry(Part part, T content, int bytes) {
            this.part = part;
            this.content = content;
            this.bytes = bytes;
        }
    }

    /** What waits of one sender, or of the owner. */
    private final class Part {
        final @Nullable S sender;
        final ArrayDeque<Entry> entries = new ArrayDeque<>();
        long bytes;

        Part(@Nullable S sender) {
            this.sender = sender;
        }

        /** How much of the queue it would take with more, from 0 to 1. */
        double share(int moreEntries, int moreBytes) {
            return Math.max(
                    (entries.size() + moreEntries) / (double) countMax, (bytes + moreBytes) / (double) bytesMax);
        }
    }

    private final int countMax;
    private final long bytesMax;
    private final Set<Entry> entries = new LinkedHashSet<>();
    private final Map<S, Part> parts = new HashMap<>();
    private final Part own = new Part(null);
    private long bytes;

    /** The bounds hold for all senders together, and once more for the owner. */
    public FairQueue(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    /**
     * What became of an offer.
     *
     * @param displaced how many entries of others were dropped for it
     */
    public record Offered(boolean isTaken, int displaced) {}

    /** Adds something of a sender, unless the queue is full and that sender has its part. */
    public Offered offer(S sender, T content, int length) {
        Part known = parts.get(sender);
        Part part = known == null ? new Part(sender) : known;
        int displaced = 0;
        while (entries.size() - own.entries.size() >= countMax || bytes - own.bytes + length > bytesMax) {
            if (part.share(1, length) * (parts.size() + (known == null ? 1 : 0)) > 1) {
                return new Offered(false, displaced);
            }
            Part largest = Collections.max(parts.values(), Comparator.comparingDouble(each -> each.share(0, 0)));
            forget(largest.entries.removeLast());
            displaced++;
        }
        parts.put(sender, part);
        add(part, content, length);
        return new Offered(true, displaced);
    }

    /** Adds something of the queue's owner, which nobody can displace; whether there was room. */
    public boolean offerOwn(T content, int length) {
        boolean hasRoom = own.share(1, length) <= 1;
        if (hasRoom) {
            add(own, content, length);
        }
        return hasRoom;
    }

    private void add(Part part, T content, int length) {
        Entry entry = new Entry(part, content, length);
        entries.add(entry);
        part.entries.addLast(entry);
        part.bytes += length;
        bytes += length;
    }

    private void forget(Entry entry) {
        entries.remove(entry);
        entry.part.bytes -= entry.bytes;
        bytes -= entry.bytes;
        if (entry.part.entries.isEmpty()) {
            parts.remove(entry.part.sender);
        }
    }

    /** What has waited longest, or null. */
    public @Nullable T peek() {
        return entries.isEmpty() ? null : entries.iterator().next().content;
    }

    /** Takes out what has waited longest, or gives null. */
    public @Nullable T poll() {
        if (entries.isEmpty()) {
            return null;
        }
        Entry first = entries.iterator().next().part.entries.removeFirst();
        forget(first);
        return first.content;
    }

    public int size() {
        return entries.size();
    }
}
