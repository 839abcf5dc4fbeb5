package io.omerta.protocol.peer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The entries of a peer's journal, by the part that wrote them: one byte that says which, and the part's own entry.
 *
 * @param sessions of the session host
 * @param gossip of the gossip
 * @param heads see {@link SeenHead}
 * @param beacons see {@link KeptBeacons}
 * @param money see {@link PeerLedger}; none in the journal of a peer without money of version 2
 * @param versions who may read the journal, see {@link #missing}
 * @param members the member list; each entry replaces the one before
 */
record PeerJournal(
        List<byte[]> sessions,
        List<byte[]> gossip,
        List<byte[]> heads,
        List<byte[]> beacons,
        List<byte[]> money,
        List<byte[]> versions,
        List<byte[]> members) {
    /** Who wrote an entry. */
    enum Part {
        SESSIONS(1),
        GOSSIP(2),
        HEADS(3),
        BEACONS(4),
        MONEY(5),
        VERSION(6),
        MEMBERS(7);

        private static final Part[] ALL = values();

        private final byte tag;

        Part(int tag) {
            this.tag = (byte) tag;
        }

        private static Part of(byte[] entry) {
            for (Part part : ALL) {
                if (part.wrote(entry)) {
                    return part;
                }
            }
            throw new IllegalArgumentException("the journal has an entry that is not of this version of the program");
        }

        private List<byte[]> contents(List<byte[]> entries, byte[] tags) {
            int[] own =
                    IntStream.range(0, tags.length).filter(i -> tags[i] == tag).toArray();
            return LazyEntries.of(own.length, i -> {
                byte[] entry = entries.get(own[i]);
                return Arrays.copyOfRange(entry, 1, entry.length);
            });
        }

        boolean wrote(byte[] entry) {
            return entry.length > 0 && entry[0] == tag;
        }

        byte[] entry(byte[] content) {
            return entry(new Parcel.Bytes(content)).bytes();
        }

        Parcel entry(Parcel content) {
            return new Parcel.Tagged(tag, content);
        }
    }

    /**
     * 2 has protocol v2. 3 has routine audits, and 4 gaps in the chain, which older releases would replay to other blocks. 4 also has
     * restores, disputes and losses in the ledger, which they would skip or misread.
     */
    private static final byte VERSION = 4;

    /**
     * What the journal of a peer lacks that is to act with money of version 2. First comes an entry that keeps programs from it
     * which would misread the rest: those that know no such money know no such entry either.
     *
     * @param believedMicros whom the peer believes if it has had no such money yet
     */
    static List<byte[]> missing(List<byte[]> journal, SortedMap<PeerId, Long> believedMicros, long nowMillis) {
        PeerJournal parts = split(journal);
        List<byte[]> missing = new ArrayList<>();
        if (parts.versions.stream().noneMatch(version -> version[0] == VERSION)) {
            missing.add(versionEntry());
        }
        if (parts.money.isEmpty()) {
            believedMicros.forEach((peer, micros) -> missing.add(ProtocolV2.trustEntry(peer, micros, nowMillis)));
        }
        return missing;
    }

    /**
     * Copies no entry, because a journal may be larger than the heap.
     *
     * @throws IllegalArgumentException if an entry is of no part, or of a later version
     */
    static PeerJournal split(List<byte[]> entries) {
        List<byte[]> all = LazyEntries.copyOf(entries);
        byte[] tags = new byte[all.size()];
        for (int i = 0; i < tags.length; i++) {
            tags[i] = Part.of(all.get(i)).tag;
        }
        PeerJournal journal = new PeerJournal(
                Part.SESSIONS.contents(all, tags),
                Part.GOSSIP.contents(all, tags),
                Part.HEADS.contents(all, tags),
                Part.BEACONS.contents(all, tags),
                Part.MONEY.contents(all, tags),
                Part.VERSION.contents(all, tags),
                Part.MEMBERS.contents(all, tags));
        if (journal.versions.stream().anyMatch(version -> version.length != 1 || version[0] > VERSION)) {
            throw new IllegalArgumentException("the journal was written by a later version of the program");
        }
        return journal;
    }

    /** The versions of a journal whose ledger this program has rewritten. */
    List<byte[]> raisedVersions() {
        return versions.isEmpty() ? versions : List.of(new byte[] {VERSION});
    }

    static byte[] versionEntry() {
        return Part.VERSION.entry(new byte[] {VERSION});
    }

    /** The entries of all parts, as the journal has them. The parts need not keep their order among each other. */
    List<byte[]> joined() {
        List<byte[]> entries = new ArrayList<>();
        versions.forEach(entry -> entries.add(Part.VERSION.entry(entry)));
        if (!members.isEmpty()) {
            entries.add(Part.MEMBERS.entry(members.get(members.size() - 1)));
        }
        heads.forEach(entry -> entries.add(Part.HEADS.entry(entry)));
        beacons.forEach(entry -> entries.add(Part.BEACONS.entry(entry)));
        List<byte[]> upToMoney = LazyEntries.concat(entries, LazyEntries.map(money, Part.MONEY::entry));
        entries.clear();
        gossip.forEach(entry -> entries.add(Part.GOSSIP.entry(entry)));
        return LazyEntries.concat(
                LazyEntries.concat(upToMoney, entries), LazyEntries.map(sessions, Part.SESSIONS::entry));
    }
}
