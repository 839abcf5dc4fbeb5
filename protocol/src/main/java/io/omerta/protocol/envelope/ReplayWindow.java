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

    private static final int MESSAGE_BITS = 21;

    /** While its sequence numbers are below this, an entry has a bit for each; that bit itself says that they are not. */
    private static final int LOW = Integer.SIZE - 1;

    private static final long[] NO_WORDS = {};
    private static final PeerId[] NOBODY = {};

    /** Each once. */
    private PeerId[] senders = NOBODY;

    private int senderCount;

    /**
     * In the upper half the place of the sender and the type; in the lower the bits of {@link #LOW} numbers, or the complement of a
     * place in {@link #wide}. Searched from the newest on: a machine mostly hears what it heard last.
     */
    private long[] entries = NO_WORDS;

    private int count;

    /** At least the {@link #bitOf bits} of all entries: most messages are the first of their sender and type, and need no search. */
    private long present;

    /** Pairs of the highest number, and bit i for whether {@code highest - i} was seen. */
    private long[] wide = NO_WORDS;

    private int wideWords;

    /** How many pairs of sender and type it holds. */
    public int size() {
        return count;
    }

    /** Forgets the message that was noted last, if it has made the window larger than a size. */
    public void shrinkTo(int size) {
        if (count > size) {
            long entry = entries[--count];
            wideWords -= (int) entry < 0 ? 2 : 0;
            int from = senderOf(entry);
            boolean isOnlyOne = true;
            for (int i = 0; i < count; i++) {
                isOnlyOne &= senderOf(entries[i]) != from;
            }
            senderCount -= isOnlyOne ? 1 : 0;
        }
    }

    private static int senderOf(long entry) {
        return (int) (entry >>> (Integer.SIZE + MESSAGE_BITS));
    }

    /** Why a message cannot be added, or null if it can. */
    @Nullable
    Refusal refusal(PeerId sender, int message, long sequence) {
        return refusal(find(placeOf(sender), message), sequence);
    }

    /** Notes a message, unless there is a {@link #refusal}. */
    @Nullable
    Refusal add(PeerId sender, int message, long sequence) {
        int from = placeOf(sender);
        int entry = find(from, message);
        Refusal refusal = refusal(entry, sequence);
        if (refusal == null) {
            note(entry < 0 ? begin(from, sender, message) : entry, sequence);
        }
        return refusal;
    }

    private @Nullable Refusal refusal(int entry, long sequence) {
        if (entry < 0) {
            return count == ENTRIES_MAX ? Refusal.TOO_MANY_SENDERS : null;
        }
        int low = (int) entries[entry];
        if (low >= 0) {
            return sequence < LOW && (low >>> sequence & 1) != 0 ? Refusal.REPLAYED : null;
        }
        long age = wide[~low] - sequence;
        return age >= 0 && (age >= Long.SIZE || (wide[~low + 1] >>> age & 1) != 0) ? Refusal.REPLAYED : null;
    }

    private void note(int entry, long sequence) {
        int low = (int) entries[entry];
        if (low >= 0 && sequence < LOW) {
            entries[entry] |= 1L << sequence;
            return;
        }
        int at = low < 0 ? ~low : widen(entry, low);
        long ahead = sequence - wide[at];
        if (ahead <= 0) {
            wide[at + 1] |= 1L << -ahead;
        } else {
            wide[at + 1] = ahead >= Long.SIZE ? 1 : wide[at + 1] << ahead | 1;
            wide[at] = sequence;
        }
    }

    /** As if the highest number were {@link #LOW}, which the next one is at least. */
    private int widen(int entry, int low) {
        if (wideWords == wide.length) {
            wide = Arrays.copyOf(wide, Math.max(4, 2 * wideWords));
        }
        int at = wideWords;
        wideWords += 2;
        wide[at] = LOW;
        wide[at + 1] = Integer.toUnsignedLong(Integer.reverse(low));
        entries[entry] = entries[entry] - low | Integer.toUnsignedLong(~at);
        return at;
    }

    private int begin(int from, PeerId sender, int message) {
        if (from == senderCount) {
            if (from == senders.length) {
                senders = Arrays.copyOf(senders, Math.max(8, 2 * from));
            }
            senders[senderCount++] = sender;
        }
        if (count == entries.length) {
            entries = Arrays.copyOf(entries, Math.max(16, 2 * count));
        }
        entries[count] = (long) key(from, message) << Integer.SIZE;
        present |= bitOf(from, message);
        return count++;
    }

    /** That which a new one would get, if it is none of them. */
    @SuppressWarnings("ReferenceEquality") // in a simulation it is the same object, and the others need not be read
    private int placeOf(PeerId sender) {
        for (int place = 0; place < senderCount; place++) {
            if (senders[place] == sender) {
                return place;
            }
        }
        int place = 0;
        while (place < senderCount && !senders[place].equals(sender)) {
            place++;
        }
        return place;
    }

    /** The place of an entry, or -1. */
    private int find(int from, int message) {
        if ((present & bitOf(from, message)) == 0) {
            return -1;
        }
        int key = key(from, message);
        int place = count - 1;
        while (place >= 0 && (int) (entries[place] >>> Integer.SIZE) != key) {
            place--;
        }
        return place;
    }

    private static int key(int from, int message) {
        return from << MESSAGE_BITS | message;
    }

    private static long bitOf(int from, int message) {
        return 1L << (from + 7 * message);
    }
}
