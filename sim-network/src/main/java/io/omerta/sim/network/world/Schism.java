package io.omerta.sim.network.world;

import io.omerta.protocol.v3.ledger.Fact.Term;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Members that follow different changes of steward. Their nodes never settle that. As {@code status} advises, their owners ask around and
 * take an invite of the largest group, but none goes back behind a change.
 *
 * @param groups the members, by the changes that they follow
 * @param chosen the changes that all are to follow
 */
public record Schism(Map<List<Term>, List<Integer>> groups, List<Term> chosen) {
    /** Empty if all agree. */
    public static Optional<Schism> among(IntStream members, IntFunction<List<Term>> changes) {
        Map<List<Term>, List<Integer>> groups =
                members.boxed().collect(Collectors.groupingBy(changes::apply, LinkedHashMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .filter(group -> groups.size() > 1
                        && groups.keySet().stream().noneMatch(other -> leadsTo(group.getKey(), other)))
                .max(Comparator.comparingInt(group -> group.getValue().size()))
                .map(group -> new Schism(groups, group.getKey()));
    }

    private static boolean leadsTo(List<Term> first, List<Term> all) {
        return first.size() < all.size() && all.subList(0, first.size()).equals(first);
    }

    public List<Integer> inviters() {
        return groups.getOrDefault(chosen, List.of());
    }

    /** The members that need an invite. A node follows a handover by itself, unless it has followed a rival. */
    public List<Integer> strays() {
        return groups.entrySet().stream()
                .filter(group -> needsInvite(group.getKey()))
                .flatMap(group -> group.getValue().stream())
                .toList();
    }

    /** Only an appointment has a key. */
    private boolean needsInvite(List<Term> changes) {
        return !changes.equals(chosen)
                && (!leadsTo(changes, chosen) || chosen.get(changes.size()).key() != null);
    }
}
