package io.omerta.protocol.v3.store;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.Belief;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Addition;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.Fact.Testimony;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The resources were written by release 0.5, and by version 3 of the history. */
class EarlierShapesTest {
    private record Codecs(Codec<?> keys, Codec<?> rows) {}

    private static String resource(String name) throws IOException {
        try (InputStream in = requireNonNull(EarlierShapesTest.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    private static Map<String, Codecs> tablesOfANode() {
        Map<String, Codecs> tables = new TreeMap<>();
        HeapStore heap = new HeapStore();
        Store store = new Store() {
            @Override
            public <K, V> Table<K, V> history(String name, Codec<K> keys, Codec<V> rows) {
                tables.put(name, new Codecs(keys, rows));
                return heap.history(name, keys, rows);
            }

            @Override
            public <K, V> Map<K, V> summary(String name, Codec<K> keys, Codec<V> rows) {
                tables.put(name, new Codecs(keys, rows));
                return heap.summary(name, keys, rows);
            }
        };
        Club club = new Club(1, LedgerTerms.STANDARD);
        Identity own = club.identity();
        TrustLimits limits = Member.limits(new Belief(club.reader.network().locks(), 0));
        var unused = new LedgerNode(
                new LedgerNode.Setup(club.reader, own.signer, store, own.id, limits, (to, message) -> {}));
        return tables;
    }

    @Test
    void eachTableKnowsTheShapeInWhichItWasWritten() throws IOException {
        Map<String, Codecs> tables = tablesOfANode();
        List<String> gone = new ArrayList<>();
        for (String line : resource("shapes-0.5.tsv").lines().toList()) {
            String[] stored = line.split("\t", 3);
            Codecs today = tables.get(stored[0]);
            if (today == null) {
                gone.add(stored[0]);
            } else {
                assertEquals(stored[1], today.keys().shape(), stored[0]);
                assertEquals(
                        stored[2],
                        (today.rows().earlier().isEmpty()
                                        ? today.rows()
                                        : today.rows().earlier().getFirst())
                                .shape(),
                        stored[0]);
            }
        }
        assertEquals(List.of("steward.splits"), gone);
    }

    @Test
    void rowsFromBeforeBatchesKeepTheirKinds() throws IOException {
        Hash id = Hash.ofWords(1, 2, 3, 4);
        PeerId peer = PeerId.of(new byte[PeerId.BYTES]);
        List<String> written = resource("facts-version-3.txt").lines().toList();

        assertEquals(written.getFirst(), Codec.of(Fact.class).earlier().get(1).shape());
        assertEquals(
                List.of(
                        new Fact.Follow(id, peer, id, 7),
                        new Fact.Opening(id, peer, id, List.of(id), Fact.Needs.NONE),
                        new Payment(id, peer, null, peer, 7, id)),
                Codec.listOf(Fact.class).earlier().get(1).decode(HexFormat.of().parseHex(written.getLast())));
    }

    @Test
    void earlierRowsAreReadAsStatementsOfTheFirstTerm() throws IOException {
        Hash id = Hash.ofWords(1, 2, 3, 4);
        PeerId peer = PeerId.of(new byte[PeerId.BYTES]);

        assertEquals(
                List.of(
                        new Payment(id, peer, null, peer, 7, null),
                        new Admission(id, peer, null, peer, 8, false, false, List.of()),
                        new Addition(id, peer, null, peer, 9, false),
                        new Testimony(id, peer, List.of(), null),
                        new Seal(id, peer, null, List.of())),
                Codec.listOf(Fact.class)
                        .earlier()
                        .getFirst()
                        .decode(HexFormat.of().parseHex(resource("facts-0.5.hex"))));
    }
}
