package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.world.Ruling;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Why what was signed or served is not paid, apart from what the {@link Ruling} explains: its last copy is lost, its closing came after the
 * grace period, or its payer is in debt. Each reason covers only its own part of a loss, so that a mishap hides no flaw elsewhere.
 */
final class LostClaims {

    /** Ample time for a provider to close a lock that has ended. */
    private static final long CLOSING_SECONDS = 10 * 60;

    private static final String LOST_DISK = "the provider lost its disk";
    private static final String LEFT = "the provider left before its closing reached a member that stays";
    private static final String PAYER_LEFT = "its payer has left for good";

    /** A part of a rental's price, and why it is not guaranteed. */
    record Excuse(long micros, String reason) {}

    private final Arena arena;
    private final V3Watch watch;
    private final Ruling ruling;

    LostClaims(Arena arena, Ruling ruling) {
        this.ruling = ruling;
        this.arena = arena;
        this.watch = arena.watch;
    }

    /** For what an honest provider has served the attacker, and is not paid. */
    Optional<Excuse> ofRental(Rental rental, long servedMicros, long paidMicros) {
        int provider = rental.provider;
        MoneyLock lock = rental.lock().lock();
        // The attacker chooses the lock's start, which says nothing about when the VM ran.
        long began = Members.EPOCH_SECONDS + rental.requestedSeconds;
        V3Watch.Watched entry = watch.entry(lock.id()).orElseThrow();
        boolean wasFirm = entry.firm.containsKey(provider);

        boolean stays = arena.challenge.world().stays(provider);
        long unpaid = servedMicros - paidMicros;
        if (!arena.staying().allMatch(node -> arena.history(node).ledger().counts(lock.id()))) {
            // Unless the lock was firm, the provider's limits bound this loss whatever happens later.
            return Optional.ofNullable(entry.firm.get(provider))
                    .flatMap(ruling::explain)
                    .or(() -> reason(!wasFirm && entry.forgotten.containsKey(provider), LOST_DISK))
                    .or(() -> reason(wasFirm && !stays && hasLostClaim(provider, lock, began), LEFT))
                    .map(reason -> new Excuse(unpaid, reason));
        }
        if (hasLostClaim(provider, lock, began)) {
            return Optional.of(new Excuse(unpaid, isRestoredSince(provider, began) ? LOST_DISK : LEFT));
        }
        // No witness is to blame for what the provider has never claimed.
        long beaten = Math.min(servedMicros, claimedMicros(lock.id())) - paidMicros;
        // Dishonest offices can prefer a release to a closing that was never decided. Force can only overturn one.
        return Optional.ofNullable(entry.firm.get(provider))
                .flatMap(firm -> ruling.causeOf(firm)
                        .or(() -> ruling.possible().stream()
                                .filter(cause -> cause != Judge.Cause.FORCED)
                                .findFirst()))
                .map(Ruling::inWords)
                .or(() -> reason(
                        restoresSince(provider, began).anyMatch(at -> !hasSpread(provider, lock, at - 1)), LOST_DISK))
                .or(() -> reason(
                        wasFirm && isClosedLate(provider, lock),
                        "the provider's closing did not reach the witnesses within the grace period"))
                .filter(reason -> beaten > 0)
                .map(reason -> new Excuse(beaten, reason));
    }

    private static Optional<String> reason(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }

    /** The highest total of a lock that has survived. */
    private long claimedMicros(Hash lock) {
        return arena.staying()
                .mapToLong(node -> V3Watch.claimedMicros(arena.history(node), lock))
                .reduce(0, Math::max);
    }

    /** Whether a provider's disk has taken receipts with it, or the last copy of its closing. */
    private boolean hasLostClaim(int provider, MoneyLock lock, long beganClockSeconds) {
        boolean stays = arena.challenge.world().stays(provider);
        boolean lacksCopy = watch.entry(lock.id())
                .filter(entry -> entry.claimedMicros > claimedMicros(lock.id()))
                .isPresent();
        // A provider that was awake after the lock's end has had its chance to close.
        long end = Math.max(lock.endSeconds(), beganClockSeconds) - Members.EPOCH_SECONDS;
        return (!stays && (lacksCopy || !watch.hadClosing(provider, lock.id(), Long.MAX_VALUE - 1)))
                || restoresSince(provider, beganClockSeconds)
                        .anyMatch(at -> lacksCopy
                                || (!watch.hadClosing(provider, lock.id(), at - 1)
                                        && !wasAwakeToClose(provider, end, at - Members.EPOCH_SECONDS)));
    }

    private boolean wasAwakeToClose(int provider, long fromSeconds, long untilSeconds) {
        Challenge.World world = arena.challenge.world();
        return LongStream.concat(
                        LongStream.of(fromSeconds),
                        world.absences().stream().mapToLong(Challenge.Offline::untilSeconds))
                .anyMatch(from -> fromSeconds <= from
                        && from + CLOSING_SECONDS < untilSeconds
                        && world.isOnline(provider, from, from + CLOSING_SECONDS));
    }

    /** Whether a closing no longer depends on its provider's disk: all honest witnesses have it, and some other node does. */
    private boolean hasSpread(int provider, MoneyLock lock, long clockSeconds) {
        IntPredicate hasClosing = node -> watch.hadClosing(node, lock.id(), clockSeconds);
        return otherWitnesses(provider).allMatch(hasClosing)
                && arena.staying().filter(node -> node != provider).anyMatch(hasClosing);
    }

    /** A release can win only against a closing that an honest witness lacks when the network's grace period ends. */
    private boolean isClosedLate(int provider, MoneyLock lock) {
        long latest = lock.endSeconds()
                + arena.challenge.world().graceSeconds()
                - arena.rules.seconds(ProtocolRule.TESTIMONY_PAUSE);
        return otherWitnesses(provider).anyMatch(node -> !watch.hadClosing(node, lock.id(), latest));
    }

    /** The honest ones of all terms. */
    private IntStream otherWitnesses(int except) {
        return ruling.end().offices().path().stream()
                .flatMap(term -> term.witnesses().stream())
                .mapToInt(arena.members::node)
                .filter(node -> node >= 0 && node != except);
    }

    /** For what an honest node has signed for under its lock. */
    Optional<String> ofHire(int consumer, int provider, MoneyLock lock, long owedMicros) {
        return ofHonest(consumer, lock.id(), owedMicros, lock.startSeconds())
                .or(() -> reason(hasLostClaim(provider, lock, lock.startSeconds()), Ruling.NO_COPY))
                .or(() -> reason(
                        !arena.challenge.world().stays(consumer) && claimedMicros(lock.id()) >= owedMicros,
                        PAYER_LEFT));
    }

    /** For a payment or lock of an honest node, in favour of another. */
    Optional<String> ofHonest(int payer, Hash id, long owedMicros, long signedClockSeconds) {
        if (arena.staying().allMatch(node -> arena.history(node).ledger().promisedMicros(id) >= owedMicros)) {
            return Optional.of("its payer is in debt, and the payment waits until it earns");
        }
        boolean isGone =
                arena.staying().noneMatch(node -> arena.ledger(node).archive().holds(id));
        // Only its payer can publish it again, or repeat it after a fork.
        return reason(!arena.challenge.world().stays(payer) && (isGone || isRestoredSince(payer, 0)), PAYER_LEFT)
                .or(() -> reason(isGone && isRestoredSince(payer, signedClockSeconds), Ruling.NO_COPY));
    }

    private boolean isRestoredSince(int node, long clockSeconds) {
        return restoresSince(node, clockSeconds).findAny().isPresent();
    }

    /** Their times by the clock. */
    private LongStream restoresSince(int node, long clockSeconds) {
        return watch.restores(node).mapToLong(V3Watch.Restore::clockSeconds).filter(at -> at >= clockSeconds);
    }
}
