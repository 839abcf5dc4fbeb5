package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.Hash;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An owner's id of a payment is paid once, whatever its node has forgotten. */
class PayOnceTest {
    private static final Hash ID = Hash.ofWords(7, 7, 7, 7);

    private final Town town = Town.admitted(6, 4);
    private final Resident payer = town.get(4);
    private final Resident payee = town.get(1);
    private final Resident other = town.get(5);

    PayOnceTest() {
        town.get(0).order(new MemberCommand.Admit(town.ids(4, 6)));
        town.run(HOUR);
    }

    private Hash pay(Resident to, long credits) {
        payer.order(new LedgerCommand.Pay(to.id, credits * CREDIT, ID));
        town.run(11 * MINUTE);
        return payer.payments.getLast();
    }

    private static AccountSummary account(Resident owner) {
        AccountSummary account = owner.ledger().readings().account(10, Map.of());
        assertTrue(account.addsUp(), account.toString());
        return account;
    }

    private void assertOnlyPaid(Hash payment, long credits) {
        town.run(2 * DAY);
        town.assertSettled();
        assertEquals(credits * CREDIT, account(payer).spending().giftMicros());
        assertEquals(
                credits * CREDIT,
                account(payee).income().giftMicros() + account(other).income().giftMicros());
        assertEquals(
                0,
                account(payee).waitingMicros()
                        + account(other).waitingMicros()
                        + account(payer).debtMicros());
        Transfer transfer = payer.ledger().readings().payment(ID).orElseThrow();
        assertEquals(List.of(payment, Transfer.State.FIRM), List.of(transfer.id(), transfer.state()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "lost history", "copy"})
    void aNodeThatReachesAnybodySignsNoSecondPayment(String mishap) {
        Resident.Backup backup = payer.backup();
        Hash first = pay(payee, 10);

        forget(mishap, backup);

        assertEquals(first, pay(payee, 10));
        assertEquals(first, pay(other, 20));
        assertEquals(1, payer.node().history().ledger().account(payer.id).length());
        assertOnlyPaid(first, 10);
    }

    private void forget(String mishap, Resident.Backup backup) {
        switch (mishap) {
            case "restore" -> payer.restore(backup);
            case "copy" -> payer.rollBack(backup);
            default -> payer.loseHistory();
        }
    }

    /** 95 credits are more than the first payment has left. */
    @ParameterizedTest
    @CsvSource({"restore, 1, 10", "restore, 5, 95", "copy, 1, 20", "copy, 5, 10", "lost history, 5, 95"})
    void aSecondPaymentThatWasSignedApartPaysNothing(String mishap, int to, long credits) {
        Resident.Backup backup = payer.backup();
        town.split(other);
        Hash first = pay(payee, 10);
        town.resplit(payer, other);

        forget(mishap, backup);
        Hash second = pay(town.get(to), credits);
        assertNotEquals(first, second);
        assertEquals(BALANCE, account(other).firmMicros());
        town.beforeDelivery = (owner, message) -> {
            if (owner.node().archive().holds(first)) {
                assertEquals(0, owner.firmMicros(second));
                assertTrue(owner.balanceOf(payer) >= BALANCE - Math.max(10, credits) * CREDIT - 2 * Town.FEE);
            }
        };
        town.heal();

        assertOnlyPaid(first, 10);
        Transfer duplicate = account(town.get(to)).transfers().stream()
                .filter(each -> each.id().equals(second))
                .findAny()
                .orElseThrow();
        assertEquals(Transfer.State.DUPLICATE, duplicate.state());
        assertEquals(List.of(), payer.ledger().readings().repeated(town.nowMillis));
    }

    @Test
    void ifTheSecondPaymentReachesTheWitnessesFirstThatOneCounts() {
        Resident.Backup backup = payer.backup();
        town.split(payer, other);
        Hash first = pay(other, 10);
        assertEquals(BALANCE + 10 * CREDIT, account(other).freeMicros());
        town.resplit(other);
        payer.rollBack(backup);
        payer.pay(town.get(2), 1);
        town.run(5);
        town.get(2).pay(payer, 1);
        Hash second = pay(payee, 20);

        town.heal();
        town.run(2 * DAY);

        town.assertSettled();
        assertEquals(List.of(0L, 20 * CREDIT), List.of(other.firmMicros(first), other.firmMicros(second)));
        assertEquals(BALANCE, account(other).freeMicros());
        assertEquals(Turnover.NONE, account(other).income());
    }

    @Test
    void aPayeeNeverSeesADuplicateAsMoney() {
        Hash first = pay(payee, 10);
        Hash keyed = ((Fact.Payment) requireNonNull(other.node().history().fact(first))).request();
        town.beforeDelivery =
                (to, message) -> assertEquals(Turnover.NONE, account(other).income());

        payer.order(
                LedgerCommand.Publish.of(payer.author().payment(first, other.id, 50 * CREDIT, town.nowMillis, keyed)));

        assertOnlyPaid(first, 10);
        assertEquals(
                List.of(Transfer.State.DUPLICATE),
                account(other).transfers().stream().map(Transfer::state).toList());
    }

    @Test
    void theHistoryShowsNeitherAnIdNorThatTwoPayersUseTheSame() {
        Hash first = pay(payee, 10);
        other.order(new LedgerCommand.Pay(payee.id, CREDIT, ID));
        town.run(11 * MINUTE);

        List<Hash> shown = Stream.of(first, other.payments.getFirst())
                .map(id -> requireNonNull(
                        ((Fact.Payment) requireNonNull(payee.node().history().fact(id))).request()))
                .toList();

        assertEquals(3, Stream.concat(shown.stream(), Stream.of(ID)).distinct().count());
        assertEquals(11 * CREDIT, account(payee).income().giftMicros());
    }
}
