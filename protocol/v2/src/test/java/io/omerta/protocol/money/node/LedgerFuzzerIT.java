package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyRule;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** More histories: {@code -Domerta.money.fuzzed=1000}, from the seed {@code -Domerta.money.fuzzed.first} on. */
class LedgerFuzzerIT {
    static LongStream seeds() {
        long first = Long.getLong("omerta.money.fuzzed.first", 1);
        return LongStream.range(first, first + Long.getLong("omerta.money.fuzzed", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void ledgersEndTrue(long seed) {
        new LedgerFuzzer().accept(seed);
    }

    /** A node restarts just after an opening, and a payee's balance includes a lock that is still uncovered. */
    @Test
    void theMoneySupplyDoesNotBlockARepair() {
        new LedgerFuzzer().accept(750865);
    }

    /** A trusted juror says that a lock has paid nothing, which would leave its payer enough for the next. */
    @Test
    void aProviderPrefersItsLedgerToAnEarlierLie() {
        new LedgerFuzzer().accept(760106);
    }

    @Test
    void aRemovedRuleIsNoticed() {
        FuzzedNetwork network = new FuzzedNetwork(1);
        network.mesh.without(MoneyRule.HOUR);
        String failure = assertThrows(AssertionError.class, () -> LedgerFuzzer.run(network, 1))
                .toString();
        assertTrue(failure.contains("a lock is confirmed within its hour"), failure);
    }
}
