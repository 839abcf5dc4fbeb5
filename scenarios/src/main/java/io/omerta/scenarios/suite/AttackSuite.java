package io.omerta.scenarios.suite;

import io.omerta.reports.text.Sentence;
import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.model.Suite;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.chart.LossLines;
import io.omerta.scenarios.run.execute.RunSeries.Totals;
import io.omerta.scenarios.run.model.CoverageTable;
import io.omerta.scenarios.run.warning.Warnings;
import io.omerta.scenarios.suite.SuiteReport.Member;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.record.Warning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Puts the results of several attacks together: verdicts, what each defence is good for, what attackers gain. */
public final class AttackSuite {
    /** Identifier of the table of attacks. */
    static final String TABLE = "attacks";

    private AttackSuite() {}

    /**
     * An attack that was run.
     *
     * @param member its run
     * @param result what the suite keeps of it
     */
    public record Attacked(Member member, AttackResult result) {}

    /**
     * The results of a suite of attacks as one run: a verdict for each attack and variant, one for each regression, and a table of the
     * retired attacks that were not run.
     *
     * @param attacks what was run, in order; at least one
     * @param comparison with an earlier run, or with nothing
     * @param directory where the report is going to be, for links to those of the attacks
     * @param arguments the command line
     * @param replayCommand command that runs the suite again
     */
    public static RunResult of(
            Suite suite,
            List<Attacked> attacks,
            List<AttackFolder.Entry> retired,
            Totals totals,
            BaselineComparison comparison,
            Path directory,
            List<String> arguments,
            String replayCommand) {
        List<AttackResult> results = attacks.stream().map(Attacked::result).toList();
        List<Member> members = attacks.stream().map(Attacked::member).toList();
        boolean complete =
                members.size() == suite.files().size() && results.stream().allMatch(AttackResult::complete);
        List<Verdict> verdicts = new ArrayList<>();
        attacks.forEach(attack -> verdicts.addAll(AttackVerdicts.of(attack)));
        verdicts.addAll(comparison.verdicts());
        List<Table> tables = new ArrayList<>(comparison.tables());
        tables.add(attacks(attacks, directory));
        DefenceMatrix defences = new DefenceMatrix(results);
        tables.addAll(defences.tables());
        tables.addAll(AttackMeasures.tables(results));
        tables.addAll(CoverageTable.of(SuiteReport.coverage(members)));
        if (!retired.isEmpty()) {
            tables.add(new Table(
                    "retired",
                    "Retired attacks",
                    "These no longer apply and were not run; --only runs them.",
                    List.of("attack", "reason"),
                    retired.stream()
                            .map(entry -> List.of(
                                    entry.attack().id() + " " + entry.scenario().title(),
                                    entry.attack().retired().strip().replaceAll("\\s+", " ")))
                            .toList()));
        }
        List<Chart> charts = new ArrayList<>(defences.charts());
        charts.addAll(AttackMeasures.charts(results));
        List<Warning> warnings = members.stream()
                .flatMap(member -> Warnings.named(member.result()).stream())
                .toList();
        return new RunResult(
                suite.name(),
                suite.title(),
                introduction(claims(members)),
                complete ? Completion.COMPLETE : Completion.INTERRUPTED,
                SuiteReport.manifest(suite, members, totals, arguments, replayCommand),
                suite.resolvedYaml(),
                verdicts,
                List.of(),
                tables,
                charts,
                members.stream()
                        .flatMap(member -> Warnings.namedNotes(member.result()).stream())
                        .toList(),
                new Highlights(
                        answer(results),
                        List.of(TABLE),
                        List.of(),
                        LossLines.ofRuns(attacks.stream().map(AttackSuite::losses))),
                warnings);
    }

    /** With all defences on: a control is meant to lose. */
    private static LossLines.Run losses(Attacked attack) {
        return LossLines.Run.of(
                attack.result().id(),
                attack.member().result(),
                attack.result().trials().stream()
                        .filter(trial -> !trial.isControl())
                        .map(AttackResult.Trial::variant)
                        .toList());
    }

    /** What the runs of all attacks came by, in a line; "" if nothing is known. */
    public static String coverage(List<Attacked> attacks) {
        return CoverageTable.line(
                SuiteReport.coverage(attacks.stream().map(Attacked::member).toList()));
    }

    /** One verdict for each variant of an attack, and for whatever else its run found wrong. */
    public static List<Verdict> verdicts(Attacked attack) {
        return AttackVerdicts.of(attack);
    }

    /** How many attacks were resisted, and which were not. */
    private static String answer(List<AttackResult> results) {
        List<String> parts = new ArrayList<>();
        parts.add(named(results, Outcome.HELD).size() + " of " + results.size()
                + " attacks had the expected outcome: resisted with all defences on, and successful without");
        List<String> violated = named(results, Outcome.VIOLATED);
        if (!violated.isEmpty()) {
            parts.add("not " + String.join(", ", violated));
        }
        List<String> undecided = named(results, Outcome.INCONCLUSIVE);
        if (!undecided.isEmpty()) {
            parts.add("undecided " + String.join(", ", undecided));
        }
        return Sentence.of(parts);
    }

    private static List<String> named(List<AttackResult> results, Outcome outcome) {
        return results.stream()
                .filter(result -> result.outcome() == outcome)
                .map(AttackResult::id)
                .toList();
    }

    /** Statements that were to be resisted with all defences on, in every variant: each may be wrong by luck. */
    private static int claims(List<Member> members) {
        return members.stream()
                .flatMap(member -> member.outcome().attacks().stream())
                .filter(trial -> !trial.isControl())
                .mapToInt(AttackTrial::claims)
                .sum();
    }

    /** Many bounds that hold with 95 % each do not hold with 95 % together, and the reader has to know. */
    private static String introduction(int claims) {
        return "Each attack was carried out with all defences on, where it must be resisted, and with a"
                + " defence off, where it must succeed. An attack that did not take place is"
                + " inconclusive.\n\nA bound such as \"below 2.95 % at 95 %\" limits the success probability"
                + " of an attack that failed in every seed. It does not prove that the attack is impossible."
                + (claims < 2
                        ? ""
                        : " Each bound has its confidence level on its own, so among " + claims
                                + " statements one may well be wrong. The column \"all at once\" gives wider bounds that hold for all "
                                + claims
                                + " together (Bonferroni correction).");
    }

    private static Table attacks(List<Attacked> attacks, Path directory) {
        int claims = claims(attacks.stream().map(Attacked::member).toList());
        return new Table(
                TABLE,
                "Attacks",
                "The worst result among the defended variants, then the results of the controls.",
                List.of("attack", "level", "outcome", "result", "all at once", "seconds", "report"),
                attacks.stream().map(attack -> row(attack, claims, directory)).toList());
    }

    private static List<String> row(Attacked attack, int claims, Path directory) {
        AttackResult result = attack.result();
        return List.of(
                result.id() + " " + result.title(),
                result.level(),
                words(result.outcome()),
                result.line(),
                result.worstDefended()
                        .filter(trial -> trial.seeds() > 0)
                        .map(trial -> trial.occurrences().bound(1 - (1 - result.confidence()) / claims))
                        .orElse(""),
                String.format(
                        Locale.ROOT,
                        "%.1f",
                        attack.member().outcome().result().manifest().wallSeconds()),
                directory
                        .toAbsolutePath()
                        .relativize(attack.member().directory().toAbsolutePath())
                        .resolve("index.html")
                        .toString()
                        .replace('\\', '/'));
    }

    static String words(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }
}
