package io.omerta.protocol.money.ledger;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementStore;
import io.omerta.protocol.wire.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A lock that a node holds, with the claims on it. Their bytes are in a {@link StatementStore}. */
public final class Held {
    /** Two closings that differ convict the provider; more prove nothing else. */
    private static final int CLOSINGS = 2;

    private static final int WORDS_PER_CLAIM = 3;
    private static final long[] NO_CLAIMS = {};

    /** A view of one claim. */
    public record Shown(Held on, long worthMicros, boolean isLast, long receivedSeconds, long handle) {
        public ByteString bytes() {
            return on.store.get(handle);
        }

        public byte[] statement() {
            return bytes().toByteArray();
        }
    }

    public final MoneyLock lock;
    public final long receivedSeconds;

    /** Stands for the lock and all its claims in comparisons. */
    Mark mark;

    long gossipedUntilSeconds;
    boolean isRetired;

    /** Whether it is one of the {@link Ancestors}, and not in the ledger. */
    boolean isAncestor;

    /** The previous closed locks of its account and of its provider, see {@link ClosedLocks}. */
    @Nullable
    Held closedBeforeByAccount;

    @Nullable
    Held closedBeforeByProvider;

    private final StatementStore store;
    private final long handle;
    private boolean isReleased;
    private List<LedgerEntry.Adopted> adopted = List.of();

    /** For each claim its worth (complemented for a closing), arrival time and handle. */
    private long[] claims = NO_CLAIMS;

    Held(MoneyLock lock, Statement statement, long receivedSeconds, StatementStore store) {
        this.lock = lock;
        this.receivedSeconds = receivedSeconds;
        this.store = store;
        this.handle = store.put(statement.bytes());
        this.mark = statement.mark(lock);
        this.gossipedUntilSeconds = lock.keptUntilSeconds();
    }

    public ByteString bytes() {
        return store.get(handle);
    }

    public byte[] statement() {
        return bytes().toByteArray();
    }

    public int claimCount() {
        return claims.length / WORDS_PER_CLAIM;
    }

    public Shown claim(int index) {
        int at = index * WORDS_PER_CLAIM;
        boolean isLast = claims[at] < 0;
        return new Shown(this, isLast ? ~claims[at] : claims[at], isLast, claims[at + 1], claims[at + 2]);
    }

    /** In the order of arrival. */
    public List<Shown> claims() {
        List<Shown> all = new ArrayList<>(claimCount());
        for (int i = 0; i < claimCount(); i++) {
            all.add(claim(i));
        }
        return all;
    }

    public boolean isClosed() {
        return closings() > 0;
    }

    private int closings() {
        int closings = 0;
        for (int i = 0; i < claimCount(); i++) {
            closings += claim(i).isLast() ? 1 : 0;
        }
        return closings;
    }

    /** Whether some claim is worth more than a closing. */
    boolean isDisputed() {
        long most = 0;
        long closed = Long.MAX_VALUE;
        for (int i = 0; i < claimCount(); i++) {
            Shown claim = claim(i);
            most = Math.max(most, claim.worthMicros());
            closed = claim.isLast() ? Math.min(closed, claim.worthMicros()) : closed;
        }
        return most > closed;
    }

    /** False if a claim of this kind and worth is held, or it would be a third closing. */
    boolean hasPlaceFor(Claim claim) {
        long worth = claim.worthMicros(lock.amountMicros());
        for (int i = 0; i < claimCount(); i++) {
            Shown shown = claim(i);
            if (shown.isLast() == claim.isLast() && shown.worthMicros() == worth) {
                return false;
            }
        }
        return !claim.isLast() || closings() < CLOSINGS;
    }

    void add(Statement statement, long seconds) {
        Claim claim = statement.claim(lock);
        long worth = claim.worthMicros(lock.amountMicros());
        int at = claims.length;
        claims = Arrays.copyOf(claims, at + WORDS_PER_CLAIM);
        claims[at] = claim.isLast() ? ~worth : worth;
        claims[at + 1] = seconds;
        claims[at + 2] = store.put(statement.bytes());
    }

    /** What was adopted from the jury, and when: each step may have covered a lock. */
    List<LedgerEntry.Adopted> adopted() {
        return adopted;
    }

    /** Whether its account was opened with it after it had expired. It then pays nothing here: the jury's balances include that. */
    public boolean wasOpenedExpired() {
        return receivedSeconds > lock.keptUntilSeconds()
                && !adopted.isEmpty()
                && adopted.get(0).seconds() == receivedSeconds;
    }

    void adopt(LedgerEntry.Adopted entry) {
        adopted = Stream.concat(adopted.stream(), Stream.of(entry)).toList();
    }

    /** Frees the bytes, which must not be read afterwards. */
    void release() {
        isReleased = true;
        store.release(handle);
        claims().forEach(claim -> store.release(claim.handle()));
    }

    public boolean isReleased() {
        return isReleased;
    }

    public boolean isAncestor() {
        return isAncestor;
    }

    public long gossipedUntilSeconds() {
        return gossipedUntilSeconds;
    }

    /** Its mark in set comparisons; empty once it is no longer gossiped. */
    public Optional<Mark> gossipedMark() {
        return isRetired ? Optional.empty() : Optional.of(mark);
    }
}
