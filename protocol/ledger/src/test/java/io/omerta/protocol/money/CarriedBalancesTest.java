package io.omerta.protocol.money;

import static io.omerta.protocol.money.Parties.CREDIT;
import static io.omerta.protocol.money.Parties.OWNER;
import static io.omerta.protocol.money.Parties.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The limits of a list of balances of version 1. */
class CarriedBalancesTest {
    private static CarriedBalances of(long seconds, long spent, long earned) {
        return new CarriedBalances(seconds, new TreeMap<>(Map.of(OWNER, -spent, PROVIDER, earned)));
    }

    @Test
    void anAccountMayHaveSpentAllThatItWasGrantedAndNoMore() {
        MoneyTerms terms = Parties.TERMS;
        of(0, 100 * CREDIT, 0).requireCoveredBy(terms);
        assertThrows(
                IllegalArgumentException.class, () -> of(0, 100 * CREDIT + 1, 0).requireCoveredBy(terms));
    }

    @Test
    void aListMakesNoMoneyAndHasATimeThatCanBe() {
        assertEquals(MoneyTerms.TIME_MAX, of(MoneyTerms.TIME_MAX, 1, 1).fromSeconds());
        assertThrows(IllegalArgumentException.class, () -> of(0, 1, 2));
        assertThrows(IllegalArgumentException.class, () -> of(-1, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> of(MoneyTerms.TIME_MAX + 1, 1, 1));
    }
}
