package io.omerta.node.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WalletTextTest {
    @Test
    void aRentalIsShownFromWhenItWasMadeThoughItsLockStartsEarlier() {
        Value skewMillis = ShippedTransactions.MONEY_LOCK.compile().parameter("CLOCK_SKEW");

        assertEquals(Instant.ofEpochMilli(((Value.Int) skewMillis).value()).toString(), TransferText.since(rental(0)));
    }

    @Test
    void thePriceOfWholeSecondsIsShownAsThatManySeconds() {
        for (int seconds = 60; seconds < 3_600; seconds++) {
            assertEquals(
                    seconds / 60 + " min " + seconds % 60 + " s at 3.6 an hour",
                    TransferText.reason(rental(seconds * 1_000L)));
        }
    }

    private static Transfer rental(long paidMicros) {
        PeerId peer = PeerId.of(new byte[PeerId.BYTES]);
        return new Transfer(
                Hash.of(new byte[Hash.BYTES]),
                peer,
                peer,
                0,
                36_000_000,
                new Transfer.Lease(3_600_000, 0, 0),
                Transfer.State.FIRM,
                paidMicros,
                paidMicros,
                0);
    }
}
