package io.omerta.protocol.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RuleSetTest {
    private final Random random = new Random(1);

    @Test
    void theStandardIsWithinItsLimitsAndContradictsNothing() {
        for (ProtocolRule rule : ProtocolRule.values()) {
            assertTrue(rule.allows(rule.standard()) && rule.allows(rule.min()) && rule.allows(rule.max()), rule.key());
            assertThrows(IllegalArgumentException.class, () -> RuleSet.STANDARD.with(rule, rule.max() + rule.step()));
            assertThrows(IllegalArgumentException.class, () -> RuleSet.STANDARD.with(rule, rule.min() - rule.step()));
        }
        assertEquals(List.of(), Contradiction.in(RuleSet.STANDARD));
    }

    @Test
    void everyValueIsReadAsItIsWritten() {
        for (RuleUnit unit : RuleUnit.values()) {
            for (int i = 0; i < 1_000; i++) {
                long value = random.nextLong(100_000)
                        * List.of(1, 1_000, 60_000, 86_400_000).get(i % 4);
                assertEquals(value, unit.parse(unit.text(value)));
            }
        }
        assertEquals(30_000, RuleUnit.SHARE.parse("3 %"));
    }

    @Test
    void otherTextIsRefusedOrIsAValueThatIsNotNegative() {
        String signs = "0019..  -%dhscrminu";
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(6), 0, signs.length()).forEach(at -> text.append(signs.charAt(at)));
            try {
                assertTrue(RuleUnit.values()[i % 4].parse(text.toString()) >= 0, text::toString);
            } catch (IllegalArgumentException expected) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 20_000);
        assertThrows(IllegalArgumentException.class, () -> RuleUnit.DURATION.parse("999999999999999 d"));
        assertThrows(IllegalArgumentException.class, () -> RuleUnit.DURATION.parse("0.5 ms"));
    }

    @Test
    void aShareOfAnyAmountIsExact() {
        for (int i = 0; i < 1_000; i++) {
            long whole = random.nextLong(Long.MAX_VALUE);
            long millionths = random.nextLong(1_000_001);
            assertEquals(
                    BigInteger.valueOf(whole)
                            .multiply(BigInteger.valueOf(millionths))
                            .divide(BigInteger.valueOf(1_000_000))
                            .longValueExact(),
                    RuleSet.STANDARD
                            .with(ProtocolRule.ALLOWANCE_SHARE, millionths)
                            .shareOf(ProtocolRule.ALLOWANCE_SHARE, whole));
        }
    }

    @Test
    void anOwnersRulesReplaceOnlyThoseThatNeedNoAgreement() {
        RuleSet own = RuleSet.STANDARD
                .with(ProtocolRule.FEE, 0)
                .with(ProtocolRule.AHEAD_MAX, 1_000)
                .with(ProtocolRule.PRICE_FALL, 0);

        assertEquals(
                List.of(ProtocolRule.PRICE_FALL),
                RuleSet.STANDARD.withLocal(own).changed());
    }
}
