package io.omerta.protocol.v3.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact.StewardAct;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the ledgers with those of the reference model. {@code -Domerta.v3.vectors=FILE} reads more lines, gzipped. */
class VectorsTest {
    private static final List<Vector> VECTORS = Stream.concat(
                    read("vectors.jsonl.gz", System.getProperty("omerta.v3.vectors"), 300).stream(),
                    read("vectors-with-base.jsonl.gz", null, 150).stream())
            .toList();

    private static List<Vector> read(String resource, String file, int least) {
        List<Vector> vectors = new ArrayList<>();
        Json.forEachLine(resource, file, line -> vectors.add(Vector.of(line)));
        assertTrue(vectors.size() >= least, "only " + vectors.size() + " vectors");
        return vectors;
    }

    @Test
    void everyOrderOfStatementsGivesTheModelsLedgers() {
        for (Vector vector : VECTORS) {
            Random random = new Random(vector.seed());
            List<Fact> facts = new ArrayList<>(vector.facts());
            for (int order = 0; order < 3; order++) {
                History history = open(new HeapStore(), vector, vector.members());
                for (Fact fact : facts) {
                    history.add(fact);
                    // Reading clears, so both clearing after each statement and clearing once are covered.
                    if (order % 2 == 0) {
                        history.ledger().accounts();
                        history.firm().accounts();
                    }
                }
                assertLedgers(vector, history);
                Collections.shuffle(facts, random);
            }
        }
    }

    @Test
    void earlierMemberListsDuplicatesAndRestartsLeaveNoTrace() {
        for (Vector vector : VECTORS) {
            Random random = new Random(vector.seed());
            List<Fact> facts = new ArrayList<>(vector.facts());
            facts.addAll(vector.facts().subList(0, facts.size() / 3));
            for (int order = 0; order < 2; order++) {
                Collections.shuffle(facts, random);
                HeapStore store = new HeapStore();
                History history = open(store, vector, drawList(vector, random));
                int lastListAt = order == 0 ? facts.size() - 1 : random.nextInt(facts.size());
                for (int i = 0; i < facts.size(); i++) {
                    history.add(facts.get(i));
                    if (i == lastListAt || (i < lastListAt && random.nextInt(6) == 0)) {
                        history.assume(i == lastListAt ? vector.members() : drawList(vector, random));
                    }
                    if (random.nextInt(10) == 0) {
                        store = store.copy();
                        history = open(store, vector, drawList(vector, random));
                    }
                    if (random.nextInt(60) == 0) {
                        Audit.recompute(history, new HeapStore());
                    }
                }
                assertLedgers(vector, history);
            }
        }
    }

    private static Members drawList(Vector vector, Random random) {
        List<Hash> pinned = new ArrayList<>(vector.facts().stream()
                .filter(fact -> fact instanceof StewardAct && random.nextInt(4) == 0)
                .map(Fact::id)
                .toList());
        Collections.shuffle(pinned, random);
        return new Members(
                Vector.peer(List.of("s", "t", "u").get(random.nextInt(3))),
                Stream.of("a", "b", "c", "d", "e")
                        .filter(name -> random.nextBoolean())
                        .map(Vector::peer)
                        .toList(),
                random.nextInt(600),
                pinned);
    }

    private static History open(Store store, Vector vector, Members members) {
        return new History(store, vector.terms(), members, History.Observer.NONE);
    }

    private static void assertLedgers(Vector vector, History history) {
        assertEquals(
                vector.ledger(), Vector.Expected.of(history.ledger(), vector.terms()), "ledger, seed " + vector.seed());
        assertEquals(
                vector.firm(),
                Vector.Expected.of(history.firm(), vector.terms()),
                "firm ledger, seed " + vector.seed());
    }
}
