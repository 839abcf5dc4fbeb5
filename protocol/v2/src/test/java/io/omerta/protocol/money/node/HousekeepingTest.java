package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.OnlineEntry;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node does by itself at its start and its ticks. */
class HousekeepingTest {
    private final LoneNode node = new LoneNode(1);
    private final LedgerFixture at = node.at;
    private final Struct first = at.lock(0, null, 1, CR);
    private final Struct second = at.lock(0, first, 2, CR);

    private long balance() {
        return node.money.books().own().freeMicros(at.peer(1));
    }

    private void restartCarrying(long afterSeconds, long micros) {
        node.setup = node.setup.withCarried(new CarriedBalances(
                at.seconds() + afterSeconds, new TreeMap<>(Map.of(at.peer(0), -micros, at.peer(1), micros))));
        node.restart();
    }

    @Test
    void carriedBalancesAreAddedOnceAtTheirTimeAndReplacedByALaterList() {
        node.receive(first);
        restartCarrying(60, 5);
        assertEquals(0, balance());
        node.runMinutes(1);
        node.acrossRestarts(() -> assertEquals(5, balance()));
        restartCarrying(0, 3);
        node.acrossRestarts(() -> assertEquals(3, balance()));
    }

    @Test
    void anExpiredLockIsForgottenByEveryPart() {
        node.receive(first, second);
        node.call("own_closing", at.id(first), new Value.Int(0));
        node.money.answers().vote(at.peer(9), at.id(first), Optional.of(true));
        node.runMinutes(0);
        node.skipSeconds(2 * DAY);
        node.runMinutes(180);
        assertEquals(1, node.money.heldLocks());
        assertFalse(node.money.signatures().claims().hasClosed(at.id(first)));
        assertEquals(Map.of(), node.money.answers().votes(at.id(first)));
        assertEquals(Set.of(), node.money.risk().trades().locks());
    }

    @Test
    void aWaitingLockEntersAtTheTickAfterItsMoney() {
        Struct spending = at.lock(1, null, 2, 5);
        node.receive(first, at.closing(0, first, 1, CR), spending);
        node.runMinutes(60);
        assertEquals(1, node.money.waiting());
        node.skipSeconds(60);
        node.money.tick(node.nowMillis());
        assertTrue(node.observed.contains(spending));
    }

    @Test
    void aMissingPredecessorIsRequestedAndAForgeryReported() {
        node.receive(second, at.writer(2).signed((Struct) first.get(0), List.of()));
        assertEquals(List.of(Mark.of(at.id(first))), node.sent.get(0).wanted());
        assertEquals(List.of(StatementRefusal.FALSE), node.observed);
    }

    @Test
    void aNewStatementIsAnnouncedOnceAndATickGreets() {
        node.receive(first);
        assertTrue(node.money.hasNews());
        node.money.announce(node.nowMillis());
        assertFalse(node.money.hasNews());
        node.runMinutes(0);
        assertEquals(
                List.of(1, 0),
                node.sent.stream().map(message -> message.news().size()).toList());
    }

    @Test
    void aRestartEndsTheTimeOnline() {
        node.receive(first);
        node.runMinutes(59);
        assertTrue(node.money.isAwake());
        node.restart();
        assertFalse(node.money.isAwake());
        node.skipSeconds(120);
        assertFalse(node.money.books().isQuiet(at.id(first)));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "14, false"})
    void aSoleFounderStaysOnlineAloneOnlyWithoutAGracePeriod(long graceDays, boolean isOnline) {
        node.setup = MoneySetup.ofNode(
                node.setup.terms().withGrace(graceDays * DAY, 0), new TreeMap<>(), CR, MoneyChoices.DEFAULT);
        node.journal.clear();
        node.restart();
        node.runMinutes(0);
        node.skipSeconds(HOUR);
        node.money.tick(node.nowMillis());
        assertEquals(isOnline, node.money.isAwake());
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 1"})
    void aRestoredNodeTakesARecalledLockUntilItExpires(long late, int held) {
        Struct own = at.lock(1, null, 2, 5);
        node.receive(first, at.closing(0, first, 1, CR));
        node.runMinutes(61);
        at.passSeconds(at.fields(own).keptUntilSeconds() - at.seconds() + late);
        node.journal.addAll(RestoredAccount.journal(node.nowMillis(), node.nowMillis(), false, List.of()));
        node.journal.add(MoneyNode.recalled(StatementReader.encode(own), node.nowMillis()));
        node.restart();
        node.runMinutes(0);
        assertEquals(held, node.money.heldLocks());
    }

    @Test
    void aWaitingLockThatExpiresLeavesItsSiblingWaiting() {
        Struct later = at.amended(0, second, "serve_until", new Value.Timestamp(node.nowMillis() + 5_000L * HOUR));
        node.receive(second, later);
        node.skipSeconds(10 * HOUR);
        node.runMinutes(0);
        node.skipSeconds(19 * HOUR);
        node.runMinutes(0);
        assertEquals(1, node.money.waiting());
        node.money.hear(first);
        assertTrue(node.money.books().isKnown(at.id(later)));
    }

    @Test
    void theAllowanceGrowsWithTheTimeOnline() {
        node.journal.add(EntryCodec.encode(new OnlineEntry.Online(at.seconds())));
        at.passSeconds(300 * HOUR);
        node.journal.add(EntryCodec.encode(new OnlineEntry.StillOnline(at.seconds())));
        node.restart();
        node.runMinutes(0);
        assertEquals(6 * CR, node.money.wallet().allowanceMicros());
    }
}
