package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds double spends across a partition that a world's offline periods make. If everybody who knows a statement goes offline before
 * the others come online, no link has failed, but gossip takes longer than the guarantees assume.
 */
final class Shifts {
    private static final long GOSSIP_SECONDS = MoneyTerms.HOUR / 2;

    /** Nodes compare their statements once a minute. */
    private static final long OVERLAP_SECONDS = 60;

    /** A statement of the attacker, and when it was made. */
    private record Shown<T>(T statement, long seconds) {}

    private final Challenge.World world;
    private final List<Shown<MoneyLock>> locks = new ArrayList<>();
    private final List<Shown<Claim>> claims = new ArrayList<>();
    private final Set<PeerId> spentTwice = new TreeSet<>();

    Shifts(Challenge.World world) {
        this.world = world;
    }

    void locked(MoneyLock lock, long seconds) {
        add(
                locks,
                new Shown<>(lock, seconds),
                lock.account(),
                other -> other.account().equals(lock.account()) && Objects.equals(other.before(), lock.before()));
    }

    void claimed(MoneyLock lock, Claim claim, long seconds) {
        add(
                claims,
                new Shown<>(claim, seconds),
                lock.account(),
                other -> other.lock().equals(lock.id()) && (closesBelow(claim, other) || closesBelow(other, claim)));
    }

    private static boolean closesBelow(Claim closing, Claim other) {
        return closing.isLast() && closing.totalMicros() < other.totalMicros();
    }

    private <T> void add(List<Shown<T>> earlier, Shown<T> next, PeerId account, Predicate<T> conflicts) {
        if (earlier.stream()
                .anyMatch(first -> conflicts.test(first.statement()) && areApart(first.seconds(), next.seconds()))) {
            spentTwice.add(account);
        }
        earlier.add(next);
    }

    /** Whether an account has shown conflicting statements to different shifts. */
    boolean hasSpentTwice(PeerId account) {
        return spentTwice.contains(account);
    }

    /** Whether somebody who is online at the second time cannot know half an hour later what was gossiped at the first. */
    private boolean areApart(long firstSeconds, long secondSeconds) {
        BitSet informed = online(firstSeconds, firstSeconds);
        world.offline().stream()
                .mapToLong(Challenge.Offline::untilSeconds)
                .filter(back -> back > firstSeconds && back <= secondSeconds + GOSSIP_SECONDS)
                .sorted()
                .mapToObj(back -> online(back, back + OVERLAP_SECONDS))
                .forEachOrdered(together -> {
                    if (together.intersects(informed)) {
                        informed.or(together);
                    }
                });
        BitSet uninformed = online(secondSeconds, secondSeconds + GOSSIP_SECONDS);
        uninformed.andNot(informed);
        return !informed.isEmpty() && !uninformed.isEmpty();
    }

    private BitSet online(long fromSeconds, long untilSeconds) {
        BitSet nodes = new BitSet();
        for (int node = 0; node < world.nodes(); node++) {
            nodes.set(node, world.isOnline(node, fromSeconds, untilSeconds));
        }
        return nodes;
    }
}
