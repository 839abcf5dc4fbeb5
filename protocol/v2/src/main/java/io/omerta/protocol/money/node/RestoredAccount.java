package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.ledger.OwnClaims;
import io.omerta.protocol.money.ledger.RestoreGuard;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The host's access to a node's {@link RestoreGuard}, which documents the rules and the methods of the same name. */
public final class RestoredAccount {
    public static final long BACKDATED_SECONDS = RestoreGuard.BACKDATED_SECONDS;

    private final MoneyNode node;
    private final RestoreGuard guard;

    private RestoredAccount(MoneyNode node) {
        this.node = node;
        this.guard = node.signatures().restore();
    }

    /** That of a node. If it was never restored, it restricts nothing. */
    public static RestoredAccount of(MoneyNode node) {
        return new RestoredAccount(node);
    }

    /**
     * The journal entries that record a restore.
     *
     * @param formerMillis see {@link #formerMillis()}
     * @param hasGap whether blocks are lost
     * @param met peers that have to be asked even if the ledger does not know them
     */
    public static List<byte[]> journal(long nowMillis, long formerMillis, boolean hasGap, Collection<PeerId> met) {
        return RestoreGuard.entries(Math.floorDiv(nowMillis, 1000), formerMillis, hasGap, met).stream()
                .map(EntryCodec::encode)
                .toList();
    }

    public boolean wasRestored() {
        return guard.wasRestored();
    }

    public long formerMillis() {
        return guard.formerMillis();
    }

    public boolean maySign() {
        return guard.maySign();
    }

    public boolean isAsking() {
        return guard.isAsking();
    }

    public List<PeerId> silent() {
        return guard.silent();
    }

    public int answers() {
        return guard.answers();
    }

    public boolean lacksOwnLock() {
        return guard.lacksOwnLock();
    }

    public boolean isLastLockInDoubt() {
        return guard.isLastLockInDoubt();
    }

    public boolean isConfirmedByOwner() {
        return guard.isConfirmedByOwner();
    }

    public boolean hasConflict() {
        return guard.hasConflict();
    }

    public List<OwnClaims.HeldReceipt> heldReceipts() {
        return node.signatures().claims().heldReceipts();
    }

    public boolean hasTwin() {
        return guard.hasTwin();
    }

    /** Whether a statement is a later lock of the account than the node knows, and no earlier restore explains it. */
    public boolean isForgottenLock(byte[] statement) {
        long laterMillis =
                lastLock().map(last -> 1_000 * (last.startSeconds() + 1)).orElse(0L);
        return node.isOfAnotherSelf(statement, Math.max(laterMillis, formerMillis()));
    }

    public Optional<MoneyLock> lastLock() {
        return guard.lastLock();
    }

    public List<MoneyLock> ownLocks() {
        return guard.ownLocks();
    }

    public void expect(Stream<PeerId> peers) {
        guard.expect(peers);
    }

    /** Takes a statement that a peer says this node has signed. */
    public void recall(byte[] statement) {
        node.ledger().reader().parse(statement).ifPresent(node.signatures()::recall);
        node.router().routeEvents();
    }

    public void answered(PeerId peer) {
        guard.answered(peer);
    }

    public void conclude() {
        guard.conclude();
    }

    public void confirm() {
        guard.confirm();
    }

    public void noteGap() {
        guard.noteGap();
    }
}
