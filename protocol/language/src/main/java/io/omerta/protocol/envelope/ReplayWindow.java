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

    /** A narrow entry has a bit for each sequence number below this; above those stand the place of its sender, and its type. */
    private static final int LOW = 21;

    private static final int NARROW_SENDERS = 16;
    private static final int NARROW_MESSAGES = 64;

    // Words of a wide entry. Bit i of the last says whether highest - i was seen.
    private static final int KEY = 0;
    private static final int HIGHEST = 1;
    private static final int SEEN = 2;
    private static final int WIDE_WORDS = 3;

    private static final int[] NO_ENTRIES = {};

    private static final long[] NO_WORDS = {};
    private static final PeerId[] NOBODY = {};

    /** Each once. */
    private PeerId[] senders = NOBODY;

    private int senderCount;

    /**
     * Each is narrow, or the complement of a place in {@link #wide}. Searched from the newest on: a machine mostly hears what it heard
     * last.
     */
    private int[] entries = NO_ENTRIES;

    private int count;

    /** At least the {@link #bitOf bits} of all entries: most messages are the first of their sender and type, and need no search. */
    private long present;

    private long[] wide = NO_WORDS;

    private int wideWords;

    /** How many pairs of sender and type it holds. */
    public int size() {
        return count;
    }

    /** Forgets the message that was noted last, if it has made the window larger than a size. */
    public void shrinkTo(int size) {
        if (count > size) {
            int entry = entries[--count];
            wideWords -= entry < 0 ? WIDE_WORDS : 0;
            int from = senderOf(entry);
            boolean isOnlyOne = true;
            for (int i = 0; i < count; i++) {
                isOnlyOne &= senderOf(entries[i]) != from;
            }
            senderCount -= isOnlyOne ? 1 : 0;
        }
    }

    private int senderOf(int entry) {
        return (int) keyOf(entry);
    }

    private long keyOf(int entry) {
        return entry < 0 ? wide[~entry + KEY] : key((entry >>> LOW) % NARROW_SENDERS, (entry >>> LOW) / NARROW_SENDERS);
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
        int low = entries[entry];
        if (low >= 0) {
            return sequence < LOW && (low >>> sequence & 1) != 0 ? Refusal.REPLAYED : null;
        }
        long age = wide[~low + HIGHEST] - sequence;
        return age >= 0 && (age >= Long.SIZE || (wide[~low + SEEN] >>> age & 1) != 0) ? Refusal.REPLAYED : null;
    }

    private void note(int entry, long sequence) {
        int low = entries[entry];
        if (low >= 0 && sequence < LOW) {
            entries[entry] |= 1 << sequence;
            return;
        }
        int at = low < 0 ? ~low : widen(entry, keyOf(low), low);
        long ahead = sequence - wide[at + HIGHEST];
        if (ahead <= 0) {
            wide[at + SEEN] |= 1L << -ahead;
        } else {
            wide[at + SEEN] = ahead >= Long.SIZE ? 1 : wide[at + SEEN] << ahead | 1;
            wide[at + HIGHEST] = sequence;
        }
    }

    /** As if the highest number were the last that a narrow entry has a bit for: none is too old by that. */
    private int widen(int entry, long key, int seen) {
        if (wideWords == wide.length) {
            wide = Arrays.copyOf(wide, Math.max(WIDE_WORDS, 2 * wideWords));
        }
        int at = wideWords;
        wideWords += WIDE_WORDS;
        wide[at + KEY] = key;
        wide[at + HIGHEST] = LOW - 1;
        wide[at + SEEN] = Integer.reverse(seen) >>> (Integer.SIZE - LOW);
        entries[entry] = ~at;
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
        if (from < NARROW_SENDERS && message < NARROW_MESSAGES) {
            entries[count] = (message * NARROW_SENDERS + from) << LOW;
        } else {
            widen(count, key(from, message), 0);
        }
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
        long key = key(from, message);
        int place = count - 1;
        while (place >= 0 && keyOf(entries[place]) != key) {
            place--;
        }
        return place;
    }

    private static long key(int from, int message) {
        return (long) message << Integer.SIZE | from;
    }

    private static long bitOf(int from, int message) {
        return 1L << (from + 7 * message);
    }
}
