package io.omerta.protocol.envelope;

import io.omerta.protocol.wire.PeerId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Which messages a machine has admitted. For each sender and type it holds the highest sequence number and which of the 63 below
 * it were seen (as in RFC 4303, 3.4.3); what is lower still counts as seen. It holds at most {@link #ENTRIES_MAX} pairs of sender
 * and type, so that strangers cannot make it grow without end.
 */
public final class ReplayWindow {
    /** Pairs of sender and type that one window remembers. */
    public static final int ENTRIES_MAX = 1024;

    private static final Entry[] NONE = {};

    private static final class Entry {
        final PeerId sender;
        final @Nullable Entry next;
        long highest;

        /** Bit i: whether {@code highest - i} was seen. */
        long seen = 1;

        Entry(PeerId sender, long sequence, @Nullable Entry next) {
            this.sender = sender;
            this.highest = sequence;
            this.next = next;
        }
    }

    /** By the number of the type. */
    private @Nullable Entry[] entries = NONE;

    private int count;

    /** Why a message cannot be added, or null if it can. */
    @Nullable
    Refusal refusal(PeerId sender, int message, long sequence) {
        Entry entry = find(sender, message);
        if (entry == null) {
            return count == ENTRIES_MAX ? Refusal.TOO_MANY_SENDERS : null;
        }
        long age = entry.highest - sequence;
        return age >= 0 && (age >= Long.SIZE || (entry.seen >>> age & 1) != 0) ? Refusal.REPLAYED : null;
    }

    /** Notes a message against which there is no {@link #refusal}. */
    void add(PeerId sender, int message, long sequence) {
        Entry entry = find(sender, message);
        if (entry == null) {
            if (message >= entries.length) {
                entries = Arrays.copyOf(entries, message + 16);
            }
            entries[message] = new Entry(sender, sequence, entries[message]);
            count++;
            return;
        }
        long ahead = sequence - entry.highest;
        if (ahead <= 0) {
            entry.seen |= 1L << -ahead;
        } else {
            entry.seen = ahead >= Long.SIZE ? 1 : entry.seen << ahead | 1;
            entry.highest = sequence;
        }
    }

    private @Nullable Entry find(PeerId sender, int message) {
        Entry entry = message < entries.length ? entries[message] : null;
        while (entry != null && !entry.sender.equals(sender)) {
            entry = entry.next;
        }
        return entry;
    }
}
