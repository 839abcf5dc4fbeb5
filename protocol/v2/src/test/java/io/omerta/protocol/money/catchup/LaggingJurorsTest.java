package io.omerta.protocol.money.catchup;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.journal.CatchUpEntry;
import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaggingJurorsTest {
    private final LedgerFixture at = LedgerFixture.online(1);
    private final Hash old = Hash.ofWords(1, 2, 3, 4);
    private LaggingJurors jurors = started(List.of());

    private LaggingJurors started(List<JournalEntry> entries) {
        LaggingJurors next = new LaggingJurors(at.ledger, new DoubtedAccounts(at.ledger, at), at.disk.journal, at);
        entries.forEach(entry -> next.apply((CatchUpEntry.Lagging) entry));
        return next;
    }

    private boolean lagsAfterNaming(int account, Hash last) {
        jurors.note(at.peer(9), at.peer(account), last, last.equals(old));
        return jurors.without(Map.of(at.peer(9), new Balance(last, 0))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void patienceEndsAfterAWeekOfDailyRestartsAndOnlyForThatAccount(boolean compacts) {
        for (int day = 0; day < 9; day++) {
            assertEquals(day < 7, lagsAfterNaming(0, old), "day " + day);
            at.passMinutes(24 * 60);
            Checkpoint out = new Checkpoint();
            jurors.checkpoint(out);
            jurors = started(compacts ? RecordingJournal.decoded(out) : at.disk.entries);
        }
        assertTrue(lagsAfterNaming(2, old));
    }

    @Test
    void aJurorCountsAgainAtOnceUnlessItHadToOpenTheAccount() {
        Struct first = at.lock(0, null, 2, CR);
        Struct last = at.lock(0, first, 2, CR);
        at.receive(first, last);
        at.passMinutes(61);
        assertTrue(lagsAfterNaming(0, at.id(first)));
        assertFalse(lagsAfterNaming(0, at.id(last)));

        assertTrue(lagsAfterNaming(0, old));
        assertTrue(lagsAfterNaming(0, at.id(last)));
        at.passMinutes(140);
        assertFalse(lagsAfterNaming(0, at.id(last)));
    }
}
