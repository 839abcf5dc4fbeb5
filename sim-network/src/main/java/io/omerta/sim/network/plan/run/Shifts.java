package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Grace;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Finds double spends across a partition that a world's offline periods make. If everybody who knows a statement goes offline before
 * the others come online, no link has failed, but gossip takes longer than the guarantees assume.
 */
final class Shifts {
    private static final long GOSSIP_SECONDS = MoneyTerms.HOUR / 2;

    /** A statement, when it first entered a ledger, and when it came or was due at each node, whichever is earlier. */
    private record Shown<T>(T statement, long seconds, long[] arrivals) {}

    private final V2Arena arena;
    private final Reach reach;
    private final List<Shown<MoneyLock>> locks = new ArrayList<>();
    private final List<Shown<Claim>> claims = new ArrayList<>();

    /** For a run that has ended. */
    Shifts(V2Arena arena) {
        this.arena = arena;
        this.reach = arena.relay.reach();
        for (Relay.Origin origin : arena.relay.origins()) {
            long[] arrivals = reach.arrivals(origin.node(), origin.seconds());
            origin.receivedSeconds().forEach((node, seconds) -> arrivals[node] = Math.min(arrivals[node], seconds));
            if (StatementReader.isLock(origin.statement())) {
                locks.add(new Shown<>(
                        arena.members.reader.lock((Struct) origin.statement().get(0)), origin.seconds(), arrivals));
            } else {
                StatementReader.claim(origin.statement())
                        .ifPresent(claim -> claims.add(new Shown<>(claim, origin.seconds(), arrivals)));
            }
        }
    }

    /** Whether different shifts were shown this lock and a conflicting one, or conflicting claims on it, or only one of them a claim. */
    boolean disagreeOn(MoneyLock lock) {
        return isReleasedApart(lock)
                || areApart(locks, (one, other) -> one.id().equals(lock.id()) && conflict(one, other))
                || areApart(
                        claims,
                        (closing, other) -> closing.lock().equals(lock.id())
                                && other.lock().equals(lock.id())
                                && closing.isLast()
                                && closing.totalMicros() < other.totalMicros());
    }

    /** A deadline without a claim acts like a closing for nothing. That is no excuse for a rental that its provider should refuse. */
    private boolean isReleasedApart(MoneyLock lock) {
        if (arena.members.node(lock.provider()) >= 0
                && lock.graceSeconds() < Grace.leastSeconds(arena.members.terms, lock.startSeconds())) {
            return false;
        }
        return claims.stream()
                .filter(claim -> claim.statement().lock().equals(lock.id()))
                .anyMatch(claim ->
                        IntStream.range(0, arena.nodes()).anyMatch(node -> hasReleasedWithout(node, lock, claim)));
    }

    private boolean hasReleasedWithout(int node, MoneyLock lock, Shown<Claim> claim) {
        LockHistory.View view = arena.history.watch(lock).get(node);
        long from = Math.max(claim.seconds(), lock.deadlineSeconds() - Members.EPOCH_SECONDS);
        return view.isConfirmed()
                && view.capMicros < claim.statement().worthMicros(lock.amountMicros())
                && reach.accompaniedSeconds(node, from, claim.arrivals()[node]) > GOSSIP_SECONDS;
    }

    /** The nodes that could confirm a lock by themselves before its first conflict was shown; empty if it has none. */
    Optional<List<Integer>> onlineBeforeConflict(MoneyLock lock) {
        Optional<Shown<MoneyLock>> conflict = locks.stream()
                .filter(other -> conflict(lock, other.statement()))
                .findFirst();
        return locks.stream()
                .filter(shown -> shown.statement().id().equals(lock.id()))
                .findFirst()
                .flatMap(shown -> conflict.map(second -> IntStream.range(0, shown.arrivals().length)
                        .filter(node -> reach.hasHour(node, shown.arrivals()[node], second.seconds()))
                        .boxed()
                        .toList()));
    }

    private static boolean conflict(MoneyLock one, MoneyLock other) {
        return one.account().equals(other.account())
                && !one.id().equals(other.id())
                && Objects.equals(one.before(), other.before());
    }

    private <T> boolean areApart(List<Shown<T>> all, BiPredicate<T, T> conflict) {
        return all.stream().anyMatch(one -> all.stream()
                .anyMatch(other -> conflict.test(one.statement(), other.statement())
                        && (isKeptFrom(one, other) || isKeptFrom(other, one))));
    }

    /** Whether a node is online for over half an hour while both statements exist, and can have only the second. */
    private boolean isKeptFrom(Shown<?> hidden, Shown<?> known) {
        return IntStream.range(0, known.arrivals().length)
                .anyMatch(node -> reach.accompaniedSeconds(
                                node, Math.max(hidden.seconds(), known.arrivals()[node]), hidden.arrivals()[node])
                        > GOSSIP_SECONDS);
    }
}
