package io.omerta.importer;

import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A lock in the {@link Books}: its place in its account's chain, its claims, and what is settled about it. Mutable. */
final class HeardLock {
    /** Receipts count in so many steps of the amount. A closing counts exactly. */
    private static final int STEPS = 64;

    /** A receipt for nothing, one for each step, and two closings that differ. */
    private static final int CLAIMS_MAX = 1 + STEPS + 2;

    record Claim(long worthMicros, boolean isClosing, long heardSeconds) {}

    /** What is settled about a lock in one {@link Layer}. */
    static final class Standing {
        /** No rival was heard by the end of its hour, or the jury has said so. */
        boolean isQuiet;

        /** It is quiet, and its account had the money. */
        boolean counts;

        /** The time for claims is over. */
        boolean isOver;

        boolean isAdopted;

        /** It was not covered at the last checkpoint, and the replay has not come that far. */
        boolean isBarred;

        long paidMicros;
        long capMicros;
    }

    final Lock lock;
    final Account account;
    final List<PeerId> signers;
    final long heardSeconds;
    final Standing confirmed = new Standing();
    final Standing firm = new Standing();
    final List<Claim> claims = new ArrayList<>(1);

    /** The locks that follow it, the latest first. More than one are rivals. */
    final List<HeardLock> next = new ArrayList<>(1);

    /** Null for the oldest ones that the books hold of an account. */
    @Nullable
    HeardLock before;

    /** From when on it has begun, and is known with all before it and with its witnesses. */
    long wholeSeconds = OnlineIntervals.NEVER;

    /** Whether it came so late that only the jury can confirm it. */
    boolean isDoubted;

    HeardLock(Lock lock, Account account, List<PeerId> signers, long heardSeconds) {
        this.lock = lock;
        this.account = account;
        this.signers = signers;
        this.heardSeconds = heardSeconds;
        confirmed.capMicros = lock.amountMicros();
        firm.capMicros = lock.amountMicros();
    }

    boolean isWhole() {
        return wholeSeconds != OnlineIntervals.NEVER;
    }

    /** Whether others may have refused it for its age, so that it does not become firm by itself. */
    boolean isLate() {
        return heardSeconds > lock.keptUntilSeconds() - 3 * OldTerms.HOUR;
    }

    Stream<HeardLock> rivals() {
        return account.after(before).stream().filter(other -> other != this);
    }

    /** Notes a claim, unless one of its worth and kind is there. */
    Optional<Claim> add(long totalMicros, boolean isClosing, long seconds) {
        long amount = lock.amountMicros();
        long total = Math.min(totalMicros, amount);
        long worth = isClosing || total == 0 ? total : total * STEPS / amount * amount / STEPS;
        if (claims.size() == CLAIMS_MAX
                || claims.stream().anyMatch(other -> other.isClosing() == isClosing && other.worthMicros() == worth)) {
            return Optional.empty();
        }
        Claim claim = new Claim(worth, isClosing, seconds);
        claims.add(claim);
        return Optional.of(claim);
    }

    /** Whether a claim is the provider's when its hour ends: it is in time, and no lower closing was heard. */
    boolean pays(Claim claim, long endSeconds) {
        return endSeconds <= lock.deadlineSeconds()
                && !hasTwoClosings(endSeconds)
                && heardBy(endSeconds)
                        .noneMatch(other -> other.isClosing() && other.worthMicros() < claim.worthMicros());
    }

    /** Whether the provider will never have more: it is a closing, and no higher claim was heard. */
    boolean isEndedBy(Claim claim, long endSeconds) {
        return claim.isClosing() && !hasTwoClosings(endSeconds) && mostClaimedMicros(endSeconds) <= claim.worthMicros();
    }

    long mostClaimedMicros(long seconds) {
        return heardBy(seconds).mapToLong(Claim::worthMicros).max().orElse(0);
    }

    private boolean hasTwoClosings(long seconds) {
        return heardBy(seconds).filter(Claim::isClosing).count() > 1;
    }

    private Stream<Claim> heardBy(long seconds) {
        return claims.stream().filter(claim -> claim.heardSeconds() <= seconds);
    }
}
