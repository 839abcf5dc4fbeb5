package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collection;
import java.util.Optional;

/** The conditions of guarantees.md that a plan or a world can break. Each method gives the broken one in words, for one loss. */
final class V3Conditions {
    /** A witness may wait this long before it testifies again. */
    private static final long TESTIMONY_SECONDS = 10 * 60;

    private final V3Arena arena;
    private final V3Watch watch;

    V3Conditions(V3Arena arena) {
        this.arena = arena;
        this.watch = arena.watch;
    }

    /** For a payment or lock that was firm. One that an honest steward has sealed, or had to seal, has no conditions left. */
    Optional<String> ofFirm(V3Watch.Watched entry) {
        boolean breaksSeal = entry.sealedMicros.entrySet().stream()
                .filter(bySteward -> arena.challenge.world().stays(bySteward.getKey()))
                .anyMatch(bySteward -> arena.staying()
                        .mapToObj(node -> arena.history(node).ledger())
                        .anyMatch(ledger ->
                                !ledger.counts(entry.id) || ledger.paidMicros(entry.id) < bySteward.getValue()));
        if (breaksSeal) {
            return Optional.empty();
        }
        if (entry.lists.stream().anyMatch(list -> isAttacker(list.steward()))) {
            return Optional.of("the steward was dishonest");
        }
        if (entry.lists.stream()
                .anyMatch(list ->
                        3 * unreliable(list, entry.lists) > list.witnesses().size())) {
            return Optional.of("over a third of the witnesses were the attacker's, restored or changed");
        }
        return watch.sealedSplits().stream().anyMatch(split -> wasUnheard(entry, split))
                        && !entry.wasFirmAtSteward
                        && entry.lists.stream()
                                .anyMatch(list -> 6 * unreliable(list, entry.lists)
                                        >= list.witnesses().size())
                ? Optional.of("the steward sealed a split before the payee's testimonies reached it")
                : Optional.empty();
    }

    private static boolean wasUnheard(V3Watch.Watched entry, V3Watch.SealedSplit split) {
        return entry.firmSeconds > split.seconds() - V3Links.TRANSIT_SECONDS
                || split.inTouch().stream().noneMatch(entry.firmMicros::containsKey);
    }

    /** The witnesses of a list that may lie or have forgotten their testimony, and those that other lists drop or add. */
    private long unreliable(V3Watch.Offices list, Collection<V3Watch.Offices> all) {
        return all.stream()
                .flatMap(any -> any.witnesses().stream())
                .distinct()
                .filter(witness -> isAttacker(witness)
                        || (!witness.equals(list.steward())
                                && watch.restoredSeconds().containsKey(arena.members.node(witness)))
                        || all.stream().anyMatch(other -> !other.witnesses().contains(witness)))
                .count();
    }

    private boolean isAttacker(PeerId peer) {
        return arena.members.node(peer) < 0;
    }

    /** For what an honest provider has served the attacker. */
    Optional<String> ofRental(Rental rental) {
        int provider = rental.provider;
        MoneyLock lock = rental.lock().lock;
        // The attacker chooses the lock's start, which says nothing about when the VM ran.
        if (isRestoredSince(provider, Members.EPOCH_SECONDS + rental.requestedSeconds)) {
            return Optional.of("the provider lost its disk");
        }
        if (!arena.challenge.world().stays(provider)
                && arena.staying().noneMatch(node -> watch.hadClosing(node, lock.id(), Long.MAX_VALUE - 1))) {
            return Optional.of("the provider left before its closing reached a member that stays");
        }
        Optional<V3Watch.Watched> firm = watch.entry(lock.id()).filter(entry -> entry.firmMicros.containsKey(provider));
        return firm.flatMap(this::ofFirm).or(() -> firm.filter(entry -> isClosedLate(provider, lock))
                .map(entry -> "the provider's closing did not reach the witnesses within the grace period"));
    }

    /** A release can win only against a closing that an honest witness lacks when the network's grace period ends. */
    private boolean isClosedLate(int provider, MoneyLock lock) {
        long latest = lock.endSeconds() + arena.challenge.world().graceSeconds() - TESTIMONY_SECONDS;
        boolean countsEverywhere =
                arena.staying().allMatch(node -> arena.history(node).ledger().counts(lock.id()));
        return countsEverywhere
                && watch.lists().stream()
                        .flatMap(list -> list.witnesses().stream())
                        .mapToInt(arena.members::node)
                        .anyMatch(node -> node >= 0 && node != provider && !watch.hadClosing(node, lock.id(), latest));
    }

    /** For a payment or lock of an honest node, in favour of another. */
    Optional<String> ofHonest(int payer, int payee, Hash id, long owedMicros, long signedClockSeconds) {
        if (arena.staying().allMatch(node -> arena.history(node).ledger().promisedMicros(id) >= owedMicros)) {
            return Optional.of("its payer is in debt, and the payment waits until it earns");
        }
        if (!arena.challenge.world().stays(payer)) {
            return Optional.of("its payer has left for good");
        }
        boolean isGone =
                arena.staying().noneMatch(node -> arena.ledger(node).archive().holds(id));
        boolean lacksClosing = arena.staying().noneMatch(node -> watch.hadClosing(node, id, Long.MAX_VALUE - 1));
        boolean isLock =
                !isGone && arena.staying().anyMatch(node -> arena.history(node).fact(id) instanceof Lock);
        boolean hasLostCopy = isRestoredSince(payer, signedClockSeconds) && isGone;
        boolean hasLostReceipts = isLock
                && (isRestoredSince(payee, signedClockSeconds)
                        || (lacksClosing && !arena.challenge.world().stays(payee)));
        return hasLostCopy || hasLostReceipts ? Optional.of("no copy of a statement has survived") : Optional.empty();
    }

    private boolean isRestoredSince(int node, long clockSeconds) {
        return watch.restoredSeconds().containsKey(node)
                && Members.EPOCH_SECONDS + watch.restoredSeconds().getOrDefault(node, 0L) >= clockSeconds;
    }
}
