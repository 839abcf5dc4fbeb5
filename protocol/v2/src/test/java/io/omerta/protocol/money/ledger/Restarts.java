package io.omerta.protocol.money.ledger;

import io.omerta.protocol.money.journal.Checkpoint;
import io.omerta.protocol.money.journal.Journal;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.RecordingJournal;
import io.omerta.protocol.money.journal.SignatureEntry;
import java.util.List;
import java.util.function.Consumer;

/** The signatures of a fixture as they are, after a replay of the journal, and after a replay of a checkpoint. */
final class Restarts {
    private Restarts() {}

    static void forEach(LedgerFixture at, int self, Consumer<OwnSignatures> check) {
        Checkpoint out = new Checkpoint();
        at.signatures.checkpoint(out);
        at.signatures.sessions().checkpoint(out);
        for (List<JournalEntry> entries : List.of(at.disk.entries, RecordingJournal.decoded(out))) {
            OwnSignatures next = new OwnSignatures(at.ledger, at.writer(self), at, new Journal(), at);
            entries.stream()
                    .filter(SignatureEntry.class::isInstance)
                    .map(SignatureEntry.class::cast)
                    .forEach(next::replay);
            check.accept(next);
        }
        check.accept(at.signatures);
    }
}
