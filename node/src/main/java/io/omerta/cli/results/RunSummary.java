package io.omerta.cli.results;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.terminal.Terminal;
import io.omerta.cli.terminal.TextTable;
import io.omerta.reports.RunReport;
import io.omerta.reports.answer.Changes;
import io.omerta.reports.answer.Claim;
import io.omerta.reports.chart.Fonts;
import io.omerta.reports.data.SummaryJson;
import io.omerta.reports.html.ReportPage;
import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.run.chart.SwarmTable;
import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.scenarios.run.model.RunSetup;
import io.omerta.scenarios.run.verdict.FigureChecks;
import io.omerta.scenarios.sweep.PointFolders;
import io.omerta.scenarios.sweep.SweepData;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** What a finished run prints on standard output. */
public final class RunSummary {
    private static final int MOST_METRICS = 60;
    private static final int MOST_POINTS = 20;
    private static final int WIDEST_SETUP = 120;

    private final Terminal terminal;

    public RunSummary(Terminal terminal) {
        this.terminal = terminal;
    }

    public void print(RunResult result, Path directory, boolean json) throws IOException {
        if (!result.charts().isEmpty() && !RunReport.skippedPictures(result, directory) && !Fonts.areThere()) {
            terminal.err().println("warning: " + RunReport.NO_PICTURES);
        }
        if (json) {
            JsonMapper mapper = JsonMapper.builder().build();
            ObjectNode summary = (ObjectNode) mapper.readTree(SummaryJson.text(result));
            summary.put("run_directory", directory.toString());
            terminal.out().println(summary.toPrettyString());
            return;
        }
        terminal.out().println(headline(result));
        setup(result);
        metrics(result);
        // A figure that comes out as expected has a row in the table above, which says as much.
        new VerdictLines(terminal)
                .print(result.verdicts().stream()
                        .filter(verdict -> verdict.outcome() != Outcome.HELD || !FigureChecks.isFigure(verdict))
                        .toList());
        result.warnings().forEach(note -> terminal.out().println("  " + note));
        terminal.out().println("");
        terminal.out().println("report  " + directory.resolve("index.html"));
        terminal.out().println("trace   " + result.manifest().traceSha256());
        terminal.out().println("replay  " + result.manifest().replayCommand());
    }

    private String headline(RunResult result) {
        RunResult.Manifest manifest = result.manifest();
        boolean interrupted = result.completion() == Completion.INTERRUPTED;
        Outcome outcome = result.outcome();
        // What was violated stays violated; what held was not checked to the end.
        String state = interrupted && outcome != Outcome.VIOLATED
                ? "@|yellow interrupted|@"
                : result.verdicts().isEmpty() || Claim.areOnlyAudits(result.verdicts())
                        ? "done"
                        : VerdictLines.coloured(outcome) + (interrupted ? ", @|yellow interrupted|@" : "");
        int ended = manifest.replicationTraces().size();
        return result.scenario() + ": " + terminal.out().ansi().string(state) + ", "
                + NumberText.count(ended) + (interrupted ? " of " + NumberText.count(manifest.replications()) : "")
                + (ended == 1 && !interrupted ? " replication" : " replications")
                + String.format(Locale.ROOT, ", %.1f s", manifest.wallSeconds());
    }

    /** A long line continues below, clause by clause. */
    private void setup(RunResult result) {
        Map<String, String> lines = new LinkedHashMap<>();
        Changes.lines(result).forEach((by, clauses) -> lines.put(by, String.join("; ", clauses)));
        lines.putAll(RunSetup.lines(result));
        if (lines.isEmpty()) {
            return;
        }
        terminal.out().println("");
        int indent = 4 + lines.keySet().stream().mapToInt(String::length).max().orElse(0);
        int width = Math.min(WIDEST_SETUP, TextTable.widthColumns(terminal));
        lines.forEach((label, text) -> {
            String line = "  " + label + " ".repeat(indent - 2 - label.length());
            for (String clause : text.split("(?<=; )", -1)) {
                if (line.length() > indent && line.length() + clause.length() > width) {
                    terminal.out().println(line.stripTrailing());
                    line = " ".repeat(indent);
                }
                line += clause;
            }
            terminal.out().println(line);
        });
    }

    private void metrics(RunResult result) {
        // The others are long lists, which the report has.
        List<Table> tables = result.tables().stream()
                .filter(table -> !table.id().equals(CoverageTable.ID)
                        && !List.of(Table.SETUP, Table.GROUPS, Changes.TABLE).contains(table.id())
                        && !table.id().startsWith(SwarmTable.ID))
                .toList();
        for (Table table : tables) {
            terminal.out().println("");
            if (tables.size() > 1 || !table.id().equals(ReportPage.VARIANTS_TABLE)) {
                terminal.out().println("  " + table.title());
            }
            if (SweepData.hasPoints(table)) {
                points(table);
            } else {
                TextTable.of(withoutLinks(table, Integer.MAX_VALUE))
                        .print(terminal.out(), TextTable.widthColumns(terminal));
            }
        }
        if (result.tables().stream().anyMatch(table -> table.id().equals(ReportPage.VARIANTS_TABLE))) {
            return;
        }
        List<Metric> shown = shown(result);
        if (!shown.isEmpty()) {
            terminal.out().println("");
            if (!tables.isEmpty()) {
                terminal.out().println("  Metrics of this run");
            }
            new TextTable(
                            shown.stream()
                                    .map(metric -> List.of(
                                            metric.name(), NumberText.mean(metric), metric.unit(), metric.label()))
                                    .toList(),
                            List.of(false, true, false, false))
                    .print(terminal.out(), Integer.MAX_VALUE);
        }
        int more = result.metrics().size() - shown.size();
        if (more > 0) {
            terminal.out().println("  ... and " + more + " more in the report");
        }
    }

    /** The first rows of a table, without the links to their reports. */
    private static Table withoutLinks(Table all, int rowsMax) {
        int link = all.columns().indexOf(PointFolders.LINK);
        UnaryOperator<List<String>> shown = row -> IntStream.range(0, row.size())
                .filter(column -> column != link)
                .mapToObj(row::get)
                .toList();
        List<List<String>> rows = all.rows().stream().limit(rowsMax).map(shown).toList();
        return new Table(all.id(), all.title(), all.caption(), shown.apply(all.columns()), rows);
    }

    private void points(Table all) {
        Table first = withoutLinks(all, MOST_POINTS);
        List<List<String>> rows = first.rows();
        TextTable.of(first).print(terminal.out(), TextTable.widthColumns(terminal));
        if (rows.size() < all.rows().size()) {
            terminal.out().println("  ... and " + (all.rows().size() - rows.size()) + " more in the report");
        }
    }

    /** Where not all fit, those that answer the scenario's question, if it names any. */
    private static List<Metric> shown(RunResult result) {
        List<Metric> all = result.metrics();
        List<Metric> lead = result.highlights().lead().stream()
                .distinct()
                .flatMap(name -> all.stream().filter(metric -> metric.name().equals(name)))
                .toList();
        return all.size() > MOST_METRICS && !lead.isEmpty()
                ? lead
                : all.stream().limit(MOST_METRICS).toList();
    }
}
