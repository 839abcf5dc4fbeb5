package io.omerta.scenarios.suite;

import io.omerta.reports.html.ReportLinks;
import io.omerta.reports.text.Sentence;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.chart.LossLines;
import io.omerta.scenarios.run.execute.RunSeries.Totals;
import io.omerta.scenarios.run.folder.TraceHash;
import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.scenarios.run.verdict.FigureChecks;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.RunResult.ReplicationTrace;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import io.omerta.sim.study.Coverage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Puts the results of the scenarios of a suite together. */
public final class SuiteReport {
    /** Identifier of the table of scenarios. */
    public static final String SCENARIOS_TABLE = "scenarios";

    private static final List<String> FIGURE_COLUMNS =
            List.of("figure", "variant", "published", "tolerance", "measured", "verdict", "expected", "outcome");

    private SuiteReport() {}

    /**
     * A scenario that was run.
     *
     * @param outcome what it gave
     * @param directory where its own report is
     */
    public record Member(RunOutcome outcome, Path directory) {
        RunResult result() {
            return outcome.result();
        }
    }

    /**
     * The results of a suite as one: the verdicts of all, a table of the scenarios and one of all published figures.
     *
     * @param members what was run, in order; at least one
     * @param arguments the command line
     * @param replayCommand command that runs the suite again
     */
    public static RunResult of(
            Suite suite, List<Member> members, Totals totals, List<String> arguments, String replayCommand) {
        boolean complete = members.size() == suite.files().size()
                && members.stream().allMatch(member -> member.result().completion() == Completion.COMPLETE);
        List<Verdict> verdicts = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<Warning> warnings = new ArrayList<>();
        for (Member member : members) {
            member.result()
                    .verdicts()
                    .forEach(verdict -> verdicts.add(named(member.result().scenario(), verdict)));
            notes.add(member.result().scenario() + ": full report in " + member.directory());
            notes.addAll(Warnings.namedNotes(member.result()));
            warnings.addAll(Warnings.named(member.result()));
        }
        List<Table> tables = new ArrayList<>(List.of(scenarios(members)));
        List<List<String>> figures =
                members.stream().flatMap(member -> figures(member).stream()).toList();
        if (!figures.isEmpty()) {
            tables.add(new Table(
                    FigureChecks.TABLE,
                    "All published figures",
                    "Each published value, the mean over replications ± the half-width of its confidence"
                            + " interval, and whether the outcome is as the scenario expects.",
                    FIGURE_COLUMNS,
                    figures));
        }
        tables.addAll(CoverageTable.of(coverage(members)));
        return new RunResult(
                suite.name(),
                suite.title(),
                suite.description(),
                complete ? Completion.COMPLETE : Completion.INTERRUPTED,
                manifest(suite, members, totals, arguments, replayCommand),
                suite.resolvedYaml(),
                verdicts,
                List.of(),
                tables,
                List.of(),
                notes,
                new Highlights(
                        answer(members, figures),
                        List.of(SCENARIOS_TABLE),
                        List.of(),
                        LossLines.ofRuns(members.stream()
                                .map(member -> LossLines.Run.of(member.result().scenario(), member.result())))),
                warnings);
    }

    /** How many published figures came out as expected, or, if there are none, how many scenarios held. */
    private static String answer(List<Member> members, List<List<String>> figures) {
        int outcome = FIGURE_COLUMNS.indexOf("outcome");
        List<Outcome> all = figures.isEmpty()
                ? members.stream().map(member -> member.result().outcome()).toList()
                : figures.stream()
                        .map(row -> Outcome.valueOf(row.get(outcome).toUpperCase(Locale.ROOT)))
                        .toList();
        long violated = all.stream().filter(Outcome.VIOLATED::equals).count();
        long undecided = all.stream().filter(Outcome.INCONCLUSIVE::equals).count();
        List<String> parts = new ArrayList<>();
        parts.add(all.size() - violated - undecided + " of " + all.size()
                + (figures.isEmpty() ? " scenarios held" : " published figures came out as expected"));
        if (violated > 0) {
            parts.add(violated + (figures.isEmpty() ? " violated a property" : " did not"));
        }
        if (undecided > 0) {
            parts.add(undecided + (undecided == 1 ? " was" : " were") + " inconclusive");
        }
        return Sentence.of(parts);
    }

    /** What the runs of all of them came by. */
    static Coverage coverage(List<Member> members) {
        return members.stream().map(member -> member.outcome().coverage()).reduce(Coverage.NONE, Coverage::plus);
    }

    private static Verdict named(String scenario, Verdict verdict) {
        return new Verdict(
                scenario + "/" + verdict.id(),
                verdict.kind(),
                scenario + ": " + verdict.statement(),
                verdict.outcome(),
                verdict.measured(),
                verdict.evidence(),
                verdict.replay());
    }

    private static Table scenarios(List<Member> members) {
        List<List<String>> rows = new ArrayList<>();
        for (Member member : members) {
            RunResult result = member.result();
            List<List<String>> figures = figures(member);
            int outcome = FIGURE_COLUMNS.indexOf("outcome");
            long held = figures.stream()
                    .filter(row -> row.get(outcome).equals(words(Outcome.HELD)))
                    .count();
            rows.add(List.of(
                    result.scenario(),
                    words(member.result().outcome()),
                    Integer.toString(result.manifest().replicationTraces().size()),
                    figures.isEmpty() ? "0" : held + " of " + figures.size(),
                    String.format(Locale.ROOT, "%.1f", result.manifest().wallSeconds()),
                    ReportLinks.to(member.directory())));
        }
        return new Table(
                SCENARIOS_TABLE,
                "Scenarios",
                "What was run, how many of its published figures came out as expected, and how long it took.",
                List.of("scenario", "outcome", "replications", "figures as expected", "seconds", "report"),
                rows);
    }

    /** The rows of a scenario's table of figures, each with every column, and the scenario before the figure. */
    private static List<List<String>> figures(Member member) {
        List<List<String>> rows = new ArrayList<>();
        for (Table table : member.result().tables()) {
            if (!table.id().equals(FigureChecks.TABLE)) {
                continue;
            }
            for (List<String> row : table.rows()) {
                List<String> whole = new ArrayList<>();
                for (String column : FIGURE_COLUMNS) {
                    int index = table.columns().indexOf(column);
                    whole.add(index < 0 ? "" : row.get(index));
                }
                whole.set(0, member.result().scenario() + ": " + whole.get(0));
                rows.add(whole);
            }
        }
        return rows;
    }

    private static String words(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }

    static RunResult.Manifest manifest(
            Suite suite, List<Member> members, Totals totals, List<String> arguments, String replayCommand) {
        RunResult.Manifest first = members.get(0).result().manifest();
        List<ReplicationTrace> traces = new ArrayList<>();
        Map<String, String> inputs = new TreeMap<>();
        inputs.put(suite.input().path(), suite.input().sha256());
        int replications = totals.leftOut();
        for (Member member : members) {
            RunResult.Manifest own = member.result().manifest();
            traces.addAll(own.replicationTraces());
            inputs.putAll(own.inputs());
            replications += own.replications();
        }
        return new RunResult.Manifest(
                first.commit(),
                first.dirty(),
                first.javaVersion(),
                first.operatingSystem(),
                first.startedAt(),
                totals.seconds(),
                first.seed(),
                replications,
                arguments,
                replayCommand,
                TraceHash.ofSuite(members.stream().map(Member::result).toList()),
                traces,
                first.dependencies(),
                inputs);
    }
}
