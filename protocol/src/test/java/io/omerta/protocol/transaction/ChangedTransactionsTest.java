package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Value;
import org.junit.jupiter.api.Test;

class ChangedTransactionsTest {
    private static Value meters(ChangedTransactions changed, ShippedTransactions transaction) {
        return TransactionSpec.compile(changed.check(transaction).requireModel())
                .parameter("CABAL");
    }

    @Test
    void aChangeOfAnImportedFileHoldsForEveryTransactionThatImportsIt() {
        ChangedTransactions changed =
                ChangedTransactions.NONE.with(ShippedTransactions.MONEY_LOCK, "CABAL = 5", "CABAL = 7");
        assertEquals(new Value.Int(7), meters(changed, ShippedTransactions.MONEY_LOCK));
        assertEquals(new Value.Int(7), meters(changed, ShippedTransactions.CLOSING_V3));
        assertEquals(new Value.Int(5), meters(ChangedTransactions.NONE, ShippedTransactions.CLOSING_V3));
    }

    @Test
    void theLayoutOfTheTextDoesNotMatter() {
        ChangedTransactions changed =
                ChangedTransactions.NONE.with(ShippedTransactions.MONEY_LOCK, "CABAL=5\n  count", "CABAL = 6 count");
        assertEquals(new Value.Int(6), meters(changed, ShippedTransactions.MONEY_LOCK));
    }

    @Test
    void aChangeMayBuildOnAnother() {
        ChangedTransactions changed = ChangedTransactions.NONE
                .with(ShippedTransactions.MONEY_LOCK, "CABAL = 5", "CABAL = 6")
                .with(ShippedTransactions.CLOSING_V3, "CABAL = 6", "CABAL = 8");
        assertEquals(new Value.Int(8), meters(changed, ShippedTransactions.MONEY_LOCK));
    }

    @Test
    void aTextThatIsNotThereIsRefusedWithThePlaceThatBeginsLikeIt() {
        String message = refusal("CABAL = 50");
        assertTrue(message.contains("does not hold this text; protocol/shared/money.omt:"), message);
        assertTrue(message.endsWith("where it has \"50\" there is \"5\""), message);
    }

    @Test
    void aTextThatOccursMoreThanOnceIsRefusedWithItsPlaces() {
        String message = refusal("begins != NEVER");
        assertTrue(
                message.startsWith("transaction 00@2 holds this text 2 times, at protocol/v2/00_escrow_lock"), message);
    }

    @Test
    void aPartOfAWordIsNotFound() {
        assertTrue(refusal("ABAL = 5").contains("does not hold this text"));
    }

    @Test
    void anEmptyTextIsNowhere() {
        assertEquals("transaction 00@2 does not hold this text", refusal(" "));
    }

    private static String refusal(String text) {
        return String.valueOf(assertThrows(
                        IllegalArgumentException.class,
                        () -> ChangedTransactions.NONE.with(ShippedTransactions.MONEY_LOCK, text, ""))
                .getMessage());
    }
}
