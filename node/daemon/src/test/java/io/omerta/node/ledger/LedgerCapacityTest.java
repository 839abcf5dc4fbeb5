package io.omerta.node.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.store.ShrinkingJournal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgerCapacityTest {
    private static final long DEFAULT_HEAP = 384L << 20;

    @Test
    void aDefaultNodeWarnsBeforeItsSupportedSize() {
        assertEquals(Optional.empty(), new LedgerCapacity(64_000, 4_000, 0, DEFAULT_HEAP).warning());
        assertEquals(
                Optional.of("the ledger holds 80,000 locks and 5,000 accounts, 94 % of what a heap of 384 MiB supports;"
                        + " restart the node with OMERTA_JAVA_OPTS=-Xmx768m"),
                new LedgerCapacity(80_000, 5_000, 0, DEFAULT_HEAP).warning());
        assertEquals(Optional.empty(), new LedgerCapacity(80_000, 5_000, 0, 2 * DEFAULT_HEAP).warning());
    }

    @Test
    void unsealedSlotsAreAWarningBeforeTheirLimitWhateverTheHeap() {
        assertEquals(Optional.empty(), new LedgerCapacity(0, 100, 300_000, 40L << 20).warning());
        assertEquals(
                Optional.of(
                        "320,000 slots are unsealed, and a node pays and rents only below 400,000; the steward and a quorum"
                                + " of the witnesses must come online, and \"omerta node witnesses\" shows who is behind"),
                new LedgerCapacity(0, 2, 320_000, DEFAULT_HEAP).warning());
        assertEquals(1, new LedgerCapacity(0, 2, 400_000, DEFAULT_HEAP).usedShare());
    }

    @Test
    void aLongJournalIsAWarningButTheLargestLedgerAloneIsNot() {
        assertEquals(Optional.empty(), JournalCare.lengthWarning((400_000L * 2_400 + ShrinkingJournal.FULL_BYTES) / 2));
        assertTrue(JournalCare.lengthWarning(1_600L << 20)
                .orElseThrow()
                .contains("1600 MiB, and the node stops at 1900 MiB"));
    }

    @Test
    void noHeapLiftsTheLimitOfTheJournal() {
        assertTrue(new LedgerCapacity(350_000, 20_000, 0, 64L << 30)
                .warning()
                .orElseThrow()
                .contains("omerta node create --grace"));
    }
}
