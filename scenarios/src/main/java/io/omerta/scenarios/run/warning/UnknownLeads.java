package io.omerta.scenarios.run.warning;

import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Names in {@code report.lead} that are misspelt: the report would begin with something else. */
public final class UnknownLeads {
    /** The name of a metric, and a kind of chart that only a sweep has. */
    private static final Pattern OF_SWEEP = Pattern.compile("(.+)-(lines|bars|map)");

    private UnknownLeads() {}

    /** A warning for each chart that a sweep was asked for and has not, though it has another of the same metric. */
    public static List<Warning> ofSweep(List<String> lead, List<String> charts) {
        return lead.stream()
                .filter(name -> !charts.contains(name) && !metric(name).equals(name))
                .flatMap(name -> charts.stream()
                        .filter(chart -> metric(chart).equals(metric(name)))
                        .limit(1)
                        .map(near -> warning(name, near)))
                .toList();
    }

    private static String metric(String name) {
        return OF_SWEEP.matcher(name).replaceFirst("$1");
    }

    private static Warning warning(String name, String near) {
        return new Warning(
                WarningId.UNKNOWN_LEAD,
                "report.lead names " + name + ", which this run does not have; did you mean \"" + near + "\"?");
    }

    /**
     * A warning for each name that the run has not, and that is near one that it has. Any other may be that of a chart which only
     * another variant or the whole sweep has.
     *
     * @param metrics names, without those of variants
     * @param shown identifiers of charts and tables
     */
    public static List<Warning> of(List<String> lead, Collection<String> metrics, Collection<String> shown) {
        TreeSet<String> known = new TreeSet<>(metrics);
        known.addAll(shown);
        return lead.stream()
                .filter(name -> !metrics.contains(name)
                        && !metrics.contains(metric(name))
                        && shown.stream().noneMatch(id -> Highlights.names(name, id)))
                .flatMap(name -> NearestMatch.of(name, known).stream().map(near -> warning(name, near)))
                .toList();
    }
}
