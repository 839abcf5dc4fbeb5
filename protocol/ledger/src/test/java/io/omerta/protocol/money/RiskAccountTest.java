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

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The provider trusts the owner for 3 credits, and risks 2 on strangers. An hour costs 2. */
class RiskAccountTest {
    private static final long NOW = 10 * DAY;

    /** Copies what is reported as changed, as a store does. */
    private final class Copy implements RiskAccount.Changes {
        @Override
        public void risked(Hash lock) {
            replayed.settle(lock, 0);
            trust.riskOf(lock).ifPresent(risk -> replayed.put(lock, risk));
        }

        @Override
        public void traded(PeerId peer, long nowSeconds) {
            replayed.believe(peer, trust.dealtMicros(peer, nowSeconds), nowSeconds);
        }

        @Override
        public void excluded(PeerId peer) {
            replayed.exclude(peer);
        }
    }

    private final Belief trust = limits();
    private final Belief replayed = limits();
    private final RiskAccount account = new RiskAccount(trust, new Copy());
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
    void serviceIsChargedToTrustThenToTheAllowanceAndReleasedAgain() {
        account.risk(lock, 2 * CREDIT, NOW);
        assertLeft(1, 2);
        account.risk(lock, 5 * CREDIT, NOW);
        assertLeft(0, 0);

        account.release(lock.id());
        assertLeft(3, 2);
        assertEquals(List.of(), replayed.risked());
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
