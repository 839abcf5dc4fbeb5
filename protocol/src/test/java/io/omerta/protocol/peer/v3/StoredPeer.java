package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;

/**
 * The store and journal of a {@link Resident}, written by the last code that signed a member list for each change, as release 0.5 did.
 *
 * @param view its {@link #view} by that code
 */
record StoredPeer(int index, long millis, String view, Resident.Backup backup) {
    /** The six peers of a story, in the order in which they stopped. Each time the others went on without it. */
    static List<StoredPeer> read(String story) throws IOException {
        List<StoredPeer> peers = new ArrayList<>();
        HexFormat hex = HexFormat.of();
        try (InputStream file = new GZIPInputStream(
                requireNonNull(StoredPeer.class.getResourceAsStream("lists/" + story + ".txt.gz")))) {
            Iterator<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .iterator();
            while (lines.hasNext()) {
                String[] words = lines.next().split(" ", -1);
                switch (words[0]) {
                    case "peer" ->
                        peers.add(new StoredPeer(
                                Integer.parseInt(words[1]),
                                Long.parseLong(words[2]),
                                lines.next().substring("view ".length()),
                                new Resident.Backup(new ByteStore(new ByteStore.Use()), new ArrayList<>())));
                    case "journal" -> peers.getLast().backup.journal().add(hex.parseHex(words[1]));
                    case "table" -> peers.getLast().store().earlierShapes.put(words[1], words[2]);
                    default -> peers.getLast().store().put(words[1], hex.parseHex(words[2]), hex.parseHex(words[3]));
                }
            }
        }
        return peers;
    }

    private ByteStore store() {
        return (ByteStore) backup.store();
    }

    /** Balances, what each payment has firmly paid in the order of their ids, and peers by their numbers. */
    static String view(Town town, Resident owner) {
        Membership members = owner.members();
        Function<List<PeerId>, List<Integer>> numbers = peers -> peers.stream()
                .map(town.ids(0, town.residents.size())::indexOf)
                .sorted()
                .toList();
        return "balances " + town.residents.stream().map(owner::balanceOf).toList()
                + " firm "
                + town.residents.stream()
                        .map(each -> owner.ledger().firm().freeMicros(each.id))
                        .toList()
                + " payments " + firmPayments(owner).values()
                + " witnesses " + numbers.apply(owner.witnesses())
                + " steward " + numbers.apply(members.steward().stream().toList())
                + " listed " + numbers.apply(members.listed())
                + " expelled " + numbers.apply(members.expelled())
                + " without grant " + numbers.apply(members.withoutGrant())
                + " grant " + members.grantMicros()
                + " keys " + members.keyIds();
    }

    static SortedMap<Hash, Long> firmPayments(Resident owner) {
        SortedMap<Hash, Long> micros = new TreeMap<>();
        owner.node().history().forEach(fact -> {
            if (fact instanceof Fact.Payment) {
                micros.put(fact.id(), owner.firmMicros(fact.id()));
            }
        });
        return micros;
    }

    /** Starts it on this code, without neighbours. */
    Resident upgrade(Town town) {
        Resident resident = town.get(index);
        resident.journal = new ArrayList<>(backup.journal());
        resident.begin(backup.store(), store -> LedgerSetup.of(town.reader, store, town.get(0).id, Town.RATE));
        return resident;
    }
}
