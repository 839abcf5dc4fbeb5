package io.omerta.protocol.money.books;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One lock in the books of a peer: who names it, who has signed it since when, what was claimed. Mutable. */
final class HeardLock {
    /** A receipt for nothing, one for each step, and two closings that differ: more prove nothing else. */
    private static final int CLAIMS_MAX = 1 + Claim.STEPS + 2;

    private static final long[] NO_CLAIMS = {};

    final Hash id;
    final Standing afterHour = new Standing();
    final Standing firm = new Standing();

    /** Null as long as others name it and it has not come itself. */
    @Nullable
    MoneyLock lock;

    @Nullable
    HeardLock before;

    /** The first of those that follow it; the others are rivals of that one. */
    @Nullable
    HeardLock next;

    @Nullable
    HeardLock rival;

    long heardSeconds = OnlineIntervals.NEVER;

    /** From when on it counts as heard: with all before it, and with all signatures that it needs. */
    long sinceSeconds = OnlineIntervals.NEVER;

    Backing backing = Backing.OPEN;

    /** Whether it has come so late that others may have refused it for its age. */
    boolean isLate;

    /** Whether its own hour makes nothing of it. */
    boolean isDoubted;

    /** Who has signed it, first heard first. */
    List<Signing> signings = List.of();

    /** For each claim its worth (complemented for a closing) and its arrival time. */
    private long[] claims = NO_CLAIMS;

    private boolean hasDroppedSignings;
    private @Nullable MoneyAccount owner;

    /** Whether the money behind a lock was firm when it came. */
    enum Backing {
        /** It has just come, or has not begun. */
        OPEN,
        FIRM,
        /** The lock may have been held back from others. */
        LOOSE
    }

    record Signing(PeerId witness, long heardSeconds) {}

    HeardLock(Hash id) {
        this.id = id;
    }

    MoneyLock known() {
        return Objects.requireNonNull(lock);
    }

    /** The account that pays. Like {@link #known}, only for a lock that has been received. */
    MoneyAccount owner() {
        return Objects.requireNonNull(owner);
    }

    boolean isWhole() {
        return sinceSeconds != OnlineIntervals.NEVER;
    }

    /** Whether another lock follows the same one and is whole by then. */
    boolean hasRivalBy(long seconds, MoneyAccount account) {
        for (HeardLock other = account.after(before); other != null; other = other.rival) {
            if (other != this && other.sinceSeconds <= seconds) {
                return true;
            }
        }
        return false;
    }

    /** The lock itself has come: claims that came before it are worth something now. */
    void enter(MoneyLock known, MoneyAccount account, long seconds) {
        owner = account;
        lock = known;
        heardSeconds = seconds;
        List<ShownClaim> early = claims();
        claims = NO_CLAIMS;
        early.forEach(claim -> show(new Claim(id, claim.worthMicros(), claim.isLast()), claim.heardSeconds()));
    }

    /**
     * Notes a claim, unless one of its worth and kind is there already.
     *
     * @return as it was noted, or null
     */
    @Nullable
    ShownClaim show(Claim claim, long seconds) {
        long worth = lock == null ? claim.totalMicros() : claim.worthMicros(lock.amountMicros());
        ShownClaim shown = new ShownClaim(worth, claim.isLast(), seconds);
        for (ShownClaim other : claims()) {
            if (other.isLast() == claim.isLast() && other.worthMicros() == worth) {
                return null;
            }
        }
        if (claims.length / 2 == CLAIMS_MAX) {
            return null;
        }
        claims = Arrays.copyOf(claims, claims.length + 2);
        claims[claims.length - 2] = claim.isLast() ? ~worth : worth;
        claims[claims.length - 1] = seconds;
        return shown;
    }

    /** In the order of arrival. */
    List<ShownClaim> claims() {
        if (claims.length <= 2) {
            return claims.length == 0 ? List.of() : List.of(claimAt(0));
        }
        List<ShownClaim> all = new ArrayList<>(claims.length / 2);
        for (int at = 0; at < claims.length; at += 2) {
            all.add(claimAt(at));
        }
        return all;
    }

    private ShownClaim claimAt(int at) {
        boolean isLast = claims[at] < 0;
        return new ShownClaim(isLast ? ~claims[at] : claims[at], isLast, claims[at + 1]);
    }

    /** The worth of the highest closing, confirmed or not; -1 without one. */
    long highestClosingMicros() {
        long highest = -1;
        for (int at = 0; at < claims.length; at += 2) {
            highest = Math.max(highest, ~claims[at]);
        }
        return highest;
    }

    /** The worth of the highest receipt or closing; 0 without one. */
    long highestClaimMicros() {
        long highest = 0;
        for (int at = 0; at < claims.length; at += 2) {
            highest = Math.max(highest, Math.max(claims[at], ~claims[at]));
        }
        return highest;
    }

    /** Frees the signatures if the lock has all that it needs; further ones are then no news. */
    void dropSignings() {
        if (isWhole()) {
            signings = List.of();
            hasDroppedSignings = true;
        }
    }

    /** Notes a signature, unless it is there already. */
    boolean sign(PeerId witness, long seconds) {
        if (hasDroppedSignings) {
            return false;
        }
        for (Signing signing : signings) {
            if (signing.witness().equals(witness)) {
                return false;
            }
        }
        if (signings.isEmpty()) {
            signings = new ArrayList<>(MoneyLock.CABAL);
        }
        signings.add(new Signing(witness, seconds));
        return true;
    }
}
