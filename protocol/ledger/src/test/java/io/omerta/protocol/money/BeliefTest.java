package io.omerta.protocol.money;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class BeliefTest {
    private static final long DAY = MoneyTerms.DAY;
    private static final long CREDIT = 1_000_000;
    private static final PeerId CONSUMER = peer(9);

    private final MoneyTerms terms = MoneyTerms.of(RuleSet.STANDARD);
    private final Belief belief = new Belief(terms, 2 * CREDIT);

    private static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }

    private static Hash lock(int number) {
        return Hash.ofWords(number, 0, 0, 0);
    }

    @Test
    void whatWasDealtIsHalvedEvery180DaysOfTheCalendar() {
        belief.deal(CONSUMER, 100, 0);
        assertEquals(100, belief.dealtMicros(CONSUMER, 180 * DAY - 1));
        assertEquals(50, belief.dealtMicros(CONSUMER, 180 * DAY));
        assertEquals(25, belief.dealtMicros(CONSUMER, 360 * DAY));
        assertEquals(0, belief.dealtMicros(CONSUMER, 180 * 64 * DAY));
    }

    @Test
    void aGreaterRiskTakesThePlaceOfTheOneThatIsBooked() {
        belief.risk(lock(1), CREDIT, CONSUMER, 0);
        belief.risk(lock(1), 3 * CREDIT / 2, CONSUMER, 0);
        assertEquals(CREDIT / 2, belief.leftMicros(0));
    }

    @Test
    void aTinyPaymentNowAndThenKeepsNothingAlive() {
        belief.deal(CONSUMER, 100 * CREDIT, 0);
        for (int day = 170; day <= 3_650; day += 170) {
            belief.deal(CONSUMER, 1, day * DAY);
        }
        assertEquals(96, belief.dealtMicros(CONSUMER, 3_650 * DAY));
    }

    @Test
    void whatIsAtRiskWithSomebodyIsNotRiskedAgain() {
        belief.deal(CONSUMER, CREDIT, 0);
        belief.risk(lock(1), 3 * CREDIT, CONSUMER, 10);
        assertEquals(0, belief.spareMicros(CONSUMER, 10));
        assertEquals(0, belief.leftMicros(10));
        belief.risk(lock(1), 3 * CREDIT, CONSUMER, 20);
        assertEquals(0, belief.leftMicros(20), "the same risk is booked once");
        belief.settle(lock(1), CREDIT / 4);
        assertEquals(3 * CREDIT / 4, belief.spareMicros(CONSUMER, 20));
        assertEquals(7 * CREDIT / 4, belief.leftMicros(20));
        assertEquals(3 * CREDIT / 4, belief.spareMicros(CONSUMER, 20 + belief.riskSeconds()), "a loss stays");
        assertEquals(2 * CREDIT, belief.leftMicros(20 + belief.riskSeconds()));
        assertTrue(belief.riskOf(lock(1)).isEmpty());
    }

    @Test
    void theAllowanceCarriesWhatTheConsumerIsNotBelievedFor() {
        belief.deal(CONSUMER, 4 * CREDIT, 0);
        belief.risk(lock(1), 5 * CREDIT, CONSUMER, 10);
        Belief.Risk risk = belief.riskOf(lock(1)).orElseThrow();
        assertEquals(4 * CREDIT, risk.knownMicros());
        assertEquals(CREDIT, risk.strangersMicros());
        assertEquals(10 + belief.riskSeconds(), risk.untilSeconds());
        assertEquals(List.of(CONSUMER), risk.names());
        assertEquals(0, belief.spareMicros(CONSUMER, 10));
        assertEquals(List.of(lock(1)), belief.risked());
        belief.settle(lock(1), 0);
        assertEquals(List.of(), belief.risked());
        assertEquals(4 * CREDIT, belief.spareMicros(CONSUMER, 10));
        assertEquals(2 * CREDIT, belief.leftMicros(10));
        belief.risk(lock(2), 0, CONSUMER, 10);
        assertEquals(List.of(), belief.risked());
    }

    @Test
    void thoseWhoAreBelievedMostComeFirst() {
        belief.deal(peer(1), 1, 0);
        belief.deal(peer(2), 3, 0);
        belief.deal(peer(3), 2, 0);
        belief.deal(peer(4), 0, 0);
        assertEquals(List.of(peer(2), peer(3), peer(1)), belief.mostBelieved(0));
        assertEquals(List.of(peer(1), peer(2), peer(3)), belief.known());
        belief.believe(peer(1), 9, 0);
        assertEquals(9, belief.dealtMicros(peer(1), 0));
        belief.exclude(peer(2));
        assertTrue(belief.isExcluded(peer(2)));
        assertEquals(List.of(peer(2)), belief.excluded());
    }

    @Test
    void whatIsAtRiskWithSomebodyDoesNotCostItItsPlace() {
        belief.deal(peer(1), 2, 0);
        belief.deal(peer(2), 1, 0);
        belief.risk(lock(1), 2, peer(1), 0);
        assertEquals(0, belief.spareMicros(peer(1), 0));
        assertEquals(List.of(peer(1), peer(2)), belief.mostBelieved(0));
    }

    @Test
    void aLiarIsWorthNothing() {
        belief.deal(CONSUMER, CREDIT, 0);
        belief.exclude(CONSUMER);
        assertEquals(0, belief.believedMicros(CONSUMER, 0));
        assertEquals(0, belief.spareMicros(CONSUMER, 0));
        assertEquals(List.of(), belief.mostBelieved(0));
    }

    @Test
    void sumsStayAtTheEndOfTheNumbers() {
        belief.deal(CONSUMER, Long.MAX_VALUE, 0);
        belief.deal(CONSUMER, Long.MAX_VALUE, 0);
        assertEquals(Long.MAX_VALUE, belief.dealtMicros(CONSUMER, 0));
        assertEquals(0, belief.needMicros(5, CONSUMER, 0));
    }

    @Test
    void whatIsPaidAheadHasAnAllowanceOfItsOwn() {
        belief.deal(CONSUMER, 30, 0);
        belief.pay(lock(1), 50, CONSUMER, 10);
        assertEquals(0, belief.spareMicros(CONSUMER, 10));
        assertEquals(80, belief.leftToPayMicros(100, 10));
        assertEquals(0, belief.leftToPayMicros(19, 10));
        assertEquals(2 * CREDIT, belief.leftMicros(10), "what is served strangers is another matter");
        belief.settle(lock(1), 15);
        assertEquals(85, belief.leftToPayMicros(100, 10));
        assertTrue(belief.riskOf(lock(1)).orElseThrow().isPaid());
        assertEquals(100, belief.leftToPayMicros(100, 10 + belief.riskSeconds()));
        belief.pay(lock(2), 0, CONSUMER, 10);
        assertTrue(belief.riskOf(lock(2)).isEmpty());
    }

    @Test
    void whatIsServedStrangersComesBackAfterThirtyDays() {
        belief.risk(lock(1), CREDIT, CONSUMER, 10);
        assertEquals(CREDIT, belief.leftMicros(9 + belief.riskSeconds()));
        assertEquals(2 * CREDIT, belief.leftMicros(10 + belief.riskSeconds()));
        belief.allow(3 * CREDIT);
        assertEquals(3 * CREDIT, belief.leftMicros(10 + belief.riskSeconds()));
    }

    @Test
    void whatIsPaidAheadAgainReplacesWhatWasAtRisk() {
        Belief paying = new Belief(Parties.TERMS, 0);
        paying.pay(Parties.id(1), 30, Parties.PROVIDER, 0);
        paying.pay(Parties.id(1), 20, Parties.PROVIDER, 0);
        assertEquals(80, paying.leftToPayMicros(100, 0));
    }

    @Test
    void aRiskEndsAfterItsThirtyDaysAlsoIfItWasSettledAfterALaterOneBegan() {
        belief.risk(lock(1), CREDIT, CONSUMER, 0);
        belief.risk(lock(2), CREDIT, CONSUMER, DAY);
        belief.settle(lock(1), CREDIT / 2);
        assertEquals(CREDIT / 2, belief.leftMicros(belief.riskSeconds() - 1));
        assertEquals(CREDIT, belief.leftMicros(belief.riskSeconds()));
        assertEquals(2 * CREDIT, belief.leftMicros(belief.riskSeconds() + DAY));
    }
}
