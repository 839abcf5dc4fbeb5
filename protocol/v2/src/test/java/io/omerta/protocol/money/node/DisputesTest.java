package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Node 0 pays the same 30 credits to node 1 and to node 3, on the two sides of a partition. */
class DisputesTest {
    private static final long CREDIT = 1_000_000;
    private static final long TWICE = 30 * CREDIT;

    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(4, 5, 5, 1);
    private final MoneyMesh.Node victim = mesh.nodes.get(1);

    private Hash pay(int from, @Nullable Hash before, int to, long micros) {
        MoneyMesh.Node payer = mesh.nodes.get(from);
        MoneyMesh.Node payee = mesh.nodes.get(to);
        Struct lock = payer.lock(before, to, micros, 25);
        Hash id = mesh.id(lock);
        payee.hear(lock);
        payee.hear(payee.writer().closing(id, micros, payer.writer().receipt(id, micros)));
        mesh.runMinutes(130);
        return id;
    }

    private void spendTwice(boolean isPartitioned) {
        mesh.runMinutes(5);
        Hash last = pay(0, pay(0, null, 1, 5 * CREDIT), 4, 40 * CREDIT);
        mesh.nodes.get(0).isAsleep = true;
        mesh.nodes.forEach(node -> node.side = isPartitioned ? node.place / 3 : 0);
        pay(0, pay(0, last, 2, 1), 1, TWICE);
        pay(0, last, 3, TWICE);
    }

    private void heal() {
        mesh.nodes.forEach(node -> node.side = 0);
        mesh.runMinutes(30);
    }

    private void assertFreeInEveryLife(long micros) {
        DisputedIncome income = DisputedIncome.of(victim.money);
        for (Runnable restart : List.<Runnable>of(() -> {}, victim::start, victim::restartFromCheckpoint)) {
            restart.run();
            assertEquals(micros, victim.money.wallet().freeMicros());
            assertEquals(income, DisputedIncome.of(victim.money));
        }
    }

    @Test
    void incomeAfterAConflictIsHeldBeyondItsLocksUntilTheOwnerReleasesIt() {
        spendTwice(true);
        heal();
        assertEquals(TWICE, DisputedIncome.of(victim.money).heldMicros());
        assertFreeInEveryLife(5 * CREDIT);

        for (int hour = 0; hour < 4 * 24; hour++) {
            mesh.runMinutes(60);
            if (hour == 60) {
                mesh.nodes.forEach(MoneyMesh.Node::restartFromCheckpoint);
            }
            mesh.nodes.forEach(node -> assertTrue(new HonestPayments(mesh).totalMicros(node) <= MoneyMesh.FUNDS));
        }
        assertFreeInEveryLife(5 * CREDIT);
        assertEquals(TWICE, DisputedIncome.of(mesh.nodes.get(3).money).heldMicros());

        victim.money.releaseDisputed();
        assertFreeInEveryLife(5 * CREDIT + TWICE);
    }

    @Test
    void aConflictThatNoJurorConfirmsHoldsNothing() {
        spendTwice(false);
        heal();
        assertEquals(List.of(), DisputedIncome.of(victim.money).payments());
    }

    @Test
    void theDisputeEndsWhenTheOwnerNoLongerTrustsItsJurors() {
        spendTwice(true);
        heal();
        DisputedIncome.of(victim.money).payments().get(0).jurors().forEach(juror -> victim.money.trust(juror, 0));
        assertFreeInEveryLife(5 * CREDIT + TWICE);
    }

    @Test
    void payingInExactlyTheShortfallLetsTheOtherSideConfirmWhatWasSpent() {
        spendTwice(true);
        Hash uncovered = pay(1, pay(1, null, 2, CREDIT), 2, 14 * CREDIT);
        heal();
        DisputedIncome income = DisputedIncome.of(victim.money);
        assertEquals(10 * CREDIT + 2 * mesh.terms.stampMicros(), income.shortfallMicros());
        assertEquals(
                victim.money.books().lock(uncovered).orElseThrow().deadlineSeconds(),
                income.deadlineSeconds().orElseThrow());

        Settled otherSide = mesh.nodes.get(3).money.books().own();
        Hash tooLittle = pay(4, null, 1, income.shortfallMicros() - 1);
        assertFalse(otherSide.counts(uncovered));
        pay(4, tooLittle, 1, 1);
        assertEquals(14 * CREDIT, otherSide.paidMicros(uncovered));
        assertEquals(0, DisputedIncome.of(victim.money).shortfallMicros());
    }
}
