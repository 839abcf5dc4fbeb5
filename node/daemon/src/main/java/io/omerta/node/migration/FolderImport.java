package io.omerta.node.migration;

import io.omerta.importer.ImportException;
import io.omerta.importer.Imported;
import io.omerta.importer.Importer;
import io.omerta.node.database.DiskStore;
import io.omerta.node.file.DurableFile;
import io.omerta.node.folder.MigrationFiles;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.identity.Identity;
import io.omerta.node.ledger.JournalOwner;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.node.rent.consumer.ImportedRentals;
import io.omerta.node.store.ChainArchive;
import io.omerta.node.store.FileJournal;
import io.omerta.node.store.JournalException;
import io.omerta.node.wallet.PastMoney;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Imports a stopped folder of protocol v1 or v2, and switches it to its network's base once it has that. This is the only caller of the
 * {@link Importer}. Every step reads the old journal and gives the same result, so a start after a crash or a full disk simply repeats them.
 */
public final class FolderImport {

    /** The first byte of an entry of v2's ledger. No journal has one after an import. */
    private static final byte OLD_LEDGER = 5;

    private final NodeFolder folder;
    private final MigrationFiles files;
    private final Supplier<Identity> identity;

    public FolderImport(NodeFolder folder, Supplier<Identity> identity) {
        this.folder = folder;
        this.files = new MigrationFiles(folder);
        this.identity = identity;
    }

    public FolderImport(NodeFolder folder, char @Nullable [] passphrase) {
        this(folder, () -> folder.identity(passphrase, new SecureRandom()));
    }

    /**
     * Takes the steps that are due.
     *
     * @param warn is told of an import, and of what is left out
     * @throws NodeRefusedException if the old journal cannot be read; nothing has changed then
     */
    public void run(Consumer<String> warn) throws IOException {
        if (TermsFile.isOfCreatedNetwork(folder.terms())) {
            return;
        }
        NetworkTerms terms = folder.networkTerms();
        if (!terms.awaitsBase()) {
            rememberPayments(terms, warn);
            store(terms);
            return;
        }
        boolean isDue = isDue();
        boolean isKept = isKept();
        Optional<BaseDocument> base = Optional.ofNullable(terms.base()).flatMap(files::base);
        if (!isDue && base.isEmpty()) {
            store(terms);
            return;
        }
        // Opening the journal would cut off its damaged end, so it is read first.
        List<byte[]> former = formerEntries();
        Importer importer = read(terms, former);
        try (FileJournal journal = FileJournal.open(folder.journal(), folder.synced())) {
            if (journal.isDoubtful() || DiskStore.existsIn(folder.root())) {
                // With a history the node has run on a base before, and must not sign a rival of a list or seal of that
                // time.
                folder.origin().doubt();
            }
            if (isDue) {
                if (!former.isEmpty()) {
                    warn.accept(
                            "importing the journal of an earlier release, which is kept as " + files.formerJournal());
                }
                if (!isKept) {
                    makeRoom(journal, former);
                }
                replace(journal, former, importer.result(), terms);
            }
            base.ifPresent(document -> switchTo(document, importer, terms));
        }
    }

    /** Whether a folder without a base has yet to be imported. Its journal is of no use to a peer until then. */
    public boolean isDue() {
        return !files.isImported() || isOverwritten();
    }

    /** Whether the files of an older backup were copied over an imported folder. */
    private boolean isOverwritten() {
        return TermsFile.isOfEarlierProtocol(folder.terms())
                && (files.isImported() || Files.exists(files.formerJournal()))
                && entriesOf(folder.journal()).stream().anyMatch(entry -> entry.length > 0 && entry[0] == OLD_LEDGER);
    }

    /** Sets aside what an earlier import has left. */
    private void makeRoom(FileJournal journal, List<byte[]> former) {
        if (journal.readAll().size() != former.size()) {
            throw NodeRefusedException.passing(
                    folder.journal() + ": a node has written to it meanwhile; start again", null);
        }
        if (files.isImported() || Files.exists(files.formerJournal())) {
            folder.origin().doubt();
        }
        files.setAside(MigrationFiles.CARRIED, MigrationFiles.IMPORTED, MigrationFiles.FORMER_JOURNAL);
    }

    /** The terms come first, since they keep earlier releases from running on the new journal. */
    private void replace(FileJournal journal, List<byte[]> former, Imported imported, NetworkTerms terms)
            throws IOException {
        store(terms);
        if (!Files.exists(files.formerJournal())) {
            keep(former, files.formerJournal());
        }
        journal.replace(imported.journal());
        ImportedRentals.bill(folder.root().resolve("rented"), imported.rentalMicros());
        files.write(PastMoney.of(imported.chain().owner(), imported));
    }

    private void switchTo(BaseDocument base, Importer importer, NetworkTerms terms) {
        if (importer.mayHaveForgotten(base)) {
            folder.origin().doubt();
        }
        files.write(importer.carried(base, folder.isCopy()));
        store(terms.on(base));
    }

    /** Release 0.5 has kept no past payments when it switched. The ledger does not need them. */
    private void rememberPayments(NetworkTerms terms, Consumer<String> warn) {
        if (!files.isImported() && Files.exists(files.formerJournal())) {
            try {
                Imported imported =
                        read(terms, entriesOf(files.formerJournal())).result();
                files.write(PastMoney.of(imported.chain().owner(), imported).withoutTrust());
            } catch (NodeRefusedException e) {
                warn.accept("payments from before the base are not shown: "
                        + Objects.requireNonNullElse(e.getCause(), e).getMessage());
            }
        }
    }

    private void store(NetworkTerms terms) {
        if (!TermsFile.holds(folder.terms(), terms)) {
            TermsFile.write(folder.terms(), terms);
        }
    }

    /** Decides the switch of a folder that has this base. The next start carries it out. */
    static void decide(NodeFolder folder, Hash base) {
        new MigrationFiles(folder).setAside(MigrationFiles.CARRIED);
        TermsFile.write(folder.terms(), folder.networkTerms().expecting(base));
    }

    /**
     * Reads what an import would, and changes nothing.
     *
     * @throws NodeRefusedException if that fails
     */
    public void check(NetworkTerms terms) {
        var unused = read(terms, formerEntries());
    }

    /** The base that this node would take as the steward of a list. */
    Importer.TakenBase base(NetworkTerms terms, Membership list) {
        Importer importer = read(terms, formerEntries());
        try {
            return importer.base(list, audits());
        } catch (ImportException e) {
            throw new NodeRefusedException("no base can be taken from this node's ledger: " + e.getMessage(), e);
        }
    }

    /** What the node has stored of the chains of those who held a reserve. A damaged file counts as not read. */
    private Map<PeerId, Importer.Audit> audits() {
        Map<PeerId, Importer.Audit> audits = new TreeMap<>();
        for (String file : files.audits()) {
            Path audit = folder.root().resolve(file);
            String name = audit.getFileName().toString();
            if (!name.endsWith(".read")) {
                try {
                    audits.put(
                            PeerId.ofHex(name),
                            new Importer.Audit(
                                    FileJournal.read(audit), Files.exists(audit.resolveSibling(name + ".read"))));
                } catch (JournalException damaged) {
                    audits.put(PeerId.ofHex(name), new Importer.Audit(List.of(), false));
                }
            }
        }
        return audits;
    }

    /** The entries of the old journal, wherever that is now. */
    public List<byte[]> formerEntries() {
        return entriesOf(formerFile());
    }

    private Path formerFile() {
        return isKept() ? files.formerJournal() : folder.journal();
    }

    private boolean isKept() {
        return (files.isImported() || Files.exists(files.formerJournal())) && !isOverwritten();
    }

    private List<byte[]> entriesOf(Path file) {
        try {
            return file.equals(folder.journal())
                    ? FileJournal.inspect(file, folder.synced()).entries()
                    : FileJournal.read(file);
        } catch (JournalException e) {
            if (e.isPassing()) {
                throw NodeRefusedException.passing(String.valueOf(e.getMessage()), e);
            }
            // The rest of its message is advice for a journal in use.
            throw unreadable(String.valueOf(e.getMessage()).split("; ", 2)[0], e);
        }
    }

    private Importer read(NetworkTerms terms, List<byte[]> entries) {
        NodeIdentity self = NodeFolder.inProtocol(identity.get().signer());
        JournalOwner.require(self.peerId(), formerFile(), entries);
        Chain first = folder.chainOf(self).withArchive(new ChainArchive(folder.root(), self.peerId()));
        try {
            return Importer.read(self, first, TermsFile.encodeAsBefore(terms), entries);
        } catch (ImportException e) {
            throw unreadable(formerFile() + ": " + e.getMessage(), e);
        }
    }

    private NodeRefusedException unreadable(String what, RuntimeException cause) {
        return new NodeRefusedException(
                what
                        + ". It cannot be imported, and stays as it is. Restore a backup into a new folder, or else this node's keys: "
                        + "\"omerta node restore " + folder.root() + " --data NEW --invite -\"",
                cause);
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
