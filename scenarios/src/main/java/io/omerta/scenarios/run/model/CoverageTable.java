package io.omerta.scenarios.run.model;

import io.omerta.sim.record.Table;
import io.omerta.sim.study.Coverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What runs came by, and what they never did. */
public final class CoverageTable {
    /** Of the table among those of a result. */
    public static final String ID = "coverage";

    /** The group of the kinds of faults; all others but that of attacks are transitions of machines. */
    static final String FAULTS = "faults";

    /** The group of what has to happen for attacks to have taken place. */
    public static final String ATTACKS = "attacks";

    private CoverageTable() {}

    /** One table, or none if nothing is known. */
    public static List<Table> of(Coverage coverage) {
        List<List<String>> rows = new ArrayList<>();
        for (String group : inOrder(coverage)) {
            List<String> missed = coverage.missed(group);
            int hit = coverage.hit(group).size();
            rows.add(List.of(
                    group, Integer.toString(hit), Integer.toString(hit + missed.size()), String.join("; ", missed)));
        }
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        ID,
                        "Coverage",
                        "State machine transitions, kinds of fault and attack steps that occurred in any replication"
                                + " of any variant. The run says nothing about the others.",
                        List.of("group", "happened", "of", "never"),
                        rows));
    }

    /** Machines by their names, and what is none after them. */
    private static List<String> inOrder(Coverage coverage) {
        return coverage.groups().keySet().stream()
                .sorted(Comparator.comparing((String group) -> !isOfTransitions(group))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static boolean isOfTransitions(String group) {
        return !group.equals(FAULTS) && !group.equals(ATTACKS);
    }

    /** The same in a line, such as "180 of 200 transitions, 2 of 9 kinds of faults"; "" if nothing is known. */
    public static String line(Coverage coverage) {
        List<String> transitions = coverage.groups().keySet().stream()
                .filter(CoverageTable::isOfTransitions)
                .toList();
        return Stream.of(
                        share(coverage, transitions, "transitions"),
                        share(coverage, List.of(FAULTS), "kinds of faults"),
                        share(coverage, List.of(ATTACKS), "steps of attacks"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String share(Coverage coverage, List<String> groups, String what) {
        int hit = groups.stream().mapToInt(group -> coverage.hit(group).size()).sum();
        int missed =
                groups.stream().mapToInt(group -> coverage.missed(group).size()).sum();
        return hit + missed == 0 ? "" : hit + " of " + (hit + missed) + " " + what;
    }
}
