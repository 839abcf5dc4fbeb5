package io.omerta.scenarios.suite;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.run.AttackTrial;
import io.omerta.scenarios.run.Occurrences;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.RunResult.Completion;
import io.omerta.sim.stats.EmpiricalDistribution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What became of one attack, as a suite keeps it.
 *
 * @param id of the catalogue
 * @param level "messages" or "economy"
 * @param scenario name of the scenario
 * @param title one line for people
 * @param outcome of the whole run of the scenario, whatever else it expects included
 * @param complete whether every replication ran to its end
 * @param confidence level of its bounds
 * @param trials what became of it in each variant that was run
 * @param measures what the scenario wants to be shown beside other attacks, for each variant
 */
public record AttackResult(
        String id,
        String level,
        String scenario,
        String title,
        Outcome outcome,
        boolean complete,
        double confidence,
        List<Trial> trials,
        List<Measure> measures) {
    private static final double[] QUANTILES = {0, 0.25, 0.5, 0.75, 1};

    public AttackResult {
        trials = List.copyOf(trials);
        measures = List.copyOf(measures);
    }

    /**
     * The attack in one variant.
     *
     * @param variant its name, or ""
     * @param without the defences that are off in it; empty if the attack is to be resisted
     * @param outcome held if it was resisted, or succeeded where it should
     * @param succeeded replications in which it succeeded
     * @param seeds replications that can tell, which is none where what is claimed is about means
     * @param measured what came out, in words
     */
    public record Trial(
            String variant, List<String> without, Outcome outcome, long succeeded, long seeds, String measured) {
        public Trial {
            without = List.copyOf(without);
        }

        static Trial of(AttackTrial trial) {
            return new Trial(
                    trial.variant(),
                    trial.without(),
                    trial.outcome(),
                    trial.succeeded().times(),
                    trial.succeeded().of(),
                    trial.measured());
        }

        boolean isControl() {
            return !without.isEmpty();
        }

        Occurrences occurrences() {
            return new Occurrences(succeeded, seeds);
        }

        /** Share of the seeds in which the attack succeeded; NaN if none can tell. */
        double share() {
            return seeds == 0 ? Double.NaN : (double) succeeded / seeds;
        }
    }

    /**
     * A metric of one variant.
     *
     * @param name what it is, such as "return"
     * @param variant name of the variant, or ""
     * @param label name of the metric for people
     * @param value mean over replications; NaN if none observed it
     * @param low lower limit of its interval, or NaN
     * @param high upper limit of its interval, or NaN
     * @param quantiles over replications: least, quartiles and most
     * @param observed replications that have a value of it
     * @param replications all of them; 0 if that was not recorded
     * @param unfinished share of the cases that it leaves out; NaN if that was not recorded
     */
    public record Measure(
            String name,
            String variant,
            String label,
            String unit,
            double value,
            double low,
            double high,
            List<Double> quantiles,
            long observed,
            long replications,
            double unfinished) {
        /** What the attacker gains. */
        public static final String RETURN = "return";

        /** The time until the attack is proved. */
        public static final String DETECTION = "detection";

        /** How long an attack that pays in the end takes to do so. */
        public static final String BREAK_EVEN = "break_even";

        public Measure {
            quantiles = List.copyOf(quantiles);
        }

        static Measure of(String name, String variant, Metric metric) {
            EmpiricalDistribution values = EmpiricalDistribution.of(metric.perReplication().stream()
                    .mapToDouble(Double::doubleValue)
                    .toArray());
            List<Double> quantiles = new ArrayList<>();
            for (double probability : QUANTILES) {
                quantiles.add(values.quantile(probability));
            }
            return new Measure(
                    name,
                    variant,
                    variant.isEmpty() ? metric.label() : metric.label().replace(" (" + variant + ")", ""),
                    metric.unit(),
                    metric.estimate().value(),
                    metric.estimate().low(),
                    metric.estimate().high(),
                    quantiles,
                    metric.estimate().count(),
                    metric.perReplication().size(),
                    metric.meanUnfinished());
        }

        /** With its interval and unit, and what it leaves out. */
        String text() {
            return NumberText.estimate(new Estimate(value, low, high, Double.NaN, "", observed))
                    + (unit.isEmpty() ? "" : " " + unit)
                    + among();
        }

        String among() {
            return NumberText.among(observed, replications, unfinished);
        }

        Occurrences occurrences() {
            return new Occurrences(observed, replications);
        }
    }

    /** What a run of a scenario says of its attack. */
    public static AttackResult of(Entry entry, RunOutcome outcome) {
        RunResult result = outcome.result();
        List<Measure> measures = new ArrayList<>();
        for (AttackTrial trial : outcome.attacks()) {
            String prefix = trial.variant().isEmpty() ? "" : trial.variant() + "/";
            Attack own = Objects.requireNonNull(
                    entry.scenario().variant(trial.variant()).attack());
            own.measures().forEach((name, metric) -> result.metrics().stream()
                    .filter(candidate -> candidate.name().equals(prefix + metric))
                    .forEach(found -> measures.add(Measure.of(name, trial.variant(), found))));
        }
        return new AttackResult(
                entry.attack().id(),
                entry.level(),
                result.scenario(),
                result.title(),
                result.outcome(),
                result.completion() == Completion.COMPLETE,
                entry.scenario().confidence(),
                outcome.attacks().stream().map(Trial::of).toList(),
                measures);
    }

    /** Identifier and level, which together name the attack in a suite. */
    public String key() {
        return id + " " + level;
    }

    /** The trial with all defences on that went worst, or none if it was interrupted before. */
    Optional<Trial> worstDefended() {
        return trials.stream()
                .filter(trial -> !trial.isControl())
                .max(Comparator.comparing((Trial trial) -> severity(trial.outcome()))
                        .thenComparingDouble(trial -> trial.occurrences().atMost(confidence)));
    }

    private static int severity(Outcome outcome) {
        return switch (outcome) {
            case HELD -> 0;
            case INCONCLUSIVE -> 1;
            case VIOLATED -> 2;
        };
    }

    /** What came out in one line, such as "0 of 100 seeds: below 2.95 % at 95 %; without audits it succeeds in 97 of 100". */
    public String line() {
        List<String> parts = new ArrayList<>();
        worstDefended().ifPresent(trial -> parts.add(trial.measured()));
        trials.stream()
                .filter(Trial::isControl)
                .map(AttackResult::control)
                .distinct()
                .forEach(parts::add);
        if (!complete) {
            parts.add("interrupted");
        } else if (trials.stream().noneMatch(Trial::isControl)) {
            parts.add("no control");
        }
        return String.join("; ", parts);
    }

    private static String control(Trial trial) {
        return "without " + String.join(" and ", trial.without()) + " "
                + switch (trial.outcome()) {
                    case HELD -> "it succeeds"
                            + (trial.seeds() == 0 ? "" : " in " + trial.succeeded() + " of " + trial.seeds());
                    case VIOLATED -> "it is still resisted";
                    case INCONCLUSIVE -> "it is inconclusive";
                };
    }
}
