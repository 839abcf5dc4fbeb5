package io.omerta.protocol.supply;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.supply.Admitted.NEVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SupplyPolicyTest {
    private static final long NOW = 100L * DAY + 5;
    private static final PeerId PEER = PeerId.of(new byte[PeerId.BYTES]);
    private static final SupplyPolicy POLICY = new SupplyPolicy(100, 10);
    private static final Admitted POOR = new Admitted(PEER, 99, NOW, NEVER, false, false);
    private static final Admitted RICH = new Admitted(PEER, 100, NOW, NOW - 6, false, false);
    private static final Admitted STEWARD = new Admitted(PEER, 0, NOW, NEVER, false, true);
    private static final Admitted GONE = new Admitted(PEER, 0, NOW - 30L * DAY - 1, NEVER, false, false);

    @Test
    void moneyIsShortWhenHalfHoldLessThanTheTarget() {
        assertTrue(POLICY.isShort(List.of(POOR, RICH), NOW));
        assertFalse(POLICY.isShort(List.of(POOR, RICH, RICH), NOW));
    }

    @Test
    void stewardsAndMembersUnseenForThirtyDaysHaveNoSay() {
        assertFalse(POLICY.isShort(List.of(STEWARD, GONE), NOW));
        assertTrue(POLICY.isShort(List.of(STEWARD, GONE), NOW - 1));
    }

    @Test
    void newcomersComeFirstAndTheReserveIsNotOverdrawn() {
        assertEquals(List.of(POOR, RICH), POLICY.due(List.of(RICH, POOR), 22, 1, NOW));
        assertEquals(List.of(POOR), POLICY.due(List.of(RICH, POOR), 21, 1, NOW));
    }

    @Test
    void nobodyIsPaidTwiceADayOrWhileAPortionIsOpen() {
        Admitted paidToday = new Admitted(PEER, 0, NOW, NOW - 5, false, false);
        Admitted open = new Admitted(PEER, 0, NOW, NOW - DAY, true, false);

        assertEquals(List.of(), POLICY.due(List.of(paidToday, open, STEWARD, GONE), 1_000, 0, NOW));
    }

    @Test
    void aReserveLastsAtThePastRate() {
        assertEquals(OptionalLong.of(150), SupplyPolicy.daysLeft(1_000, 200, 30));
        assertEquals(OptionalLong.empty(), SupplyPolicy.daysLeft(1_000, 0, 30));
    }
}
