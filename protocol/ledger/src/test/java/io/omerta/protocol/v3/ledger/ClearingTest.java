package io.omerta.protocol.v3.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClearingTest {
    private static final PeerId STEWARD = Vector.peer("steward");
    private static final PeerId A = Vector.peer("a");
    private static final PeerId B = Vector.peer("b");

    private final HeapStore store = new HeapStore();
    private final History history = new History(
            store,
            new LedgerTerms(1, List.of()),
            new Members(STEWARD, List.of(), 100, List.of()),
            History.Observer.NONE);
    private int ids;

    private Hash id() {
        return Hash.ofWords(++ids, 0, 0, 0);
    }

    private void admit(PeerId member, long grant) {
        history.add(new Admission(id(), STEWARD, null, member, grant));
    }

    private Hash pay(PeerId payer, PeerId payee, long amount) {
        Payment payment = new Payment(id(), payer, history.ledger().head(payer), payee, amount);
        history.add(payment);
        return payment.id();
    }

    @Test
    void twoEntriesThatWaitForEachOtherCountTogether() {
        admit(A, 10);
        admit(B, 10);
        Hash there = pay(A, B, 50);
        assertFalse(history.ledger().counts(there));

        pay(B, A, 45);

        assertTrue(history.ledger().counts(there));
        assertEquals(
                List.of(4L, 14L),
                List.of(history.ledger().balanceMicros(A), history.ledger().balanceMicros(B)));
    }

    @Test
    void cyclesOfTheLargestAmountsDoNotOverflow() {
        admit(A, 10);
        admit(B, 10);
        for (int i = 0; i < 5; i++) {
            pay(A, B, Long.MAX_VALUE);
        }
        for (int i = 0; i < 4; i++) {
            pay(B, A, Long.MAX_VALUE);
        }

        assertEquals(4, history.ledger().account(A).counted());
        assertEquals(
                List.of(6L, 6L),
                List.of(history.ledger().balanceMicros(A), history.ledger().balanceMicros(B)));
        assertEquals(
                new Audit(BigInteger.valueOf(20), BigInteger.valueOf(8)), Audit.of(history.ledger(), history.terms()));
    }

    @Test
    void anAuditFindsAChangedBalance() {
        admit(A, 10);
        pay(A, B, 5);
        Map<PeerId, Account> accounts = store.summary("ledger.accounts", Codec.PEER, Codec.of(Account.class));
        accounts.put(B, history.ledger().account(B).withBalance(Sum.ZERO.plus(6)));

        var broken = assertThrows(IllegalStateException.class, () -> Audit.recompute(history, new HeapStore()));

        assertEquals("the balance of " + B + " is not the sum of its entries", broken.getMessage());
    }
}
