package io.omerta.node.ledger;

import io.omerta.node.database.DamagedHistoryException;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.OldStore;
import io.omerta.node.database.StoreDump;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.peer.v3.Rebuild;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.store.Codec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The work on a node's whole store: to open, rebuild, check and back it up. */
public final class NodeHistory {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(10).toNanos();
    private static final String OWNER = "host.owner";

    /**
     * What a rebuild has found.
     *
     * @param statements that could be read
     * @param hasAllNotes whether the owner's trust limits and the like could be read too
     */
    record Rebuilt(long statements, boolean hasAllNotes) {}

    private final Path root;
    private final StoreFolders folders;
    private final LivePeer.Self self;

    public NodeHistory(NodeFolder folder, LivePeer.Self self) {
        this.root = folder.root();
        this.folders = new StoreFolders(root);
        this.self = self;
    }

    /** @throws DamagedHistoryException also for what only the peer's start would have found */
    public DiskStore open() {
        return checked(DiskStore.open(root));
    }

    /** The same without changing anything. The node may be running. */
    public DiskStore read() {
        return checked(DiskStore.read(root));
    }

    private DiskStore checked(DiskStore store) {
        try {
            String owner = self.identity().peerId().toHex() + " in "
                    + self.terms().network().id().toHex();
            if (!store.summary(OWNER, Codec.TEXT, Codec.TEXT)
                    .computeIfAbsent(OWNER, unused -> owner)
                    .equals(owner)) {
                throw store.damaged("it is that of another node or network");
            }
            PeerLedger unused = ledgerOn(store);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private PeerLedger ledgerOn(DiskStore store) {
        return self.ledgerOn(store).open(self.identity(), MoneyObserver.none());
    }

    /** Builds the store anew from the one that was {@linkplain StoreFolders#setAside set aside}. */
    Rebuilt rebuild(long nowMillis, Consumer<String> progress) throws IOException {
        Path scratch = folders.scratch("rebuild");
        StoreFolders.remove(scratch);
        folders.beginRebuild();
        try (OldStore old = OldStore.salvaged(folders.old(), scratch)) {
            boolean hasAllNotes = copyNotes(old, root);
            try (DiskStore store = open()) {
                fill(store, old, nowMillis, progress).finish();
                store.commit();
            }
            return new Rebuilt(old.countStatements(), hasAllNotes);
        } finally {
            StoreFolders.remove(scratch);
        }
    }

    private boolean copyNotes(OldStore old, Path to) {
        try (DiskStore store = checked(DiskStore.open(to))) {
            store.commit();
            boolean isWhole = !old.contradicts(store, OWNER) && old.copy(Rebuild.NOTES, store);
            store.commit();
            return isWhole;
        }
    }

    private Rebuild fill(DiskStore store, OldStore old, long nowMillis, Consumer<String> progress) {
        Rebuild rebuild = new Rebuild(self.ledgerOn(store), self.identity(), nowMillis);
        long all = old.countStatements();
        AtomicLong done = new AtomicLong();
        AtomicLong toldNanos = new AtomicLong(System.nanoTime());
        old.readStatements(statements -> {
            rebuild.take(statements);
            store.commit();
            done.addAndGet(statements.size());
            if (System.nanoTime() - toldNanos.get() > PROGRESS_NANOS) {
                toldNanos.set(System.nanoTime());
                progress.accept("recomputing the ledger: " + done + " of " + all + " statements");
            }
        });
        return rebuild;
    }

    /**
     * Checks every checksum of a store that is in use. The node may be running.
     *
     * @throws DamagedHistoryException if the store is damaged
     */
    public static void verify(NodeFolder folder) {
        requireNotLost(folder);
        if (isInUse(folder)) {
            try (DiskStore store = DiskStore.read(folder.root())) {
                store.verify();
            }
        }
    }

    /** @throws DamagedHistoryException if the node has had a store, and no trace of it is left */
    public static void requireNotLost(NodeFolder folder) {
        Path root = folder.root();
        if (folder.origin().hadHistory() && !DiskStore.existsIn(root) && !new StoreFolders(root).awaitsRebuild()) {
            throw new DamagedHistoryException(DiskStore.folderIn(root), "it is missing", null);
        }
    }

    /**
     * Recomputing writes the statements in their order and a second store, and must leave a running node its room.
     *
     * @throws NodeRefusedException if the free bytes are too few for that
     */
    public static void requireRoomToRecompute(Path root, long freeBytes) throws IOException {
        long neededBytes = 2 * new StoreFolders(root).bytes() + NodeFolder.DISK_BYTES_MIN;
        if (freeBytes < neededBytes) {
            throw new NodeRefusedException("nothing is recomputed: that needs " + ((neededBytes >> 20) + 1)
                    + " MiB free in " + root + ", and the disk has " + (freeBytes >> 20)
                    + " MiB; free some space, or leave out --recompute");
        }
    }

    /** False before the first start, and until a rebuild is over. */
    public static boolean isInUse(NodeFolder folder) {
        return DiskStore.existsIn(folder.root()) && !new StoreFolders(folder.root()).awaitsRebuild();
    }

    /** Computes all from the statements again, in a scratch store, and returns how the node's own differs. The node may be running. */
    public Optional<String> recompute(LongSupplier freeBytes, long nowMillis, Consumer<String> progress)
            throws IOException {
        // A file's lock belongs to the whole process.
        synchronized (NodeHistory.class) {
            try (FileChannel turn =
                    FileChannel.open(folders.scratch("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (turn.tryLock() == null) {
                    progress.accept("waiting for another command that recomputes this ledger");
                    var unused = turn.lock();
                }
                Path scratch = folders.scratch("check");
                StoreFolders.remove(scratch);
                requireRoomToRecompute(root, freeBytes.getAsLong());
                return recomputeIn(scratch, nowMillis, progress);
            }
        }
    }

    private Optional<String> recomputeIn(Path scratch, long nowMillis, Consumer<String> progress) throws IOException {
        try (DiskStore stored = read();
                OldStore old = OldStore.of(stored, scratch)) {
            boolean unused = copyNotes(old, scratch);
            try (DiskStore fresh = DiskStore.open(scratch)) {
                return fill(fresh, old, nowMillis, progress)
                        .differenceFrom(ledgerOn(stored).node());
            }
        } finally {
            StoreFolders.remove(scratch);
        }
    }

    /** As much of the store as fits: all of it, or what a rebuild needs, or only what no neighbour has. Empty without a sound store. */
    public Optional<byte[]> dump(long bytesMax, Consumer<String> warnings) {
        String lack =
                "keep your older backups, because this one has no statements, and a restored node must fetch them from its"
                        + " neighbours: ";
        if (folders.awaitsRebuild()) {
            warnings.accept(lack + "the history waits to be rebuilt");
            return Optional.empty();
        } else if (!DiskStore.existsIn(root)) {
            return Optional.empty();
        }
        try (DiskStore store = DiskStore.read(root)) {
            List<String> sources = Stream.concat(Rebuild.NOTES.stream(), Stream.of(Archive.TABLE))
                    .toList();
            return StoreDump.whole(store, bytesMax)
                    .or(() -> StoreDump.part(store, sources, bytesMax))
                    .or(() -> {
                        warnings.accept(lack + "they take more than " + (bytesMax >> 20)
                                + " MiB. To keep a copy of them, stop the node and copy its folder");
                        return StoreDump.part(store, Rebuild.NOTES, Integer.MAX_VALUE);
                    });
        } catch (DamagedHistoryException e) {
            warnings.accept(lack + e.getMessage());
            return Optional.empty();
        }
    }
}
