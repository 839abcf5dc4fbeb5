package io.omerta.protocol.peer;

import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/**
 * The entries of a peer's journal, by the part that wrote them: one byte that says which, and the part's own entry.
 *
 * @param sessions of the session host
 * @param gossip of the gossip
 * @param heads see {@link SeenHead}
 * @param beacons see {@link KeptBeacons}
 * @param money see {@link MoneyNode}; none in the journal of a peer without money of version 2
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

        private final byte tag;

        Part(int tag) {
            this.tag = (byte) tag;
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
            believedMicros.forEach(
                    (peer, micros) -> missing.add(Part.MONEY.entry(MoneyNode.believed(peer, micros, nowMillis))));
        }
        return missing;
    }

    /** @throws IllegalArgumentException if an entry is of no part, or of a later version */
    static PeerJournal split(List<byte[]> entries) {
        PeerJournal journal = new PeerJournal(
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                LazyEntries.map(
                        LazyEntries.filter(entries, Part.MONEY::wrote),
                        entry -> Arrays.copyOfRange(entry, 1, entry.length)),
                new ArrayList<>(),
                new ArrayList<>());
        for (byte[] entry : entries) {
            if (Part.MONEY.wrote(entry)) {
                continue; // they may be larger than the heap
            }
            byte[] content = new byte[Math.max(0, entry.length - 1)];
            System.arraycopy(entry, Math.min(1, entry.length), content, 0, content.length);
            journal.of(entry.length == 0 ? 0 : entry[0]).add(content);
        }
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

    private List<byte[]> of(int tag) {
        return switch (tag) {
            case 1 -> sessions;
            case 2 -> gossip;
            case 3 -> heads;
            case 4 -> beacons;

            case 6 -> versions;
            case 7 -> members;
            default -> throw new IllegalArgumentException(
                    "the journal has an entry that is not of this version of the program");
        };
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
        sessions.forEach(entry -> entries.add(Part.SESSIONS.entry(entry)));
        return LazyEntries.concat(upToMoney, entries);
    }
}
