package io.omerta.sim.network.club;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.kernel.VirtualTime;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Every admission, entry and outcome that a member of a club has signed, and who has a copy. The loss of all copies is excused only
 * if their holders never had the chance to pass one on.
 */
final class Copies {
    /** A holder that had a neighbour for so long had the chance. */
    private static final long PASSING_NANOS = 2 * VirtualTime.MINUTE;

    private final Club club;
    private final Map<Hash, Fact> signed = new LinkedHashMap<>();
    private final Map<Hash, Long> releasesDueSeconds = new LinkedHashMap<>();
    private final Set<Hash> releasedLocks = new LinkedHashSet<>();
    private final Set<Hash> withheld = new LinkedHashSet<>();

    /** By honest member: when it last took each statement about money. */
    private final Map<Integer, Map<Hash, Long>> takenNanos = new LinkedHashMap<>();

    Copies(Club club) {
        this.club = club;
    }

    void taken(int node, Statement statement) {

        Fact fact = statement.fact(signed::get);
        if (fact == null) {
            throw new IllegalStateException(club.name(node) + " has taken the invalid " + statement);
        }
        signed.putIfAbsent(fact.id(), fact);
        if (isAboutMoney(fact)) {
            takenNanos.computeIfAbsent(node, first -> new LinkedHashMap<>()).put(fact.id(), club.nowNanos());
        }
        if (statement.kind() == Kind.RELEASE) {
            Fact.Lock lock = ((Fact.Outcome) fact).lock();
            releasesDueSeconds.put(fact.id(), lock.dueSeconds());
            releasedLocks.add(lock.id());
        }
    }

    private static boolean isAboutMoney(Fact fact) {
        return fact instanceof Fact.Candidate || fact instanceof Fact.Admission;
    }

    /** A connection has ended. Both nodes are still as they were, also if one has just lost its disk. */
    void parted(int from, int to, long sinceNanos) {
        Presence.Period chance =
                club.presence.lastTogether(to, from, PASSING_NANOS, sinceNanos).orElse(null);
        if (chance == null || !club.isHonest(to)) {
            return;
        }
        long latestNanos = chance.untilNanos() - PASSING_NANOS;
        // A node rightly refuses a release that is not due by its own clock.
        long itsSeconds = club.clockSeconds(latestNanos + chance.clockErrorNanos());
        takenNanos.getOrDefault(from, Collections.emptyMap()).forEach((id, nanos) -> {
            if (nanos <= latestNanos
                    && !holds(to, id)
                    && holds(from, id)
                    && releasesDueSeconds.getOrDefault(id, Long.MIN_VALUE) <= itsSeconds) {
                withheld.add(id);
            }
        });
    }

    @Nullable
    Fact fact(Hash id) {
        return signed.get(id);
    }

    boolean isReleased(Hash lock) {
        return releasedLocks.contains(lock);
    }

    /** Whether a node had the chance to pass a statement on, and did not. */
    boolean wasWithheld(Hash id) {
        return withheld.contains(id);
    }

    /** Each after those that it names. */
    List<Fact> all() {
        return signed.values().stream().filter(Copies::isAboutMoney).toList();
    }

    boolean isHeld(Fact fact, BitSet members) {
        return members.stream().anyMatch(node -> holds(node, fact.id()));
    }

    private boolean holds(int node, Hash id) {
        return club.nodes.ledger(node).archive().holds(id);
    }
}
