package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.node.HonestPayments.Payment;
import io.omerta.protocol.money.node.MoneyMesh.Node;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three of five members return while a lock is open, and hold it only as an ancestor. The other two are its payer and its provider. */
class AncestorIncomeTest {
    private static final long CREDIT = 1_000_000;
    private static final int GRACE_DAYS = 1;

    enum Restart {
        NEVER(node -> {}),
        FROM_JOURNAL(Node::start),
        FROM_CHECKPOINT(Node::restartFromCheckpoint);

        final Consumer<Node> action;

        Restart(Consumer<Node> action) {
            this.action = action;
        }
    }

    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(1, 5, 5, GRACE_DAYS).listed();
    private final HonestPayments payments = new HonestPayments(mesh);
    private final List<Node> parties = mesh.nodes.subList(0, 2);
    private final List<Node> holders = mesh.nodes.subList(2, 5);
    private Payment open;

    @BeforeEach
    void returnWhileALockIsOpen() {
        mesh.runMinutes(5);
        setAsleep(holders, true);
        payments.pay(0, 1, 5 * CREDIT, GRACE_DAYS);
        mesh.runMinutes(60 * 60);
        open = payments.lock(0, 1, 10 * CREDIT, GRACE_DAYS);
        payments.pay(0, 1, CREDIT, GRACE_DAYS);
        mesh.runMinutes(130);
        setAsleep(holders, false);
        mesh.runMinutes(6 * 60);
        for (Node holder : holders) {
            assertFalse(holder.money.books().isKnown(open.lock().id()), holder.name + " has the lock in its ledger");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theRemainderIsReleasedOnceWhileThePartiesAreAway(Restart restart) {
        payments.abandon(open);
        setAsleep(parties, true);
        runWithoutExcess(24 * 60, restart);

        assertTrueAfterThePartiesReturn();
    }

    @ParameterizedTest
    @EnumSource
    void aClosingIsPaidOnceAlthoughThePartiesLeaveAfterIt(Restart restart) {
        payments.close(open);
        setAsleep(parties, true);
        runWithoutExcess(24 * 60, restart);

        assertTrueAfterThePartiesReturn();
    }

    @Test
    void aReceiptIsPaidAndKeptFromTheRemainder() {
        payments.showReceipt(open);
        setAsleep(parties, true);
        runWithoutExcess(24 * 60, Restart.NEVER);

        assertTrueAfterThePartiesReturn();
    }

    @ParameterizedTest
    @EnumSource
    void aClosingJustAfterTheHoldersHaveAddedAReceiptIsPaidToo(Restart restart) {
        Node payer = parties.get(0);
        long before = freeMicros(holders.get(0), 1);
        payer.hear(payer.writer().receipt(open.lock().id(), 5 * CREDIT));
        mesh.runMinutes(1);
        setAsleep(parties, true);
        for (int minute = 0; minute < 240 && freeMicros(holders.get(0), 1) == before; minute++) {
            mesh.runMinutes(1);
        }
        assertEquals(before + 5 * CREDIT, freeMicros(holders.get(0), 1));
        holders.forEach(restart.action);
        mesh.runMinutes(5);
        setAsleep(parties, false);
        payments.close(open);
        setAsleep(parties, true);
        runWithoutExcess(6 * 60, Restart.NEVER);

        assertTrueAfterThePartiesReturn();
    }

    @Test
    void laptopsThatAreOnlineForTwentyMinutesADayReleaseTheRemainder() {
        payments.abandon(open);
        for (int day = 0; day < 3; day++) {
            setAsleep(mesh.nodes, true);
            mesh.runMinutes(24 * 60 - 20);
            setAsleep(holders, false);
            runWithoutExcess(20, Restart.NEVER);
        }

        assertTrueAfterThePartiesReturn();
    }

    @ParameterizedTest
    @EnumSource
    void whatTheJuryHasAddedIsNotAddedAgain(Restart restart) {
        payments.close(open);
        runWithoutExcess(90, restart);
        setAsleep(parties, true);
        runWithoutExcess(24 * 60, restart);

        assertTrueAfterThePartiesReturn();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void holdersThatSleepThroughTheDeadlineReleaseTheRemainder(boolean arePartiesBack) {
        payments.abandon(open);
        setAsleep(mesh.nodes, true);
        mesh.runMinutes(23 * 60);
        setAsleep(arePartiesBack ? mesh.nodes : holders, false);
        runWithoutExcess(6 * 60, Restart.NEVER);

        assertEquals(List.of(), payments.errors());
    }

    /** While the parties are away, the provider's unpaid share leaves room in the money supply. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHolderThatMissedTheClosingDoesNotReleaseWhatWasPaid(boolean arePartiesAway) {
        setAsleep(holders, true);
        payments.close(open);
        mesh.runMinutes(4 * 24 * 60);
        setAsleep(parties, arePartiesAway);
        setAsleep(holders, false);
        runWithoutExcess(6 * 60, Restart.NEVER);
        setAsleep(parties, false);
        runWithoutExcess(6 * 60, Restart.NEVER);

        assertEquals(List.of(), payments.errors());
    }

    @Test
    void holdersWithoutNeighboursAtTheDeadlineDoNotEither() {
        holders.forEach(holder -> holder.side = holder.place);
        mesh.runMinutes(10);
        payments.close(open);
        mesh.runMinutes(4 * 24 * 60);
        holders.forEach(holder -> holder.side = 1);

        runWithoutExcess(6 * 60, Restart.NEVER);
    }

    @ParameterizedTest
    @EnumSource
    void anAncestorThatOutlivesLaterLocksIsReleased(Restart restart) {
        MoneyMesh week = MoneyMesh.ofLiveNodes(1, 5, 5, 7).listed();
        HonestPayments honest = new HonestPayments(week);
        List<Node> traders = week.nodes.subList(0, 2);
        List<Node> late = week.nodes.subList(2, 5);
        week.runMinutes(5);
        setAsleep(late, true);
        honest.pay(0, 1, CREDIT, 1);
        week.runMinutes(60 * 60);
        honest.abandon(honest.lock(0, 1, 10 * CREDIT, 7));
        honest.pay(0, 1, CREDIT, 1);
        week.runMinutes(130);
        setAsleep(late, false);
        week.runMinutes(6 * 60);
        honest.pay(0, 1, CREDIT, 1);
        week.runMinutes(4 * 24 * 60);
        late.forEach(restart.action);
        setAsleep(traders, true);
        week.runMinutes(4 * 24 * 60);

        assertEquals(List.of(), honest.errors());
    }

    @ParameterizedTest
    @EnumSource
    void aRestartWithoutNeighboursAfterTheDeadlineLosesNothing(Restart restart) {
        payments.abandon(open);
        setAsleep(parties, true);
        runUntilDeadlinePlus(-60);
        holders.forEach(holder -> holder.side = holder.place);
        runUntilDeadlinePlus(120);
        holders.forEach(holder -> holder.money.trust(mesh.peer(0), Anchors.INTRODUCED_MICROS));
        holders.forEach(restart.action);
        holders.forEach(holder -> holder.side = 0);
        runWithoutExcess(6 * 60, restart);

        assertTrueAfterThePartiesReturn();
    }

    /** With a wrong clock a node counts as offline, but its jury still answers. A lowered account leaves room in the money supply. */
    @ParameterizedTest
    @EnumSource
    void whatTheJuryAddsToAnOfflineHolderIsNotNotedAfterARestart(Restart restart) {
        Node holder = holders.get(0);
        payments.abandon(open);
        holder.money.catchUp().replay(new CatchUpEntry.Corrected(mesh.nowMillis / 1000, mesh.peer(4), -30 * CREDIT));
        runUntilDeadlinePlus(-60);
        holder.clockAheadMillis = 120_000;
        runUntilDeadlinePlus(240);
        assertFalse(holder.money.isAwake());
        assertEquals(payments.trueMicros(0), freeMicros(holder, 0));

        restart.action.accept(holder);
        mesh.runMinutes(3);
        holder.clockAheadMillis = 0;

        runWithoutExcess(6 * 60, Restart.NEVER);
    }

    @Test
    void aHolderWaitsForItsJuryInSilenceAndThenReportsTheRemainder() {
        payments.abandon(open);
        setAsleep(parties, true);
        Node holder = holders.get(0);
        long before = freeMicros(holder, 0);

        runUntilDeadlinePlus(130);
        assertEquals(before, freeMicros(holder, 0));
        assertTrue(holder.money.catchUp().report(mesh.peer(0)).isEmpty());

        runUntilDeadlinePlus(240);
        assertEquals(payments.trueMicros(0), freeMicros(holder, 0));
        assertTrue(holder.money.catchUp().report(mesh.peer(0)).isPresent());
    }

    @Test
    void aClaimInTheLastHourIsNotPaid() {
        long before = freeMicros(holders.get(0), 1);
        runUntilDeadlinePlus(-30);
        payments.close(open);
        setAsleep(parties, true);
        mesh.runMinutes(6 * 60);

        holders.forEach(holder -> assertEquals(before, freeMicros(holder, 1), holder.name));
    }

    @Test
    void aReceiptAboveTheClosingIsNotPaid() {
        Node payer = parties.get(0);
        payments.close(open);
        payer.hear(payer.writer().receipt(open.lock().id(), 15 * CREDIT));
        mesh.runMinutes(1);
        setAsleep(parties, true);

        runWithoutExcess(6 * 60, Restart.NEVER);
    }

    @Test
    void aClosingAfterTheDeadlineDoesNotReleaseTheRemainderAgain() {
        setAsleep(parties, true);
        long before = freeMicros(holders.get(0), 0);
        runUntilDeadlinePlus(10);
        setAsleep(parties, false);
        payments.close(open);
        setAsleep(parties, true);
        mesh.runMinutes(6 * 60);

        holders.forEach(holder -> assertEquals(before + 10 * CREDIT, freeMicros(holder, 0), holder.name));
    }

    /** The holders leave before they confirm it. Another open lock leaves room in the money supply. */
    @Test
    void theLosingSideOfADoubleSpendReturnsNothing() {
        MoneyMesh week = MoneyMesh.ofLiveNodes(1, 5, 5, 7).listed();
        HonestPayments honest = new HonestPayments(week);
        List<Node> traders = week.nodes.subList(0, 2);
        List<Node> cheated = week.nodes.subList(2, 5);
        week.runMinutes(5);
        setAsleep(traders, true);
        cheated.get(0).hear(traders.get(0).lock(null, 2, 20 * CREDIT, 1 + 7 * 24));
        week.runMinutes(5);
        setAsleep(cheated, true);
        setAsleep(traders, false);
        for (int i = 0; i < 2; i++) {
            honest.pay(0, 1, CREDIT, 1);
            week.runMinutes(60 * 60);
        }
        honest.lock(0, 1, 15 * CREDIT, 7);
        honest.pay(0, 1, CREDIT, 7);
        week.runMinutes(130);
        setAsleep(cheated, false);
        week.runMinutes(6 * 60);
        setAsleep(traders, true);
        week.runMinutes(3 * 24 * 60);

        cheated.forEach(node -> assertEquals(honest.totalMicros(traders.get(0)), honest.totalMicros(node), node.name));
    }

    private long freeMicros(Node at, int account) {
        return at.money.books().own().freeMicros(mesh.peer(account));
    }

    private void runUntilDeadlinePlus(int minutes) {
        mesh.runSeconds(open.lock().deadlineSeconds() + 60L * minutes - mesh.nowMillis / 1000);
    }

    private void assertTrueAfterThePartiesReturn() {
        assertEquals(List.of(), payments.errors());
        mesh.runMinutes(2 * 24 * 60);
        setAsleep(parties, false);
        mesh.runMinutes(6 * 60);
        assertEquals(List.of(), payments.errors());
    }

    private void runWithoutExcess(int minutes, Restart restart) {
        for (int minute = 1; minute <= minutes; minute++) {
            mesh.runMinutes(1);
            for (Node holder : holders) {
                for (Node party : parties) {
                    long excess = holder.money.books().own().freeMicros(mesh.peer(party.place))
                            - payments.trueMicros(party.place);
                    assertTrue(excess <= 0, holder.name + " gives " + party.name + " too much in minute " + minute);
                }
                if (minute % 100 == 10 * holder.place) {
                    restart.action.accept(holder);
                }
            }
        }
    }

    private static void setAsleep(List<Node> nodes, boolean isAsleep) {
        nodes.forEach(node -> node.isAsleep = isAsleep);
    }
}
