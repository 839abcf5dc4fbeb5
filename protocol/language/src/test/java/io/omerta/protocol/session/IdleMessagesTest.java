package io.omerta.protocol.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.envelope.ReplayWindow;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import org.junit.jupiter.api.Test;

/** Free names send messages that move nothing, to the sessions of others and to sessions that there are not. */
class IdleMessagesTest {
    private static Errands bounded(long bytes) {
        return new Errands(SessionLimits.DEFAULT.withIdleBytes(bytes));
    }

    private static Hash confirmAmidAThousandNames(Errands node) {
        Hash session = node.ask(0, 0);
        for (int name = 1; name <= ReplayWindow.ENTRIES_MAX + 10; name++) {
            node.send(name, session, "CONFIRM", ByteString.EMPTY);
        }
        return node.send(0, session, "CONFIRM", ByteString.EMPTY);
    }

    @Test
    void aThousandNamesDoNotMakeASessionDeaf() {
        Errands node = bounded(4 << 20);
        Hash session = confirmAmidAThousandNames(node);
        assertEquals("CONFIRMED", node.state(session));
        assertTrue(node.refusals.contains(SessionRefusal.TOO_MANY_IDLE));
        node.restart();
        assertEquals("CONFIRMED", node.state(session));
    }

    @Test
    void withoutTheBoundTheyDo() {
        Errands node = bounded(0);
        assertEquals("OPENED", node.state(confirmAmidAThousandNames(node)));
        assertTrue(node.refusals.contains(SessionRefusal.NOT_ADMITTED));
    }

    @Test
    void messagesThatWaitAreBoundedAlsoAfterARestartAndEachSessionHasRoomForSome() {
        Errands node = bounded(50_000);
        for (int name = 0; name < 200; name++) {
            node.hint(name, node.session(0, 0));
        }
        int entries = node.journal.size();
        assertTrue(entries > 40 && entries < 100, entries + " entries");
        node.restart();
        node.hint(200, node.session(0, 0));
        assertEquals(entries, node.journal.size());
        assertEquals("IDLE", node.state(node.hint(201, node.session(0, 1))));
    }

    @Test
    void whatASessionHasTakenIsFreeAgainWhenItIsGone() {
        Errands node = bounded(300_000);
        for (int name = 0; name < 1_000; name++) {
            node.hint(name, node.session(name, 0));
        }
        int entries = node.journal.size();
        for (int name = 0; name < 50; name++) {
            node.hint(name, node.session(0, 1));
        }
        assertEquals(entries + 50, node.journal.size());
    }
}
