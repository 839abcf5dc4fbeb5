package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds double spends across a partition that a world's offline periods make. If everybody who knows a statement goes offline before
 * the others come online, no link has failed, but gossip takes longer than the guarantees assume.
 */
final class Shifts {
    private static final long GOSSIP_SECONDS = MoneyTerms.HOUR / 2;

    /** Nodes compare their statements once a minute. */
    private static final long OVERLAP_SECONDS = 60;

    /** Statements with the same slot can conflict: locks after the same lock, or claims on the same lock. */
    private record Slot(PeerId account, boolean isClaim, @Nullable Hash lock) {}

    private final Challenge.World world;
    private final Map<Slot, List<Long>> shownSeconds = new LinkedHashMap<>();
    private final Set<PeerId> spentTwice = new TreeSet<>();

    Shifts(Challenge.World world) {
        this.world = world;
    }

    void locked(MoneyLock lock, long seconds) {
        add(new Slot(lock.account(), false, lock.before()), seconds);
    }

    void claimed(MoneyLock lock, long seconds) {
        add(new Slot(lock.account(), true, lock.id()), seconds);
    }

    private void add(Slot slot, long seconds) {
        List<Long> earlier = shownSeconds.computeIfAbsent(slot, first -> new ArrayList<>());
        if (earlier.stream().anyMatch(first -> areApart(first, seconds))) {
            spentTwice.add(slot.account());
        }
        earlier.add(seconds);
    }

    /** Whether an account has shown different shifts statements for the same slot. */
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
