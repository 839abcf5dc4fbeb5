package io.omerta.scenarios.run.compare;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.data.SettingDifferences;
import io.omerta.scenarios.run.chart.VariantCharts;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The report of two runs beside each other, as if they were variants of one: from where they differ, by what, and in what. */
public final class ComparisonReport {
    private static final String EVENTS = "events";
    private static final int SETTINGS_MAX = 100;

    private final Run one;
    private final Run two;

    /**
     * One of the runs.
     *
     * @param name by which the report tells it from the other; without a slash
     * @param result what it has left behind
     */
    public record Run(String name, RunResult result) {}

    private ComparisonReport(Run one, Run two) {
        this.one = one;
        this.two = two;
    }

    /**
     * Puts two runs beside each other.
     *
     * @param divergence where they part, or null if they do not
     * @param common how many replications both have
     * @param command that compares them again
     * @throws IOException if the scenario of one of them cannot be read
     */
    public static RunResult of(
            Run one, Run two, RunComparison.@Nullable Divergence divergence, long common, String command)
            throws IOException {
        return new ComparisonReport(one, two).result(divergence, common, command);
    }

    private RunResult result(RunComparison.@Nullable Divergence divergence, long common, String command)
            throws IOException {
        List<Metric> metrics = new ArrayList<>();
        VariantCharts charts = new VariantCharts(2);
        for (Run run : List.of(one, two)) {
            run.result().metrics().forEach(metric -> metrics.add(named(run.name(), metric)));
            charts.add(run.name(), run.result().charts());
        }
        List<Table> tables = new ArrayList<>();
        if (divergence != null) {
            tables.add(events(divergence));
        }
        tables.addAll(settings());
        tables.add(runs());
        return new RunResult(
                "comparison",
                one.name() + " and " + two.name(),
                "",
                RunResult.Completion.COMPLETE,
                manifest(command),
                "# " + one.name() + "\n" + one.result().resolvedScenario() + "\n---\n# " + two.name() + "\n"
                        + two.result().resolvedScenario(),
                List.of(),
                metrics,
                tables,
                charts.all(),
                charts.notes(),
                new Highlights(
                        answer(divergence, common), divergence == null ? List.of() : List.of(EVENTS), List.of()));
    }

    private String answer(RunComparison.@Nullable Divergence divergence, long common) {
        if (divergence == null) {
            return common == 0
                    ? "The runs have no replication in common: only their metrics can be compared."
                    : "Both runs have identical events in "
                            + (common == 1 ? "the replication" : "all " + NumberText.count(common) + " replications")
                            + " that they share.";
        }
        String where = "replication " + divergence.replication()
                + (divergence.variant().isEmpty() ? "" : " of variant " + divergence.variant());
        TracedEvent event = divergence.earlier();
        return event == null
                ? "The recorded traces of " + where + " differ, but both runs are identical when repeated now."
                : "The runs differ from event " + NumberText.count(event.index()) + " of " + where + " on, at "
                        + VirtualTime.format(event.timeNanos()) + ".";
    }

    private Table events(RunComparison.Divergence divergence) {
        List<List<String>> rows = new ArrayList<>();
        divergence.common().forEach(event -> rows.add(List.of("both", event.text())));
        rows.add(List.of(one.name(), text(divergence.first())));
        rows.add(List.of(two.name(), text(divergence.second())));
        return new Table(
                EVENTS,
                "First difference",
                ("The last common events, and the first that differ. " + divergence.numbering()).strip(),
                List.of("run", "event"),
                rows);
    }

    private static String text(@Nullable TracedEvent event) {
        return event == null ? "no further events" : event.text();
    }

    private List<Table> settings() throws IOException {
        List<List<String>> rows = SettingDifferences.of(
                one.result().resolvedScenario(), two.result().resolvedScenario());
        if (rows.isEmpty()) {
            return List.of();
        }
        String more = rows.size() > SETTINGS_MAX ? "The first " + SETTINGS_MAX + " of " + rows.size() + "." : "";
        return List.of(new Table(
                "settings",
                "Settings that differ",
                more,
                List.of("setting", one.name(), two.name()),
                rows.stream().limit(SETTINGS_MAX).toList()));
    }

    private Table runs() {
        List<List<String>> rows = new ArrayList<>();
        for (Run run : List.of(one, two)) {
            RunResult.Manifest manifest = run.result().manifest();
            rows.add(List.of(
                    run.name(),
                    run.result().title(),
                    run.result().outcome().name().toLowerCase(Locale.ROOT),
                    Long.toString(manifest.seed()),
                    Integer.toString(manifest.replicationTraces().size()),
                    manifest.commit(),
                    manifest.traceSha256()));
        }
        return new Table(
                "runs",
                "The two runs",
                "",
                List.of("run", "scenario", "properties", "seed", "replications", "commit", "trace"),
                rows);
    }

    /** Of the first run, but for how to compare them again. */
    private RunResult.Manifest manifest(String command) {
        RunResult.Manifest first = one.result().manifest();
        String second = two.result().manifest().traceSha256();
        return new RunResult.Manifest(
                first.commit(),
                first.dirty(),
                first.javaVersion(),
                first.operatingSystem(),
                first.startedAt(),
                first.wallSeconds(),
                first.seed(),
                first.replications(),
                List.of(),
                command,
                first.traceSha256().equals(second) ? second : first.traceSha256() + " " + second,
                first.replicationTraces(),
                first.dependencies(),
                first.inputs());
    }

    /** The metric of a variant of its own: that run, and the variant of it that it may be of. */
    private static Metric named(String run, Metric metric) {
        int slash = metric.name().lastIndexOf('/');
        String variant = slash < 0 ? "" : metric.name().substring(0, slash);
        String suffix = " (" + variant + ")";
        boolean ofVariant = slash >= 0 && metric.label().endsWith(suffix);
        String whole = ofVariant ? run + ": " + variant : run;
        String label =
                ofVariant ? metric.label().substring(0, metric.label().length() - suffix.length()) : metric.label();
        return metric.called(
                whole + "/" + metric.name().substring(ofVariant ? slash + 1 : 0), label + " (" + whole + ")");
    }
}
