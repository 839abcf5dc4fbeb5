package io.omerta.node.service;

import io.omerta.node.database.DiskStore;
import io.omerta.node.file.DurableFile;
import io.omerta.node.migration.Carried;
import io.omerta.node.migration.V2Departure;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.ScratchFiles;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.V2Journal;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Turns a stopped folder of protocol v2 into one of v3. Once its terms name a base that it has, each start does this before anything else.
 * All steps read the old journal and give the same result, so a start after a crash or a full disk simply repeats them.
 */
final class V2Switch {
    /** What is on the disk, in this order. */
    enum Step {
        OLD_JOURNAL_KEPT,
        JOURNAL_REPLACED,
        SWITCHED
    }

    private V2Switch() {}

    /** Decides the switch, for a folder that has the base. Programs without protocol v3 refuse the folder from here on. */
    static void decide(NodeFolder folder, Hash base) {
        NetworkTerms terms = folder.networkTerms();
        if (terms.base() == null) {
            new MigrationFiles(folder).forgetEarlierSwitch();
            TermsFile.write(folder.terms(), terms.expecting(base));
        }
    }

    static void finish(RunningNode.Start start, Consumer<Step> progress) throws IOException {
        NodeFolder folder = start.folder();
        MigrationFiles files = new MigrationFiles(folder);
        Optional<BaseDocument> base = files.maySwitch()
                ? Optional.ofNullable(folder.networkTerms().base()).flatMap(files::base)
                : Optional.empty();
        if (base.isEmpty()) {
            return;
        }
        start.log().info("switching to protocol v3");
        try (FileJournal journal = FileJournal.open(folder.journal(), folder.synced());
                ScratchFiles scratch = new ScratchFiles()) {
            if (journal.isDoubtful()) {
                folder.origin().doubt();
            }
            if (!Files.exists(files.formerJournal())) {
                keep(journal.readAll(), files.formerJournal());
            }
            progress.accept(Step.OLD_JOURNAL_KEPT);

            List<byte[]> former = FileJournal.read(files.formerJournal());
            LivePeer.Self self =
                    PeerSetup.self(folder, folder.identity(start.passphrase(), new SecureRandom()), start.config());
            Peer past = self.using(scratch).past(former);
            MoneyNode ledger = ProtocolV2.money(past).orElseThrow();
            Carried carried =
                    V2Departure.of(ledger, past.chain().history(), V2Reserve.micros(past), self.identity(), base.get());
            if (V2Departure.mayHaveForgotten(ledger, base.get()) || DiskStore.existsIn(folder.root())) {
                // The node may have run protocol v3 before. It must not sign a rival of a block, list or seal of that
                // time.
                folder.origin().doubt();
            }
            journal.replace(V2Journal.withoutLedger(past, former));
            progress.accept(Step.JOURNAL_REPLACED);

            files.write(carried);
            progress.accept(Step.SWITCHED);
        }
    }

    /** Writes the entries anew: opening the journal's file a second time would release its lock. */
    private static void keep(List<byte[]> entries, Path file) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + DurableFile.DRAFT);
        Files.deleteIfExists(draft);
        try {
            try (FileJournal copy = FileJournal.open(draft)) {
                copy.appendAll(entries);
                copy.sync();
            }
            DurableFile.rename(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
