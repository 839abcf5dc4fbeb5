package io.omerta.protocol.money;

import static io.omerta.protocol.money.Parties.DAY;
import static io.omerta.protocol.money.Parties.FIVE;
import static io.omerta.protocol.money.Parties.HOUR;
import static io.omerta.protocol.money.Parties.OTHER;
import static io.omerta.protocol.money.Parties.OWNER;
import static io.omerta.protocol.money.Parties.PROVIDER;
import static io.omerta.protocol.money.Parties.id;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which locks a ledger takes at all. */
class MoneyLockTest {
    private final MoneyTerms terms = Parties.TERMS;

    private boolean isTaken(long amount, long rate, long start, long until, long aloneFrom) {
        return new MoneyLock(id(1), OWNER, null, PROVIDER, amount, rate, start, until, List.of(), aloneFrom, List.of())
                .isWellFormed(terms);
    }

    private static MoneyLock with(List<PeerId> witnesses, List<PeerId> meters, long seconds) {
        return new MoneyLock(id(1), OWNER, null, PROVIDER, 1, 1, DAY, DAY + seconds, witnesses, 0, meters);
    }

    @Test
    void amountsAndTimesAreTakenUpToTheirLimitsAndNotBeyond() {
        long last = MoneyTerms.TIME_MAX;
        assertTrue(isTaken(0, 0, 0, 1, 0));
        assertTrue(isTaken(MoneyTerms.AMOUNT_MAX, MoneyTerms.RATE_MAX, last - DAY, last, last));
        assertFalse(isTaken(-1, 0, 0, 1, 0));
        assertFalse(isTaken(MoneyTerms.AMOUNT_MAX + 1, 0, 0, 1, 0));
        assertFalse(isTaken(0, -1, 0, 1, 0));
        assertFalse(isTaken(0, MoneyTerms.RATE_MAX + 1, 0, 1, 0));
        assertFalse(isTaken(0, 0, -1, 1, 0));
        assertFalse(isTaken(0, 0, 1, 1, 0));
        assertTrue(isTaken(0, 0, 0, terms.graceSeconds() + DAY, 0));
        assertFalse(isTaken(0, 0, 0, terms.graceSeconds() + DAY + 1, 0));
        assertFalse(isTaken(0, 0, last, last + 1, 0));
        assertFalse(isTaken(0, 0, 0, 1, last + 1));
    }

    @Test
    void witnessesAndMetersAreFiveDifferentPeers() {
        assertTrue(with(FIVE, FIVE, HOUR).isWellFormed(terms));
        for (List<PeerId> wrong : List.of(FIVE.subList(0, 4), Collections.nCopies(5, OTHER))) {
            assertFalse(with(wrong, FIVE, HOUR).isWellFormed(terms));
            assertFalse(with(FIVE, wrong, HOUR).isWellFormed(terms));
        }
    }
}
