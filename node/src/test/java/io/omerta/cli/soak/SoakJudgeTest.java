package io.omerta.cli.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.soak.Renters.Lease;
import io.omerta.cli.soak.SoakPlan.Order;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.Sum;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The first node has paid the second, and rented from it. The third looks on. */
class SoakJudgeTest {
    private static final List<PeerId> IDS = List.of(peer(1), peer(2), peer(3));
    private static final Order ORDER = new Order(0, 0, 1, 1_007);
    private static final Lease LEASE = new Lease(0, 1, 1_000_000, hash(9));
    private static final Transfer PAYMENT = transfer(1, 1_007, null, 1_007);
    private static final Transfer LOCK = lock(2, 500);
    private static final int PAYER = 0;
    private static final int BYSTANDER = 2;
    private static final long GRANT = 5_000_000;
    private static final long FEE = 10;

    private final Findings findings = new Findings();
    private final SoakJudge judge = new SoakJudge(
            IDS, Set.of(ORDER), Map.of(ORDER, PAYMENT.id()), Set.of(LEASE), Map.of(LEASE, 500L), findings);

    private static PeerId peer(int number) {
        return PeerId.ofHex(hash(number).toHex());
    }

    private static Hash hash(int number) {
        return Hash.ofHex(("0" + number).repeat(Hash.BYTES));
    }

    private static Transfer lock(int id, long paid) {
        return transfer(id, LEASE.lockMicros(), new Transfer.Lease(2_000_000, 0, 0), paid);
    }

    private static Transfer transfer(int id, long amount, Transfer.@Nullable Lease lease, long paid) {
        return new Transfer(hash(id), IDS.get(0), IDS.get(1), 0, amount, lease, Transfer.State.FIRM, paid, paid, 0);
    }

    /** @param extra what the payee has besides its due */
    private static Books books(long extra, Transfer... transfers) {
        long paid = List.of(transfers).stream().mapToLong(Transfer::paidMicros).sum();
        return new Books(
                List.of(transfers),
                Map.of(
                        IDS.get(0),
                        account(GRANT - paid - FEE * transfers.length, transfers.length),
                        IDS.get(1),
                        account(GRANT + paid + extra, 0)),
                FEE);
    }

    private static Account account(long balance, int entries) {
        return new Account(new Sum(0, balance), GRANT, 0, null, entries, null, entries);
    }

    private void assertViolation(String beginning) {
        assertEquals(Outcome.VIOLATED, findings.outcome());
        assertEquals(1, findings.violations().size(), findings.violations()::toString);
        assertTrue(findings.violations().getFirst().startsWith(beginning), findings.violations()::toString);
    }

    @Test
    void booksWithEachPaymentOnceHold() {
        judge.check(BYSTANDER, books(0, PAYMENT, LOCK), true);
        assertEquals(Outcome.HELD, findings.outcome(), findings.violations()::toString);
    }

    @Test
    void aPaymentThatASettledNodeLacksIsLost() {
        judge.check(BYSTANDER, books(0, LOCK), true);
        assertViolation("payment soak-7 of node-0 to node-1 is lost");
    }

    @Test
    void beforeTheNodesHaveSettledOnlyItsPayerMustHaveIt() {
        judge.check(BYSTANDER, books(0), false);
        assertEquals(List.of(), findings.violations());
        judge.check(PAYER, books(0), false);
        assertViolation("payment soak-7 of node-0 to node-1 is lost");
    }

    @Test
    void aPaymentThatWasSignedAnewIsLostAllTheSame() {
        judge.check(BYSTANDER, books(0, transfer(3, 1_007, null, 1_007), LOCK), true);
        assertViolation("payment soak-7 of node-0 to node-1 is lost");
    }

    @Test
    void twoStatementsOfOnePaymentAreDoubledAtAnyTime() {
        judge.check(BYSTANDER, books(0, PAYMENT, transfer(3, 1_007, null, 1_007), LOCK), false);
        assertViolation("payment soak-7 of node-0 to node-1 is doubled");
    }

    @Test
    void twoLocksOfOneRentalAreDoubled() {
        judge.check(BYSTANDER, books(0, PAYMENT, LOCK, lock(3, 0)), true);
        assertViolation("rental 09090909 of node-0 at node-1 is doubled");
    }

    @Test
    void aRentalMustPayItsBill() {
        judge.check(BYSTANDER, books(0, PAYMENT, lock(2, 501)), true);
        assertViolation("rental 09090909 of node-0 at node-1 has cost 0.0005 credits, but pays 0.000501");
    }

    @Test
    void aPaymentThatNobodyAskedForIsFound() {
        judge.check(BYSTANDER, books(0, PAYMENT, LOCK, transfer(3, 1_008, null, 1_008)), true);
        assertViolation("statement " + hash(3).toHex() + " pays what nobody has asked");
    }

    @Test
    void oneStatementThatIsCreditedTwiceIsFound() {
        judge.check(BYSTANDER, books(1_007, PAYMENT, LOCK), true);
        assertViolation("the balance of node-1");
    }

    @Test
    void aSoakThatDidTooLittleSaysInWhat() {
        assertEquals(
                List.of(
                        "all nodes were neighbours; raise --nodes or lower --neighbours",
                        "only 9 of 10 payments were acknowledged",
                        "only 1 of 4 rentals got their VMs",
                        "only 1 of 2 kills were done"),
                SoakReport.shortfalls(
                        new SoakReport.Pairs(21, 0),
                        new SoakReport.Payments(10, 9, 0, 0, 0),
                        new SoakReport.Rentals(4, 1, 1),
                        new SoakReport.Kills(2, 1, 0, 0, 0)));
    }
}
