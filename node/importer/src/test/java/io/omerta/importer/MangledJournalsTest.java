package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.v3.store.Codec;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damage that the checksums of a file have missed is named or is harmless. {@code -Domerta.mangles=N} draws more. */
class MangledJournalsTest {
    private static final String NAMED =
            "(entry \\d+ of \\d+|block \\d+ of the chain|the terms)( \\(of [a-z ]+\\))? cannot be read: .+";

    @ParameterizedTest
    @CsvSource({"release-0.5, v2/cat", "member-list, returned", "open-session, provider", "steward, consumer"})
    void aMangledJournalIsImportedOrItsEntryIsNamed(String archive, String path) {
        StoredFolder folder = StoredFolder.of(archive, path);
        NodeIdentity self = folder.identity();
        Chain first = folder.firstChain();
        int refused = 0;
        for (int seed = 0; seed < Integer.getInteger("omerta.mangles", 60); seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            List<byte[]> journal = folder.journal();
            byte[] terms = folder.terms();
            if (random.nextInt(10) == 0) {
                terms = mangled(terms, random);
            } else {
                mangle(journal, random);
            }
            try {
                Importer importer = Importer.read(self, first, terms, journal);
                BaseDocument base = importer.base(importer.result().members(), folder.audits())
                        .document();
                Codec.of(Carried.class).encode(importer.carried(base, false));
            } catch (ImportException named) {
                assertTrue(named.getMessage().matches(NAMED), "seed " + seed + ": " + named.getMessage());
                refused++;
            } catch (RuntimeException other) {
                throw new AssertionError("seed " + seed, other);
            }
        }
        assertTrue(refused > 0);
    }

    private static void mangle(List<byte[]> journal, Random random) {
        // By bytes, or nearly all damage would hit the ticks of the clock.
        int offset =
                random.nextInt(journal.stream().mapToInt(entry -> entry.length).sum());
        int place = 0;
        while (offset >= journal.get(place).length) {
            offset -= journal.get(place++).length;
        }
        switch (random.nextInt(8)) {
            case 0 -> journal.remove(place);
            case 1 -> journal.add(random.nextInt(journal.size()), journal.get(place));
            case 2 -> Collections.swap(journal, place, random.nextInt(journal.size()));
            default -> journal.set(place, mangled(journal.get(place), random));
        }
    }

    private static byte[] mangled(byte[] entry, Random random) {
        int at = random.nextInt(entry.length);
        if (random.nextInt(6) == 0) {
            return Arrays.copyOf(entry, at);
        }
        byte[] changed = entry.clone();
        changed[at] ^= (byte) (1 << random.nextInt(8));
        return changed;
    }
}
