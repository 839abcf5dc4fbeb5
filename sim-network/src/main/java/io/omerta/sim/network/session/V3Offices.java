package io.omerta.sim.network.session;

import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.workload.LedgerSpec;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Who is steward, witness and listed member in one replication.
 *
 * @param witnesses the steward first
 */
record V3Offices(int steward, List<PeerId> witnesses, BitSet listed) {
    /** @throws IllegalArgumentException if the scenario selects too many witnesses, or has no honest node for a steward */
    static V3Offices of(LedgerSpec spec, SessionPopulation population, NodePopulation nodes) {
        Membership members = population.members();
        BitSet listed = members.selected(spec.admitted(), "admitted");
        all(population)
                .filter(node -> members.isListed(node, population.conduct(node) != null))
                .forEach(listed::set);
        List<Integer> honest = all(population)
                .filter(node -> population.conduct(node) == null)
                .boxed()
                .toList();
        List<Integer> eligible = honest.stream()
                .filter(node -> listed.get(node) && members.isOriginal(node))
                .toList();
        int steward = spec.steward() != null
                ? nodes.indexOf(spec.steward())
                : Stream.concat(eligible.stream(), honest.stream())
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "all nodes are faulty, so none is the steward; name one in workload.ledger.steward"));
        List<PeerId> witnesses = witnesses(spec, population, steward, eligible);
        witnesses.forEach(witness -> listed.set(population.addressOr(witness, steward)));
        return new V3Offices(steward, witnesses, listed);
    }

    private static List<PeerId> witnesses(
            LedgerSpec spec, SessionPopulation population, int steward, List<Integer> eligible) {
        Membership members = population.members();
        NodeSelector named = spec.witnesses();
        if (named == null) {
            // A live steward prefers the members that it sees most.
            return WitnessChoice.fill(
                    List.of(population.peer(steward)),
                    eligible.stream()
                            .sorted(Comparator.comparing(
                                    node -> !members.hours(node).equals(OnlineHours.ALWAYS)))
                            .map(population::peer)
                            .toList());
        }
        BitSet others = members.selectedBeside(steward, named, "ledger-witnesses");
        if (others.cardinality() >= Members.WITNESSES_MAX) {
            throw new IllegalArgumentException("workload.ledger.witnesses selects " + others.cardinality()
                    + " nodes besides the steward; select at most " + (Members.WITNESSES_MAX - 1));
        }
        return IntStream.concat(IntStream.of(steward), others.stream())
                .mapToObj(population::peer)
                .toList();
    }

    private static IntStream all(SessionPopulation population) {
        return IntStream.range(0, population.nodes());
    }
}
