package io.omerta.protocol.peer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.Parcel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The entries of a peer's journal, by the part that wrote them: one byte that says which, and the part's own entry. The ledger is not
 * among them: it has a store.
 *
 * @param earlierSessions of the session host, under the rules of {@link EarlierSessions}
 * @param sessions of the session host; they follow the earlier ones
 * @param members the member list; each entry replaces the one before
 */
record PeerJournal(List<byte[]> earlierSessions, List<byte[]> sessions, List<byte[]> members) {
    /** Who wrote an entry. */
    enum Part {
        EARLIER_SESSIONS(1),
        MEMBERS(7),
        SESSIONS(8);

        private final byte tag;

        Part(int tag) {
            this.tag = (byte) tag;
        }

        private List<byte[]> contents(List<byte[]> entries, byte[] tags) {
            int[] own =
                    IntStream.range(0, tags.length).filter(i -> tags[i] == tag).toArray();
            return LazyEntries.of(own.length, i -> {
                byte[] entry = entries.get(own[i]);
                return Arrays.copyOfRange(entry, 1, entry.length);
            });
        }

        byte[] entry(byte[] content) {
            return entry(new Parcel.Bytes(content)).bytes();
        }

        Parcel entry(Parcel content) {
            return new Parcel.Tagged(tag, content);
        }
    }

    /** Releases up to 0.5 used the tags between 1 and 7. Only this one held anything that still counts. */
    private static final byte IMPORTED_LEDGER = 5;

    /**
     * Copies no entry, because a journal may be larger than the heap.
     *
     * @throws IllegalArgumentException if an entry is of a later release, or of a ledger that has to be imported
     */
    static PeerJournal split(List<byte[]> entries) {
        List<byte[]> all = LazyEntries.copyOf(entries);
        byte[] tags = new byte[all.size()];
        for (int i = 0; i < tags.length; i++) {
            tags[i] = tagOf(all.get(i));
        }
        return new PeerJournal(
                Part.EARLIER_SESSIONS.contents(all, tags),
                Part.SESSIONS.contents(all, tags),
                Part.MEMBERS.contents(all, tags));
    }

    private static byte tagOf(byte[] entry) {
        if (entry.length == 0 || entry[0] < Part.EARLIER_SESSIONS.tag || entry[0] > Part.SESSIONS.tag) {
            throw new IllegalArgumentException("the journal has an entry that is not of this version of the program");
        }
        if (entry[0] == IMPORTED_LEDGER) {
            throw new IllegalArgumentException(
                    "the journal has the ledger of an earlier protocol, which has to be imported first");
        }
        return entry[0];
    }

    /** The entries of all parts, as the journal has them. */
    List<byte[]> joined() {
        List<byte[]> list =
                members.isEmpty() ? List.of() : List.of(Part.MEMBERS.entry(members.get(members.size() - 1)));
        return LazyEntries.concat(
                LazyEntries.concat(list, LazyEntries.map(earlierSessions, Part.EARLIER_SESSIONS::entry)),
                LazyEntries.map(sessions, Part.SESSIONS::entry));
    }
}
