package io.omerta.importer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.members.KeptList;
import io.omerta.protocol.members.Membership;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The entries of an old journal, by the part of the peer that wrote them. None is copied, since a journal may exceed the heap. */
record JournalParts(Part sessions, Part ledger, Part members) {
    // An entry's first byte. Those in between are of chain gossip and beacons, which are dropped.
    private static final byte SESSIONS = 1;
    private static final byte LEDGER = 5;
    private static final byte VERSION = 6;
    private static final byte MEMBERS = 7;

    /** The last one that protocol v2 wrote. */
    private static final byte LAST_VERSION = 4;

    /** The entries of one part, without their first byte. It remembers which was read last, to blame it for a failure. */
    static final class Part {
        private final String name;
        private final List<byte[]> journal;
        private final int[] places;
        private int place;

        private Part(String name, List<byte[]> journal, byte[] tags, byte tag) {
            this.name = name;
            this.journal = journal;
            this.places =
                    IntStream.range(0, tags.length).filter(i -> tags[i] == tag).toArray();
        }

        void forEach(Consumer<byte[]> reader) {
            var unused = read(entries -> {
                entries.forEach(reader);
                return entries;
            });
        }

        <T> T read(Function<List<byte[]>, T> reader) {
            try {
                return reader.apply(LazyEntries.of(places.length, this::content));
            } catch (RuntimeException e) {
                throw new ImportException(describe(place, journal) + " (of " + name + ") cannot be read", e);
            }
        }

        private byte[] content(int index) {
            place = places[index];
            byte[] entry = journal.get(place);
            return Arrays.copyOfRange(entry, 1, entry.length);
        }
    }

    static JournalParts of(List<byte[]> journal) {
        byte[] tags = new byte[journal.size()];
        for (int i = 0; i < tags.length; i++) {
            byte[] entry = journal.get(i);
            tags[i] = entry.length == 0 ? 0 : entry[0];
            if (tags[i] < SESSIONS
                    || tags[i] > MEMBERS
                    || (tags[i] == VERSION && (entry.length != 2 || entry[1] > LAST_VERSION))) {
                throw new ImportException(
                        describe(i, journal) + " cannot be read",
                        new IllegalArgumentException("no release up to 0.5 wrote such an entry"));
            }
        }
        return new JournalParts(
                new Part("a session", journal, tags, SESSIONS),
                new Part("the ledger", journal, tags, LEDGER),
                new Part("the member list", journal, tags, MEMBERS));
    }

    private static String describe(int place, List<byte[]> journal) {
        return "entry " + (place + 1) + " of " + journal.size();
    }

    Membership membership() {
        return members.read(entries -> KeptList.read(entries).membership());
    }

    /** A journal with the last member list, and with other sessions. */
    List<byte[]> with(List<byte[]> otherSessions) {
        List<byte[]> entries = new ArrayList<>();
        entries.add(new byte[] {VERSION, LAST_VERSION});
        if (members.places.length > 0) {
            entries.add(members.journal.get(members.places[members.places.length - 1]));
        }
        otherSessions.forEach(entry -> entries.add(
                ByteBuffer.allocate(1 + entry.length).put(SESSIONS).put(entry).array()));
        return List.copyOf(entries);
    }
}
