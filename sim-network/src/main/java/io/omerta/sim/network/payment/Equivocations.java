package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.risk.ProviderPolicy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds who has signed conflicting statements, among those of the attacker that one peer receives in any order. */
final class Equivocations {
    private final Map<Hash, Collection<PeerId>> signers = new LinkedHashMap<>();

    /** Locks that arrived before their predecessor, which names their witnesses. */
    private final Map<Hash, List<MoneyLock>> orphans = new LinkedHashMap<>();

    private final Map<Hash, Set<Long>> closingsMicros = new LinkedHashMap<>();

    /** Whom a lock convicts that the ledger has just taken. */
    List<PeerId> add(MoneyLock lock, Collection<PeerId> signedBy, Books books) {
        signers.put(lock.id(), signedBy);
        Hash before = lock.before();
        if (before != null && !books.isKnown(before)) {
            orphans.computeIfAbsent(before, first -> new ArrayList<>()).add(lock);
        }
        List<PeerId> guilty = new ArrayList<>(doubleSigners(lock, books));
        orphans.getOrDefault(lock.id(), List.of()).forEach(next -> guilty.addAll(doubleSigners(next, books)));
        orphans.remove(lock.id());
        guilty.addAll(doubleCloser(lock));
        return guilty;
    }

    /** Whom a claim convicts. */
    List<PeerId> add(Claim claim, Books books) {
        if (!claim.isLast()) {
            return List.of();
        }
        closingsMicros
                .computeIfAbsent(claim.lock(), first -> new LinkedHashSet<>())
                .add(claim.totalMicros());
        return books.lock(claim.lock()).map(this::doubleCloser).orElse(List.of());
    }

    private List<PeerId> doubleSigners(MoneyLock lock, Books books) {
        List<MoneyLock> conflicting = new ArrayList<>(books.rivals(lock));
        conflicting.removeIf(other -> !books.isSignedBy(other, signersOf(other)));
        return conflicting.isEmpty() || !books.isSignedBy(lock, signersOf(lock))
                ? List.of()
                : ProviderPolicy.doubleSigners(
                        lock.account(),
                        signersOf(lock),
                        conflicting.stream().flatMap(other -> signersOf(other).stream()));
    }

    private Collection<PeerId> signersOf(MoneyLock lock) {
        return signers.getOrDefault(lock.id(), List.of());
    }

    private List<PeerId> doubleCloser(MoneyLock lock) {
        Set<Long> totals = closingsMicros.get(lock.id());
        boolean differ = totals != null
                && totals.stream()
                                .map(total -> Math.min(total, lock.amountMicros()))
                                .distinct()
                                .count()
                        > 1;
        return differ ? List.of(lock.provider()) : List.of();
    }
}
