package io.omerta.node.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.node.Wallet;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class WalletTextTest {
    @Test
    void thePriceOfWholeSecondsIsShownAsThatManySeconds() {
        PeerId peer = PeerId.of(new byte[PeerId.BYTES]);
        MoneyLock lock = new MoneyLock(
                Hash.of(new byte[Hash.BYTES]),
                peer,
                null,
                PeerId.of("x".repeat(PeerId.BYTES).getBytes(StandardCharsets.US_ASCII)),
                36_000_000,
                3_600_000,
                0,
                3_600,
                List.of(),
                0,
                List.of());
        Wallet.Deal deal = new Wallet.Deal(lock, true, Wallet.Step.COUNTS, 0, 0);
        for (int seconds = 60; seconds < 3_600; seconds++) {
            assertEquals(
                    seconds / 60 + " min " + seconds % 60 + " s at 3.6 an hour",
                    WalletText.reason(deal, seconds * 1_000L));
        }
    }
}
