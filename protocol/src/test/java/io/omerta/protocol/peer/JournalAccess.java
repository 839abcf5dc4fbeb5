package io.omerta.protocol.peer;

import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.language.source.Source;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.transaction.ShippedTransactions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What tests of whole peers need from within this package. */
public final class JournalAccess {
    private JournalAccess() {}

    /** Release 0.5 lacked the last revision of these texts. */
    public static List<TransactionSpec> transactionsOfRelease05() {
        return Stream.of(ShippedTransactions.values())
                .map(shipped -> EarlierSessions.TEXTS.transaction(shipped.id()).orElseThrow())
                .map(file -> Source.of(file.name(), file.text().replace("is_revised(5)", "false")))
                .map(file -> TransactionSpec.compile(
                        Checker.check(file, EarlierSessions.TEXTS).requireModel()))
                .toList();
    }

    /** The present texts as they decided before a revision. */
    public static List<TransactionSpec> transactionsBefore(int revision) {
        return Stream.of(ShippedTransactions.values())
                .map(ShippedTransactions::source)
                .map(file -> Source.of(file.name(), file.text().replace("is_revised(" + revision + ")", "false")))
                .map(file -> TransactionSpec.compile(
                        Checker.check(file, ShippedTransactions.imports()).requireModel()))
                .toList();
    }

    /** The same journal as release 0.5 would have written it. */
    public static List<byte[]> asOfRelease05(List<byte[]> journal) {
        PeerJournal parts = PeerJournal.split(journal);
        return new ArrayList<>(new PeerJournal(parts.sessions(), List.of(), parts.members()).joined());
    }

    public static JournalThinning thinning(Peer.Setup setup, long batchBytes) {
        return new JournalThinning(setup, batchBytes);
    }
}
