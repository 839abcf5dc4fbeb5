package io.omerta.sim.study;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The series or categories of all replications, in the order in which they first appear. A replication may lack some, or have them
 * in another order. Where it has a name twice, the second is matched with the second of the others.
 */
final class CommonNames {
    /** The place of what a replication does not have. */
    static final int ABSENT = -1;

    private record Name(String text, int occurrence) {}

    private final List<String> names;
    private final int[][] places;

    /** @param own the names of each replication */
    CommonNames(List<List<String>> own) {
        List<List<Name>> numbered = own.stream().map(CommonNames::numbered).toList();
        Map<Name, Integer> common = new LinkedHashMap<>();
        numbered.forEach(each -> each.forEach(name -> common.putIfAbsent(name, common.size())));
        names = common.keySet().stream().map(Name::text).toList();
        places = new int[own.size()][names.size()];
        for (int replication = 0; replication < places.length; replication++) {
            Arrays.fill(places[replication], ABSENT);
            List<Name> its = numbered.get(replication);
            for (int place = 0; place < its.size(); place++) {
                places[replication][Objects.requireNonNull(common.get(its.get(place)))] = place;
            }
        }
    }

    private static List<Name> numbered(List<String> texts) {
        Map<String, Integer> seen = new LinkedHashMap<>();
        return texts.stream()
                .map(text -> new Name(text, seen.merge(text, 1, Integer::sum)))
                .toList();
    }

    List<String> names() {
        return names;
    }

    /** Where a replication has one of {@link #names()} among its own, or {@link #ABSENT}. */
    int place(int replication, int name) {
        return places[replication][name];
    }
}
