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

    /** The words of an entry: its key, the highest number, and bit i for whether {@code highest - i} was seen. */
    private static final int WORDS = 3;

    private static final int HIGHEST = 1;
    private static final int SEEN = 2;
    private static final long[] NO_WORDS = {};
    private static final PeerId[] NOBODY = {};

    /** Side by side and searched from the newest on: a machine mostly hears what it heard last. */
    private long[] words = NO_WORDS;

    private PeerId[] senders = NOBODY;
    private int count;

    /** Why a message cannot be added, or null if it can. */
    @Nullable
    Refusal refusal(PeerId sender, int message, long sequence) {
        int entry = find(sender, message);
        if (entry < 0) {
            return count == ENTRIES_MAX ? Refusal.TOO_MANY_SENDERS : null;
        }
        long age = words[entry + HIGHEST] - sequence;
        return age >= 0 && (age >= Long.SIZE || (words[entry + SEEN] >>> age & 1) != 0) ? Refusal.REPLAYED : null;
    }

    /** Notes a message against which there is no {@link #refusal}. */
    void add(PeerId sender, int message, long sequence) {
        int entry = find(sender, message);
        if (entry < 0) {
            begin(sender, message, sequence);
            return;
        }
        long ahead = sequence - words[entry + HIGHEST];
        if (ahead <= 0) {
            words[entry + SEEN] |= 1L << -ahead;
        } else {
            words[entry + SEEN] = ahead >= Long.SIZE ? 1 : words[entry + SEEN] << ahead | 1;
            words[entry + HIGHEST] = sequence;
        }
    }

    private void begin(PeerId sender, int message, long sequence) {
        if (count == senders.length) {
            senders = Arrays.copyOf(senders, Math.max(12, 2 * count));
            words = Arrays.copyOf(words, WORDS * senders.length);
        }
        int entry = WORDS * count;
        senders[count++] = sender;
        words[entry] = key(sender, message);
        words[entry + HIGHEST] = sequence;
        words[entry + SEEN] = 1;
    }

    /** The place of the entry's first word, or -1. */
    private int find(PeerId sender, int message) {
        long key = key(sender, message);
        for (int place = count - 1; place >= 0; place--) {
            if (words[WORDS * place] == key && senders[place].equals(sender)) {
                return WORDS * place;
            }
        }
        return -1;
    }

    private static long key(PeerId sender, int message) {
        return sender.word(0) << Integer.SIZE | message;
    }
}
