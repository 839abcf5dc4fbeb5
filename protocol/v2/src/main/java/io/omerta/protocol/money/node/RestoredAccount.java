package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Books;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a node may sign after it was restored from a backup or from its keys. It has forgotten some of its statements, and a second
 * statement in the place of one of them would convict it.
 *
 * <ul>
 *   <li>It signs a lock once every peer that it knows of has named the last one, or its owner has accepted the risk.
 *   <li>Unless it has recovered all its blocks and all answers, it closes no earlier lock and is no witness for a day.
 * </ul>
 *
 * <p>Mutable; part of one {@link MoneyNode} and of its journal.
 */
public final class RestoredAccount {
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** CLOCK_SKEW of transaction 00: a lock starts so long before it is signed. */
    public static final long BACKDATED_SECONDS = 60;

    /** With more peers than this, the owner decides. */
    private static final int PEERS_MAX = 8_192;

    private static final int CLOSINGS_MAX = 4_096;

    private final MoneyNode node;
    private final MissingLocks missing;
    private final Set<PeerId> silent = new TreeSet<>();
    private final Set<PeerId> answered = new TreeSet<>();

    /** Locks that peers say this node has closed, and that gossip has yet to bring. */
    private final Set<Hash> closed = new TreeSet<>();

    private long restoredSeconds = NEVER;
    private long formerMillis = NEVER;
    private long gapSeconds = NEVER;
    private boolean isAsking;
    private boolean isConfirmedByOwner;
    private boolean hasTwin;

    RestoredAccount(MoneyNode node) {
        this.node = node;
        this.missing = new MissingLocks(node);
    }

    /** That of a node. If it was never restored, it restricts nothing. */
    public static RestoredAccount of(MoneyNode node) {
        return node.promises().restored();
    }

    /**
     * The journal entries that record a restore.
     *
     * @param formerMillis see {@link #formerMillis()}
     * @param hasGap whether blocks are lost
     * @param met peers that have to be asked even if the ledger does not know them
     */
    public static List<byte[]> journal(long nowMillis, long formerMillis, boolean hasGap, Collection<PeerId> met) {
        long seconds = Math.floorDiv(nowMillis, 1000);
        List<MoneyEntry> entries = new ArrayList<>();
        entries.add(entry(Kind.RESTORED, seconds, formerMillis, List.of()));
        entries.add(entry(Kind.ASKED, seconds, 0, met.stream().limit(PEERS_MAX).toList()));
        if (hasGap) {
            entries.add(entry(Kind.GAP, seconds, 0, List.of()));
        }
        return entries.stream().map(MoneyEntry.CODEC::encode).toList();
    }

    // ---- State

    public boolean wasRestored() {
        return restoredSeconds != NEVER;
    }

    /** An unknown block of this identity up to this time is from before the restore; a later one is from a second node. */
    public long formerMillis() {
        return formerMillis;
    }

    /** Whether the node may sign its next lock. */
    public boolean maySign() {
        return !isAsking && !lacksOwnLock();
    }

    /** Whether the node still waits for its peers, or for its owner. */
    public boolean isAsking() {
        return isAsking;
    }

    /** The peers whose answers it waits for. */
    public List<PeerId> silent() {
        return List.copyOf(silent);
    }

    /** How many have answered while it waits. */
    public int answers() {
        return answered.size();
    }

    /** Whether it knows a later lock of its own than its ledger has. The owner cannot override that. */
    public boolean lacksOwnLock() {
        return missing.newest().isPresent();
    }

    /** Whether the owner has let it sign without all answers. */
    public boolean isConfirmedByOwner() {
        return isConfirmedByOwner;
    }

    /** Whether the node has paid after its restore in the place of a lock that it had forgotten. */
    public boolean hasConflict() {
        Books books = node.books();
        return wasRestored()
                && (books.isEnded(self())
                        || books.lastLock(self())
                                .filter(last -> books.hasRival(last.id()) || books.followsRivals(last))
                                .isPresent());
    }

    /** Whether another node has signed a lock of this account since the restore. */
    public boolean hasTwin() {
        return hasTwin;
    }

    /** Whether a statement is a later lock of the account than the node knows, and no earlier restore explains it. */
    public boolean isForgottenLock(byte[] statement) {
        long laterMillis =
                lastLock().map(last -> 1_000 * (last.startSeconds() + 1)).orElse(0L);
        return node.isOfAnotherSelf(statement, Math.max(laterMillis, formerMillis));
    }

    /** The newest lock of the account that the node has learnt of. */
    public Optional<MoneyLock> lastLock() {
        return missing.newest().or(() -> node.books().lastLock(self()));
    }

    /** All locks of the account that the node holds or was told of. Takes time in proportion to the ledger. */
    public List<MoneyLock> ownLocks() {
        Map<Hash, MoneyLock> own = new LinkedHashMap<>();
        missing.all().forEach(lock -> own.put(lock.id(), lock));
        for (Held held : node.held().all()) {
            if (held.lock.account().equals(self())) {
                own.put(held.lock.id(), held.lock);
            }
        }
        return List.copyOf(own.values());
    }

    boolean mayClose(MoneyLock lock) {
        return lock.startSeconds() + BACKDATED_SECONDS
                >= (closed.contains(lock.id()) ? restoredSeconds : forgottenUntilSeconds());
    }

    boolean mayWitness() {
        return node.nowSeconds() > forgottenUntilSeconds() + MoneyTerms.DAY;
    }

    private long forgottenUntilSeconds() {
        return isAsking ? restoredSeconds : gapSeconds;
    }

    /** Whether a jury may open an account with another lock. It must not make a node forget its own: it would sign their rivals. */
    boolean mayOpen(PeerId account) {
        return !account.equals(self()) || lacksOwnLock();
    }

    boolean mayOpenWith(MoneyLock lock) {
        return !lock.account().equals(self()) || lacksOwnLock() && !missing.precedesLedger(lock);
    }

    // ---- Inputs

    /** Adds peers whose answers it waits for. */
    public void expect(Stream<PeerId> peers) {
        if (isAsking) {
            List<PeerId> added = peers.filter(
                            peer -> !peer.equals(self()) && !silent.contains(peer) && !answered.contains(peer))
                    .distinct()
                    .limit(Math.max(0, PEERS_MAX - silent.size() - answered.size()))
                    .toList();
            if (!added.isEmpty()) {
                record(Kind.ASKED, node.nowSeconds(), 0, added);
            }
        }
    }

    /** Takes a statement that a peer says this node has signed. */
    public void recall(byte[] statement) {
        node.reader().parse(statement).ifPresent(node.promises()::recall);
    }

    /** A peer has named the last lock of this account that it holds. */
    public void answered(PeerId peer) {
        if (silent.contains(peer)) {
            record(Kind.ASKED, node.nowSeconds(), 1, List.of(peer));
        }
    }

    /** Stops asking if all have answered. */
    public void conclude() {
        if (isAsking && silent.isEmpty() && !answered.isEmpty() && answered.size() < PEERS_MAX) {
            record(Kind.RELEASED, node.nowSeconds(), 0, List.of());
        }
    }

    /** The owner accepts that a silent peer may hold a later lock. */
    public void confirm() {
        if (isAsking) {
            noteGap();
            record(Kind.RELEASED, node.nowSeconds(), 1, List.of());
        }
    }

    /** Some of what the node signed before the restore cannot be recovered. */
    public void noteGap() {
        if (gapSeconds < restoredSeconds) {
            record(Kind.GAP, restoredSeconds, 0, List.of());
        }
    }

    /** Sees a statement from gossip before the ledger does, which may refuse a lock or keep it waiting. */
    void received(Statement statement) {
        if (wasRestored()
                && statement.isLock()
                && statement.lock().account().equals(self())
                && node.held(statement.lockId()) == null
                && statement.isGenuine(statement.lock())) {
            note(statement);
        }
    }

    /** Notes a genuine lock of the own account that the node does not hold. */
    void note(Statement signed) {
        MoneyLock lock = signed.lock();
        if (missing.precedesLedger(lock) && lock.keptUntilSeconds() < node.nowSeconds()) {
            return;
        }
        missing.add(signed);
        expect(Stream.concat(Stream.of(lock.provider()), lock.witnesses().stream()));
        hasTwin |= wasRestored()
                && !node.isRestoring()
                && node.promises().isUnknownOwnLock(signed.struct(), formerMillis / 1000 + 1 - BACKDATED_SECONDS);
    }

    /** A peer has sent a closing that cannot be verified without its lock. */
    void noteClosing(Hash lock) {
        if (isAsking && closed.size() < CLOSINGS_MAX) {
            if (closed.add(lock)) {
                node.write(closedEntry(lock));
            }
        } else if (isAsking) {
            noteGap();
        }
    }

    /** Once an hour. A jury knows what expired locks have paid, so it has a day before the ledger takes them without that. */
    void review() {
        if (maySign()) {
            missing.clear();
        } else if (node.nowSeconds() > restoredSeconds + MoneyTerms.DAY) {
            missing.hearAll();
        }
    }

    // ---- Journal

    private void record(Kind kind, long seconds, long number, List<PeerId> peers) {
        MoneyEntry entry = entry(kind, seconds, number, peers);
        node.write(entry);
        restore(entry);
    }

    void restore(MoneyEntry entry) {
        switch (entry.kind()) {
            case RESTORED -> {
                restoredSeconds = entry.seconds();
                formerMillis = entry.micros();
                isAsking = true;
                isConfirmedByOwner = false;
                silent.addAll(answered);
                answered.clear();
            }
            case ASKED -> {
                entry.names().forEach(silent::remove);
                (entry.micros() == 0 ? silent : answered).addAll(entry.names());
            }
            case RELEASED -> {
                isAsking = false;
                isConfirmedByOwner = entry.micros() == 1;
                silent.clear();
                answered.clear();
            }
            case GAP -> {
                if (entry.statement().length() == Hash.BYTES) {
                    closed.add(Hash.of(entry.statement().toByteArray()));
                } else {
                    gapSeconds = Math.max(gapSeconds, entry.seconds());
                }
            }
            case MISSING -> node.parse(entry.statement()).ifPresent(missing::add);
            default -> {}
        }
    }

    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>(missing.checkpoint());
        if (wasRestored()) {
            entries.add(entry(Kind.RESTORED, restoredSeconds, formerMillis, List.of()));
            if (isAsking) {
                entries.add(entry(Kind.ASKED, restoredSeconds, 0, silent()));
                entries.add(entry(Kind.ASKED, restoredSeconds, 1, List.copyOf(answered)));
            } else {
                entries.add(entry(Kind.RELEASED, restoredSeconds, isConfirmedByOwner ? 1 : 0, List.of()));
            }
        }
        closed.forEach(lock -> entries.add(closedEntry(lock)));
        if (gapSeconds != NEVER) {
            entries.add(entry(Kind.GAP, gapSeconds, 0, List.of()));
        }
        return entries;
    }

    /** A gap that concerns one lock. */
    private MoneyEntry closedEntry(Hash lock) {
        return MoneyEntry.of(Kind.GAP, restoredSeconds, ByteString.of(lock.toByteArray()));
    }

    private static MoneyEntry entry(Kind kind, long seconds, long number, List<PeerId> peers) {
        return new MoneyEntry(kind, seconds, MoneyEntry.NOTHING, number, peers);
    }

    private PeerId self() {
        return node.identity().peerId();
    }
}
