package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What peer 1 does with its only juror's answers, and keeps of them across restarts. */
class FindingsTest {
    private final LoneNode node = new LoneNode(1);
    private final LedgerFixture at = node.at;
    private final Struct income = at.lock(0, null, 1, 30 * CR);

    private ValueList word(Struct lock, long micros) {
        return ValueList.of(Struct.of(
                MoneyForms.WORD.shape(), at.id(lock), new Value.Int(micros), new Value.Int(micros), Value.Bool.TRUE));
    }

    private ValueList balance(Struct last, long micros) {
        return ValueList.of(Struct.of(MoneyForms.BALANCE.shape(), at.peer(0), at.id(last), new Value.Int(micros)));
    }

    private void earn() {
        node.receive(income, at.closing(0, income, 1, 30 * CR));
        node.runMinutes(61);
    }

    private void learnOfTheOtherSide() {
        Struct conflicting = at.lock(0, null, 2, CR);
        node.receive(conflicting);
        node.runWithJury(15, word(conflicting, CR), ValueList.EMPTY);
    }

    @Test
    void disputedIncomeIsHeldUntilItsOwnerReleasesIt() {
        earn();
        learnOfTheOtherSide();
        node.acrossRestarts(() -> {
            assertEquals(
                    new DisputedIncome(
                            List.of(new DisputedIncome.Payment(at.id(income), at.peer(0), 30 * CR, at.peers(9), false)),
                            30 * CR,
                            0,
                            OptionalLong.empty()),
                    DisputedIncome.of(node.money));
            assertEquals(0, node.money.wallet().freeMicros());
        });
        node.money.releaseDisputed();
        node.acrossRestarts(() -> assertEquals(30 * CR, node.money.wallet().freeMicros()));
        assertEquals(30 * CR, DisputedIncome.of(node.money).micros());
        node.money.trust(at.peer(8), CR);
        node.money.trust(at.peer(9), 0);
        assertEquals(0, DisputedIncome.of(node.money).micros());
    }

    @Test
    void whatWasSpentOfItIsAShortfallWithADeadline() {
        earn();
        Struct spent = at.lock(1, null, 3, 10 * CR);
        node.receive(spent);
        learnOfTheOtherSide();
        long deadline = at.fields(spent).deadlineSeconds();
        assertEquals(10 * CR + 10_000, DisputedIncome.of(node.money).shortfallMicros());
        assertEquals(OptionalLong.of(deadline), DisputedIncome.of(node.money).deadlineSeconds());
        node.skipSeconds(deadline - at.seconds());
        assertEquals(OptionalLong.empty(), DisputedIncome.of(node.money).deadlineSeconds());
    }

    @Test
    void aPaymentThatWasMissedIsAdoptedAndPassedOn() {
        node.skipSeconds(5 * HOUR);
        node.receive(income, at.closing(0, income, 1, CR));
        node.runWithJury(5, word(income, CR), ValueList.EMPTY);
        assertEquals(word(income, CR), node.call("own_words", ValueList.of(at.id(income))));
        node.acrossRestarts(() -> assertEquals(CR, node.money.mine(0).freeMicros(at.peer(1))));
    }

    @Test
    void anAccountIsOpenedWithTheRequestedLockAndItsAncestorsAreGossiped() {
        node.skipSeconds(3 * DAY);
        Struct ancestor = at.lock(0, income, 4, CR);
        Struct last = at.lock(0, ancestor, 2, CR);
        node.runWithJury(8, ValueList.EMPTY, balance(last, 7 * CR));
        assertTrue(node.sent.stream().anyMatch(message -> message.wanted().contains(Mark.of(at.id(last)))));
        assertEquals(ValueList.EMPTY, node.call("own_balances", ValueList.of(at.peer(0))));
        node.receive(at.writer(2).signed((Struct) last.get(0), List.of()));
        assertEquals(0, node.money.heldLocks());
        node.receive(last, ancestor);
        node.money.announce(node.nowMillis());
        assertTrue(node.sent.stream().anyMatch(message -> message.news().contains(Mark.of(at.id(ancestor)))));
        node.runWithJury(15, ValueList.EMPTY, balance(last, 7 * CR));
        assertEquals(balance(last, 7 * CR), node.call("own_balances", ValueList.of(at.peer(0))));
        assertTrue(LedgerProgress.of(node.money).hasReports());
        node.acrossRestarts(() -> {
            assertEquals(7 * CR, node.money.books().own().freeMicros(at.peer(0)));
            assertEquals(2, node.money.heldLocks());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAccountIsNotOpenedWhileTheNodeServesIt(boolean isClosed) {
        node.skipSeconds(3 * DAY);
        Struct served = at.lock(0, null, 1, CR);
        Struct last = at.lock(0, served, 2, 2 * FUNDS);
        node.receive(served);
        if (isClosed) {
            node.receive(at.closing(0, served, 1, CR));
        }
        node.runWithJury(8, ValueList.EMPTY, balance(last, 0));
        node.receive(last);
        assertEquals(isClosed, node.money.books().isKnown(at.id(last)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderLastLockIsTakenOnlyUntilTheJuryHasAgreed(boolean hasAgreed) {
        node.skipSeconds(3 * DAY);
        Struct older = at.lock(0, income, 2, CR);
        node.skipSeconds(1);
        Struct newer = at.lock(0, null, 3, CR);
        node.receive(newer);
        node.runMinutes(61);
        if (hasAgreed) {
            node.runWithJury(15, ValueList.EMPTY, balance(newer, 99 * CR - 10_000));
        }
        node.receive(older);
        node.runWithJury(15, ValueList.EMPTY, balance(older, 0));
        node.receive(older);
        assertEquals(!hasAgreed, node.money.books().isKnown(at.id(older)));
    }
}
