package io.omerta.protocol.money;

import static io.omerta.protocol.money.Parties.CREDIT;
import static io.omerta.protocol.money.Parties.DAY;
import static io.omerta.protocol.money.Parties.HOUR;
import static io.omerta.protocol.money.Parties.OTHER;
import static io.omerta.protocol.money.Parties.OWNER;
import static io.omerta.protocol.money.Parties.PROVIDER;
import static io.omerta.protocol.money.Parties.TERMS;
import static io.omerta.protocol.money.Parties.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The provider trusts the owner for 3 credits, and risks 2 on strangers. An hour costs 2. */
class RiskAccountTest {
    private static final long NOW = 10 * DAY;

    /** Repeats each reported change, as a replay of the journal does. */
    private record Replay(Belief trust, RiskAccount account) implements RiskAccount.Changes {
        @Override
        public void risked(Hash lock, long micros, PeerId consumer, List<PeerId> guarantors, long nowSeconds) {
            account.restoreRisk(lock, micros, consumer, guarantors, false, nowSeconds);
        }

        @Override
        public void replaced(Hash lock, Belief.Risk risk) {
            account.restoreWhole(lock, risk);
        }

        @Override
        public void reduced(Hash lock, long micros, long nowSeconds) {
            trust.settle(lock, micros);
        }

        @Override
        public void traded(Hash lock, PeerId peer, long micros, long nowSeconds) {
            account.restoreTrade(lock, peer, micros, nowSeconds);
        }

        @Override
        public void excluded(PeerId peer, long nowSeconds) {
            trust.exclude(peer);
        }
    }

    private final Belief trust = limits();
    private final Belief replayed = limits();
    private final RiskAccount account = new RiskAccount(trust, new Replay(replayed, new RiskAccount(replayed, null)));
    private final MoneyLock lock = lock(1, OWNER);

    private static Belief limits() {
        Belief limits = new Belief(TERMS, 2 * CREDIT);
        limits.believe(OWNER, 3 * CREDIT, NOW);
        return limits;
    }

    private static MoneyLock lock(int number, PeerId account) {
        return new MoneyLock(
                id(number),
                account,
                null,
                PROVIDER,
                20 * CREDIT,
                2 * CREDIT,
                NOW,
                NOW + 10 * HOUR,
                List.of(),
                0,
                List.of());
    }

    private void assertLeft(long trustCredits, long allowanceCredits) {
        for (Belief limits : List.of(trust, replayed)) {
            assertEquals(trustCredits * CREDIT, limits.spareMicros(OWNER, NOW));
            assertEquals(allowanceCredits * CREDIT, limits.leftMicros(NOW));
        }
    }

    @Test
    void serviceIsChargedToTrustThenToTheAllowanceAndNoFurther() {
        account.risk(lock, RiskAccount.firstHourMicros(lock), List.of(), false, NOW);
        assertLeft(1, 2);
        assertTrue(account.cover(lock, 5 * CREDIT, List.of(), false, NOW));
        assertLeft(0, 0);
        assertFalse(account.cover(lock, 5 * CREDIT + 1, List.of(), false, NOW));
        assertLeft(0, 0);

        account.release(lock.id(), NOW);
        assertLeft(3, 2);
        assertFalse(account.risksService(lock.id()));
    }

    @Test
    void aStrangerWaitsBrieflyWhileTheAllowanceLastsAndThenForLong() {
        assertEquals(Beginning.AT_ONCE, RiskAccount.beginning(trust, lock, List.of(), NOW));
        assertEquals(Beginning.SOON, RiskAccount.beginning(trust, lock(2, OTHER), List.of(), NOW));
        account.risk(lock(2, OTHER), 1, List.of(), false, NOW);
        assertEquals(Beginning.LATER, RiskAccount.beginning(trust, lock(3, OTHER), List.of(), NOW));
    }

    @Test
    void aClosedLockRisksWhatWasServedAndMoreThanBeforeOnlyIfItCanStillFail() {
        account.risk(lock, 2 * CREDIT, List.of(), false, NOW);
        account.served(lock.id(), 3 * CREDIT, true, NOW);
        assertLeft(1, 2);
        account.served(lock.id(), 3 * CREDIT, false, NOW);
        assertLeft(0, 2);
        account.served(lock.id(), CREDIT, false, NOW);
        assertLeft(2, 2);
    }

    @Test
    void aPaymentAddsTrustAndAConvictionEndsItButIsNotKeptForAStranger() {
        account.paid(lock, 4 * CREDIT, NOW);
        assertLeft(7, 2);
        account.convict(OWNER, NOW);
        account.convict(OTHER, NOW);
        assertLeft(0, 2);
        assertEquals(List.of(OWNER), List.copyOf(replayed.excluded()));
    }
}
