package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Nodes by the appointments that they follow. Only an owner makes a node follow one, so ledgers need agree only within such a group. A
 * handover divides nobody, since nodes must follow it by themselves.
 */
final class Followings {
    private final Map<List<Term>, BitSet> groups = new LinkedHashMap<>();

    Followings(BitSet nodes, IntFunction<History> history) {
        nodes.stream()
                .forEach(node -> groups.computeIfAbsent(
                                history.apply(node).offices().handovers().stream()
                                        .filter(term -> term.key() != null)
                                        .toList(),
                                first -> new BitSet())
                        .set(node));
    }

    List<BitSet> groups() {
        return List.copyOf(groups.values());
    }

    /** The group that stands for the network: the largest, and of equal ones the one that has come furthest. */
    BitSet main() {
        return groups.entrySet().stream()
                .max(Comparator.<Map.Entry<List<Term>, BitSet>>comparingInt(
                                group -> group.getValue().cardinality())
                        .thenComparingInt(group -> group.getKey().size()))
                .orElseThrow()
                .getValue();
    }
}
