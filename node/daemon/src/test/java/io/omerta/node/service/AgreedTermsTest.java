package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgreedTermsTest {
    private static final PeerId FOUNDER = PeerId.of(new byte[PeerId.BYTES]);
    private static final NetworkTerms TERMS = NetworkTerms.founded(Map.of(FOUNDER, 9L));

    @TempDir
    private Path temporary;

    private NodeFolder node(NetworkTerms terms) {
        NodeFolder folder = new NodeFolder(temporary.resolve("node"));
        folder.make(new NetworkKey(new byte[NetworkKey.BYTES]), null, List.of(), self -> terms);
        return folder;
    }

    private static GracePeriod take(NodeFolder folder, NetworkTerms theirs, long nowSeconds) {
        AgreedTerms.take(folder, Objects.requireNonNull(theirs.metered()), Instant.ofEpochSecond(nowSeconds));
        return folder.networkTerms().grace();
    }

    @Test
    void aSwitchCanBeCorrectedBeforeItsDateAndOnlyWidenedAfterIt() {
        NodeFolder folder = node(TERMS.withGrace(new GracePeriod(30, 100)));
        assertEquals(new GracePeriod(14, 200), take(folder, TERMS.withGrace(new GracePeriod(14, 200)), 99));
        assertEquals(new GracePeriod(14, 150), take(folder, TERMS.withGrace(new GracePeriod(7, 150)), 200));
        assertThrows(NodeRefusedException.class, () -> take(folder, TERMS, 200));
    }

    @Test
    void aNetworkKeepsItsGraceWhenItGetsMoney() {
        NodeFolder folder = node(NetworkTerms.usual().withGrace(GracePeriod.DEFAULT));
        AgreedTerms.give(folder, new TreeMap<>(Map.of(FOUNDER, 9L)));
        assertEquals(GracePeriod.DEFAULT, folder.networkTerms().grace());
    }

    @Test
    void otherFoundersAreNeitherTakenNorPaid() {
        NodeFolder folder = node(TERMS);
        NetworkTerms other = NetworkTerms.founded(Map.of(FOUNDER, 10L));
        assertThrows(NodeRefusedException.class, () -> take(folder, other.withGrace(GracePeriod.DEFAULT), 0));
        assertTrue(TermsFile.holds(folder.terms(), TERMS));
        assertTrue(TermsDifference.between(TermsSummary.of(TERMS), Optional.of(TermsSummary.of(other)), "lab", 0)
                .orElseThrow()
                .blocksPayments());
    }

    @Test
    void anOlderProgramIsPaidUntilTheGracePeriodStarts() {
        assertEquals(Optional.empty(), TermsDifference.between(TermsSummary.of(TERMS), Optional.empty(), "lab", 0));
        TermsSummary own = TermsSummary.of(TERMS.withGrace(new GracePeriod(14, 100)));
        assertFalse(TermsDifference.between(own, Optional.empty(), "lab", 99)
                .orElseThrow()
                .blocksPayments());
        assertTrue(TermsDifference.between(own, Optional.empty(), "lab", 100)
                .orElseThrow()
                .blocksPayments());
    }

    @Test
    void aDamagedSummaryNeverThrows() {
        TermsSummary own = TermsSummary.of(TERMS.withGrace(new GracePeriod(14, 1_800_000_000)));
        assertEquals(Optional.of(own), TermsSummary.decode(own.encode()));
        Random random = new Random(74);
        for (int trial = 0; trial < 2_000; trial++) {
            byte[] bytes = own.encode();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertDoesNotThrow(() -> TermsDifference.between(own, TermsSummary.decode(bytes), "lab", 0));
        }
    }
}
