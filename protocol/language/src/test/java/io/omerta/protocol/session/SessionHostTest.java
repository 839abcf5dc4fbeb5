package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node does about the inputs of its sessions, whatever the transaction: bounds, restarts, commands. */
class SessionHostTest {
    private static final SessionLimits LIMITS = SessionLimits.DEFAULT;

    private final Errands node = new Errands(LIMITS);

    private Hash confirmed(int stranger) {
        return node.send(stranger, node.ask(stranger, 0), "CONFIRM", ByteString.EMPTY);
    }

    @Test
    void onePeerCanBeginOnlySoManySessions() {
        for (int i = 0; i < LIMITS.perPeerMax() + 5; i++) {
            node.ask(0, i);
        }
        assertEquals(5, node.count(SessionRefusal.TOO_MANY_SESSIONS));
        assertEquals("CONFIRMED", node.state(confirmed(1)));
    }

    @Test
    void eachPeerHasItsOwnLimitAmongManyOthersAndAgainWhenItsSessionsHaveEnded() {
        for (int round = 1; round <= 2; round++) {
            for (int i = 1; i < 200; i++) {
                node.ask(i, round);
            }
            for (int i = 0; i < LIMITS.perPeerMax() + 1; i++) {
                node.ask(0, 100 * round + i);
            }
            assertEquals(round, node.count(SessionRefusal.TOO_MANY_SESSIONS));
            node.outwait();
        }
    }

    @Test
    void sessionsThatHaveEndedMakeRoom() {
        for (int i = 0; i < LIMITS.perPeerMax(); i++) {
            node.ask(0, i);
        }
        node.outwait();
        assertEquals("OPENED", node.state(node.ask(0, 1_000)));
    }

    @Test
    void atAFullNodeTheOldestSessionThatWasOnlyOpenedGivesWay() {
        Hash first = node.ask(0, 0);
        Hash second = node.ask(1, 0);
        for (int i = 2; i < LIMITS.sessionsMax() + 1; i++) {
            node.ask(i, 0);
        }
        assertEquals("", node.state(first));
        assertEquals("OPENED", node.state(second));
        assertEquals(0, node.count(SessionRefusal.TOO_MANY_SESSIONS));
    }

    @Test
    void whoeverOpenedMostSessionsGivesWayFirst() {
        Hash first = node.ask(0, 0);
        Hash greedy = node.ask(1, 0);
        node.ask(1, 1);
        for (int i = 2; i < LIMITS.sessionsMax(); i++) {
            node.ask(i, 0);
        }
        assertEquals("OPENED", node.state(first));
        assertEquals("", node.state(greedy));
    }

    @Test
    void aSessionThatIsUnderWayDoesNotGiveWay() {
        Hash session = confirmed(0);
        for (int i = 1; i < 2 * LIMITS.sessionsMax(); i++) {
            node.ask(i, 0);
        }
        assertEquals("CONFIRMED", node.state(session));
    }

    @Test
    void whatGaveWayLeavesNoTimer() {
        for (int i = 0; i < LIMITS.sessionsMax() + 1; i++) {
            node.ask(i, 0);
        }
        node.outwait();
        assertEquals(0, node.count(SessionRefusal.NO_TIMER));
    }

    @Test
    void whatGaveWayIsGoneAfterARestartToo() {
        for (int i = 0; i < LIMITS.sessionsMax() + 1; i++) {
            node.ask(i, 0);
        }
        node.restart();
        assertEquals("", node.state(node.session(0, 0)));
        assertEquals("OPENED", node.state(node.session(LIMITS.sessionsMax(), 0)));
    }

    @Test
    void whatTheNodeItselfBeginsHasRoomAlways() {
        for (int i = 0; i < LIMITS.sessionsMax(); i++) {
            confirmed(i);
        }
        assertEquals("", node.state(node.ask(LIMITS.sessionsMax(), 0)));
        assertNotNull(node.begin(0));
    }

    @Test
    void aMessageThatMovesNothingLeavesNothing() {
        assertEquals("", node.state(node.send(0, node.session(0, 0), "ASK", ByteString.EMPTY)));
        assertEquals(List.of(), node.journal);
    }

    @Test
    void earlyMessagesWaitWithinBounds() {
        for (int i = 0; i < LIMITS.perPeerMax() + 7; i++) {
            node.hint(0, node.session(0, i));
        }
        assertEquals(7, node.count(SessionRefusal.TOO_MANY_SESSIONS));
        assertEquals("CONFIRMED", node.state(node.ask(0, 0)));
    }

    @Test
    void theOldestEarlyMessagesGiveWay() {
        for (int i = 0; i <= LIMITS.pendingMax(); i++) {
            node.hint(i, node.session(i, 0));
        }
        assertEquals("", node.state(node.session(0, 0)));
        assertEquals("IDLE", node.state(node.session(1, 0)));
        assertEquals(0, node.count(SessionRefusal.TOO_MANY_SESSIONS));
    }

    @Test
    void anEndedSessionIsNotBegunAgain() {
        node.ask(0, 0);
        node.outwait();
        assertEquals("", node.state(node.ask(0, 0)));
        assertEquals(1, node.count(SessionRefusal.FINISHED));
    }

    @Test
    void bytesOfAnyKindAreOnlyCounted() {
        node.take(new Input.MessageReceived(0, new byte[] {1, 2, 3}));
        node.take(new Input.MessageReceived(0, new byte[LIMITS.messageBytesMax() + 1]));
        node.take(new Input.Command("dance", new byte[0]));
        node.take(new Input.TimerFired(12));
        assertEquals(
                List.of(
                        SessionRefusal.NOT_ADMITTED,
                        SessionRefusal.TOO_LARGE,
                        SessionRefusal.BAD_COMMAND,
                        SessionRefusal.NO_TIMER),
                node.refusals);
    }

    @Test
    void aTriggerOfAnUnknownRoleOrTransactionIsRefused() {
        for (SessionKey key : List.of(
                new SessionKey("90", node.session(0, 0), "Banker"),
                new SessionKey("99", node.session(0, 0), "Client"))) {
            node.take(new SessionCommand.Trigger(key, "ask", List.of()).toInput());
        }
        assertEquals(2, node.count(SessionRefusal.UNKNOWN_MACHINE));
    }

    @Test
    void aRecordedBlockIsKeptOverARestart() {
        Struct note = Struct.of(StructShape.of("NOTE", "text"), new Text("kept"));
        node.take(new SessionCommand.Record(note).toInput());
        Chain chain = node.host.chain();
        assertEquals(note, chain.head().body());
        node.restart();
        assertEquals(chain, node.host.chain());
    }

    @Test
    void aCommandThatWouldBreakTheChainIsRefused() {
        node.take(new SessionCommand.Record(node.host.chain().head().body()).toInput());
        assertEquals(List.of(SessionRefusal.BAD_COMMAND), node.refusals);
    }

    @Test
    void theJournalHoldsAnInputBeforeItsMessagesLeave() {
        node.begin(0);
        assertEquals(List.of("append", "send"), node.effects);
    }

    @Test
    void aJournalOfAnotherKindIsNotBelieved() {
        node.journal.add(new byte[] {1});
        assertThrows(IllegalArgumentException.class, node::restart);
    }

    @Test
    void nobodyCanGuessANonceFromAnother() {
        Value first = node.begin(0).variable("nonce");
        assertNotEquals(first, node.begin(1).variable("nonce"));
        assertEquals(32, ((ByteString) first).length());
    }

    @Test
    void aRevisionHoldsInAReplayOnlyWhereItWasAskedFor() {
        Value five = new Value.Int(5);
        Answers before = Answers.live();
        before.answer(() -> five);
        Answers replayed = Answers.replayed(before.heard());
        assertFalse(replayed.isRevised(five));
        assertEquals(five, replayed.answer(() -> Value.Absent.INSTANCE));
        Answers after = Answers.live();
        assertTrue(after.isRevised(five));
        assertTrue(Answers.replayed(after.heard()).isRevised(five));
    }
}
