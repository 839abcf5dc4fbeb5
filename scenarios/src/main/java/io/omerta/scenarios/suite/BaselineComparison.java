package io.omerta.scenarios.suite;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.scenarios.suite.AttackResult.Measure;
import io.omerta.scenarios.suite.AttackResult.Trial;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Table;
import io.omerta.sim.record.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is different from an earlier run: verdicts, how often attacks succeed, and measures that lie outside each other's
 * intervals or are observed or finished more or less often. It is a regression, and violated, if an attack pays off more than a tenth sooner than it did.
 */
public final class BaselineComparison {
    /** Of the time until an attack pays off. */
    private static final double LARGEST_FALL = 0.1;

    private static final BaselineComparison NONE = new BaselineComparison("");

    private final String baseline;
    private final List<Change> changes = new ArrayList<>();

    private BaselineComparison(String baseline) {
        this.baseline = baseline;
    }

    /** Something that is different. */
    private record Change(
            AttackResult attack, String variant, String what, String before, String now, boolean regression) {
        List<String> row() {
            return List.of(attack.id(), variant, what, before, now, regression ? "regression" : "changed");
        }

        Verdict verdict(int number) {
            return new Verdict(
                    attack.scenario() + "/baseline-" + number,
                    "stat",
                    attack.id() + " " + attack.title() + (variant.isEmpty() ? "" : " (" + variant + ")") + ": " + what
                            + " is not more than " + NumberText.significant(100 * LARGEST_FALL, 2)
                            + " % below the baseline's, " + before,
                    Outcome.VIOLATED,
                    now,
                    "",
                    "");
        }
    }

    /** No baseline was asked for. */
    public static BaselineComparison none() {
        return NONE;
    }

    /**
     * Refuses a baseline of other attacks before time is spent.
     *
     * @param keys of the attacks that are going to be run
     * @throws InvalidInputException if none of them is in it
     */
    public static void requireCommon(Path baseline, AttackRecord record, List<String> keys) {
        List<String> known = record.attacks().stream().map(AttackResult::key).toList();
        if (keys.stream().noneMatch(known::contains)) {
            throw new InvalidInputException(baseline + " covers other attacks (" + String.join(", ", known) + ") than "
                    + String.join(", ", keys) + "; there is nothing to compare");
        }
    }

    /**
     * Compares a run with an earlier one.
     *
     * @param baseline name of the earlier run, for people
     * @param isGone whether an attack is no longer in the suite, as opposed to not selected or not reached
     */
    public static BaselineComparison of(
            String baseline, AttackRecord before, List<AttackResult> now, Predicate<AttackResult> isGone) {
        BaselineComparison comparison = new BaselineComparison(baseline);
        Map<String, AttackResult> earlier = new LinkedHashMap<>();
        before.attacks().forEach(attack -> earlier.put(attack.key(), attack));
        for (AttackResult attack : now) {
            AttackResult was = earlier.get(attack.key());
            if (was == null) {
                comparison.add(attack, "", "attack", "absent", AttackSuite.words(attack.outcome()));
            } else {
                comparison.compare(was, attack);
            }
        }
        before.attacks().stream()
                .filter(isGone)
                .forEach(was -> comparison.add(was, "", "attack", AttackSuite.words(was.outcome()), "absent"));
        return comparison;
    }

    private void compare(AttackResult was, AttackResult is) {
        if (was.outcome() != is.outcome()) {
            add(is, "", "outcome", AttackSuite.words(was.outcome()), AttackSuite.words(is.outcome()));
        }
        for (Trial trial : is.trials()) {
            was.trials().stream()
                    .filter(earlier -> earlier.variant().equals(trial.variant()))
                    .filter(earlier -> differ(earlier, was.confidence(), trial, is.confidence()))
                    .forEach(earlier ->
                            add(is, trial.variant(), "success of the attack", earlier.measured(), trial.measured()));
        }
        for (Measure measure : is.measures()) {
            was.measures().stream()
                    .filter(earlier -> earlier.name().equals(measure.name())
                            && earlier.variant().equals(measure.variant()))
                    .forEach(earlier -> compare(is, earlier, was.confidence(), measure));
        }
    }

    /** Whether what was seen before speaks against what is seen now: no probability lies between the bounds of both. */
    private static boolean differ(Trial was, double levelWas, Trial is, double levelIs) {
        if (was.seeds() == 0 || is.seeds() == 0) {
            return was.outcome() != is.outcome();
        }
        return differ(was.occurrences(), levelWas, is.occurrences(), levelIs);
    }

    private static boolean differ(Occurrences before, double levelWas, Occurrences now, double levelIs) {
        return before.atMost(levelWas) < now.atLeast(levelIs) || now.atMost(levelIs) < before.atLeast(levelWas);
    }

    private void compare(AttackResult attack, Measure was, double levelWas, Measure is) {
        // What never paid off was not observed to, and has no value.
        boolean regression = is.name().equals(Measure.BREAK_EVEN)
                && (is.value() < (1 - LARGEST_FALL) * was.value()
                        || (Double.isNaN(was.value()) && !Double.isNaN(is.value())));
        boolean cameOrWent = Double.isNaN(was.value()) != Double.isNaN(is.value())
                || differ(was.occurrences(), levelWas, is.occurrences(), attack.confidence())
                || Math.abs(is.unfinished() - was.unfinished()) > Metric.HARMLESS_UNFINISHED;
        if (regression || cameOrWent || (outside(is.value(), was) && outside(was.value(), is))) {
            changes.add(
                    new Change(attack, is.variant(), is.name().replace('_', ' '), was.text(), is.text(), regression));
        }
    }

    /** A value without interval is a constant, and any other is outside. */
    private static boolean outside(double value, Measure measure) {
        double low = Double.isNaN(measure.low()) ? measure.value() : measure.low();
        double high = Double.isNaN(measure.high()) ? measure.value() : measure.high();
        return value < low || value > high;
    }

    private void add(AttackResult attack, String variant, String what, String before, String now) {
        changes.add(new Change(attack, variant, what, before, now, false));
    }

    /** A verdict for each regression. */
    List<Verdict> verdicts() {
        List<Change> regressions = changes.stream().filter(Change::regression).toList();
        return Stream.iterate(0, i -> i < regressions.size(), i -> i + 1)
                .map(i -> regressions.get(i).verdict(i))
                .toList();
    }

    /** One table of what changed; none without a baseline. */
    List<Table> tables() {
        return baseline.isEmpty()
                ? List.of()
                : List.of(new Table(
                        "changes",
                        "What changed",
                        changes.isEmpty()
                                ? "No significant differences from " + baseline + "."
                                : "Significant differences from " + baseline + ".",
                        List.of("attack", "variant", "what", "before", "now", "kind"),
                        changes.stream().map(Change::row).toList()));
    }

    /** For people, a line each. */
    public List<String> lines() {
        return changes.stream()
                .map(change -> change.attack().id() + (change.variant().isEmpty() ? "" : " " + change.variant()) + ": "
                        + change.what() + " was " + change.before() + ", is " + change.now()
                        + (change.regression() ? " (regression)" : ""))
                .toList();
    }
}
