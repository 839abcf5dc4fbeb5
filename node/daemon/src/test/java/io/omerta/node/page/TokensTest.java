package io.omerta.node.page;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TokensTest {
    private long nanos;
    private final Tokens tokens = new Tokens(() -> nanos);

    @Test
    void aTokenIsGoodOnceAndAnotherUserDoesNotSpendIt() {
        String token = tokens.issue();
        assertFalse(tokens.redeem(Tokens.random(), () -> true));
        assertFalse(tokens.redeem(token, () -> false));
        assertTrue(tokens.redeem(token, () -> true));
        assertFalse(tokens.redeem(token, () -> true));
    }

    @Test
    void aTokenExpires() {
        String first = tokens.issue();
        String second = tokens.issue();
        nanos += Tokens.LIFETIME.toNanos();
        assertTrue(tokens.redeem(first, () -> true));
        nanos++;
        assertFalse(tokens.redeem(second, () -> true));
    }
}
