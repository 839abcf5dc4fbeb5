package io.omerta.scenarios.run.model;

import io.omerta.scenarios.load.ScenarioText;
import io.omerta.scenarios.model.Attack;
import io.omerta.scenarios.model.Attack.Claim;
import io.omerta.scenarios.model.Comparison;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.PublishedFigure;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.network.client.ServiceModel;
import io.omerta.sim.network.workload.Agreement;
import io.omerta.sim.schema.RemovedNames;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.stats.Observation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds what a scenario says about metrics that it does not measure, before time is spent on running it. */
public final class UnmeasuredMetric {
    private UnmeasuredMetric() {}

    /**
     * Checks the scenario, or its variants if it has any. What a scenario measures does not depend on what happens in it,
     * so that a model which has not run yet tells.
     *
     * @throws InvalidInputException if something is said about such a metric
     */
    public static void refuse(Scenario scenario) {
        if (scenario.variants().isEmpty()) {
            refuseIn(scenario);
        }
        for (Variant variant : scenario.variants()) {
            refuseIn(variant.scenario());
        }
        if (scenario.sweep() != null && !scenario.variants().isEmpty()) {
            for (String metric : scenario.sweep().metrics()) {
                if (scenario.variants().stream()
                        .allMatch(variant -> isUnknown(variant.scenario(), metric, measured(variant.scenario())))) {
                    throw refusal(
                            scenario,
                            metric,
                            "\"sweep\"",
                            measured(scenario.variants().getFirst().scenario()));
                }
            }
        }
        if (scenario.comparison() != null) {
            refuseComparison(scenario, scenario.comparison());
        }
        for (PublishedFigure figure : scenario.figures()) {
            if (figure.less() != null) {
                refuseDifference(scenario, figure);
            }
        }
    }

    /** A difference is no matter of one variant, so that the variants do not tell of its metric. */
    private static void refuseDifference(Scenario scenario, PublishedFigure figure) {
        for (Variant variant : scenario.variants()) {
            if (variant.name().equals(figure.variant()) || variant.name().equals(figure.less())) {
                Set<String> measured = measured(variant.scenario());
                if (isUnknown(variant.scenario(), figure.metric(), measured)) {
                    throw refusal(scenario, figure.metric(), "the figure \"" + figure.id() + "\"", measured);
                }
            }
        }
    }

    /**
     * Checks metrics that are named elsewhere.
     *
     * @param place where, in words
     * @throws InvalidInputException if the scenario does not measure one
     */
    public static void refuse(Scenario scenario, List<String> metrics, String place) {
        Set<String> measured = measured(scenario);
        for (String metric : metrics) {
            if (isUnknown(scenario, metric, measured)) {
                throw refusal(scenario, metric, place, measured);
            }
        }
    }

    /** A program that has not been asked may declare any metric. */
    private static boolean isUnknown(Scenario scenario, String metric, Set<String> measured) {
        return !measured.contains(metric)
                && !(metric.startsWith(ProgramSpec.TYPE + ".") && ProgramSpec.isUndeclared(scenario));
    }

    private static void refuseIn(Scenario scenario) {
        if (scenario.attack() != null) {
            refuseProperties(scenario, scenario.attack());
        }
        Map<String, String> named = named(scenario);
        if (named.isEmpty()) {
            return;
        }
        Map<String, String> units = units(scenario);
        Set<String> measured = units.keySet();
        named.forEach((metric, place) -> {
            if (isUnknown(scenario, metric, measured)) {
                throw refusal(scenario, metric, place, measured);
            }
        });
        for (Expectation expectation : scenario.expectations()) {
            try {
                Optional.ofNullable(units.get(expectation.metric())).ifPresent(expectation::in);
            } catch (InvalidInputException otherDimension) {
                throw ScenarioText.refusal(
                        scenario, expectation.metric(), String.valueOf(otherDimension.getMessage()), "");
            }
        }
    }

    /** Every metric that a scenario names, with the first place where it does. */
    private static Map<String, String> named(Scenario scenario) {
        Map<String, String> named = new LinkedHashMap<>();
        scenario.expectations()
                .forEach(expectation ->
                        named(expectation).forEach(metric -> named.putIfAbsent(metric, place(expectation))));
        if (scenario.attack() != null) {
            named(scenario.attack()).forEach(named::putIfAbsent);
        }
        for (PublishedFigure figure : scenario.figures()) {
            named.putIfAbsent(figure.metric(), "the figure \"" + figure.id() + "\"");
        }
        if (scenario.sweep() != null) {
            scenario.sweep().metrics().forEach(metric -> named.putIfAbsent(metric, "\"sweep\""));
        }
        scenario.report()
                .charts()
                .forEach(chart -> chart.metrics().forEach(metric -> named.putIfAbsent(metric, "\"report.charts\"")));
        if (scenario.precision() != null) {
            named.putIfAbsent(scenario.precision().metric(), "\"replications\"");
        }
        return named;
    }

    private static Map<String, String> named(Attack attack) {
        Map<String, String> named = new LinkedHashMap<>();
        for (Claim claim : claims(attack)) {
            if (claim instanceof Attack.Measured measured) {
                named(measured.expectation())
                        .forEach(metric -> named.putIfAbsent(metric, place(measured.expectation())));
            }
        }
        attack.measures()
                .forEach((measure, metric) -> named.putIfAbsent(metric, "\"attack.measures." + measure + "\""));
        return named;
    }

    private static List<Claim> claims(Attack attack) {
        return Stream.concat(attack.happened().stream(), attack.resisted().stream())
                .toList();
    }

    private static List<String> named(Expectation expectation) {
        return expectation.target() != null && expectation.target().value() instanceof Expectation.OtherMetric other
                ? List.of(expectation.metric(), other.metric())
                : List.of(expectation.metric());
    }

    /** Refuses to judge an attack by properties that no run of the scenario is checked for. */
    private static void refuseProperties(Scenario scenario, Attack attack) {
        List<String> properties = claims(attack).stream()
                .filter(Attack.Property.class::isInstance)
                .map(Claim::id)
                .toList();
        if (!properties.isEmpty() && !ProgramSpec.isUndeclared(scenario)) {
            refuseProperties(scenario, properties, "\"attack\"", checked(scenario));
        }
    }

    /**
     * Checks names of properties and expectations that are given elsewhere.
     *
     * @param place where, in words
     * @throws InvalidInputException if no run of the scenario, or of any variant, is judged by one
     */
    public static void refuseProperties(Scenario scenario, Collection<String> properties, String place) {
        List<Scenario> alternatives = scenario.variants().isEmpty()
                ? List.of(scenario)
                : scenario.variants().stream().map(Variant::scenario).toList();
        Set<String> judged = new TreeSet<>();
        for (Scenario alternative : properties.isEmpty() ? List.<Scenario>of() : alternatives) {
            ProgramSpec.declare(alternative);
            judged.addAll(checked(alternative));
            alternative.expectations().forEach(expectation -> judged.add(expectation.id()));
            if (alternative.attack() != null) {
                alternative.attack().resisted().forEach(claim -> judged.add(claim.id()));
            }
        }
        refuseProperties(scenario, properties, place, judged);
    }

    private static void refuseProperties(
            Scenario scenario, Collection<String> properties, String place, Set<String> judged) {
        for (String property : properties) {
            if (!judged.contains(property)) {
                throw new InvalidInputException(
                        scenario.inputs().get(0).path() + ": unknown property \"" + property + "\" in " + place + "; "
                                + RemovedNames.named(RemovedNames.Kind.PROPERTY, property)
                                        .map(RemovedNames.Row::hint)
                                        .orElseGet(() -> NearestMatch.hint(property, judged)));
            }
        }
    }

    private static Set<String> checked(Scenario scenario) {
        Set<String> checked = new TreeSet<>();
        var model = model(scenario).model();
        model.checks().forEach(check -> checked.add(check.id()));
        if (ProgramSpec.of(scenario) != null
                || (model instanceof MeshModel mesh && mesh.workload() instanceof ServiceModel)) {
            checked.add(Agreement.ID); // these list it only once a node has decided
        }
        return checked;
    }

    /** Words for where an expectation stands. */
    public static String place(Expectation expectation) {
        return "the expectation \"" + expectation.id() + "\"";
    }

    /** What is compared must be measured by one variant at least. */
    private static void refuseComparison(Scenario scenario, Comparison comparison) {
        Set<String> measured = new TreeSet<>();
        scenario.variants().forEach(variant -> measured.addAll(measured(variant.scenario())));
        for (String metric : comparison.metrics()) {
            if (isUnknown(scenario, metric, measured)) {
                throw refusal(scenario, metric, "\"compare\"", measured);
            }
        }
    }

    /** The names of all metrics of a scenario. */
    static Set<String> measured(Scenario scenario) {
        return units(scenario).keySet();
    }

    private static TreeMap<String, String> units(Scenario scenario) {
        TreeMap<String, String> units = new TreeMap<>();
        for (Observation observation : model(scenario).model().observations()) {
            units.put(observation.name(), observation.unit());
        }
        return units;
    }

    /** One that has not run, and is not going to. */
    public static ScenarioModel model(Scenario scenario) {
        return new ScenarioModel(
                scenario,
                scenario.seed(),
                new PrimitiveKernel(scenario.queue()),
                AgentServices.recorded(scenario),
                false);
    }

    private static InvalidInputException refusal(
            Scenario scenario, String metric, String place, Collection<String> measured) {
        return ScenarioText.refusal(scenario, metric, unknown(metric, place), hint(metric, measured));
    }

    private static String unknown(String metric, String place) {
        return "unknown metric \"" + metric + "\" in " + place;
    }

    /** The successor of a removed metric; else every metric that there is, the nearest first. */
    static String hint(String metric, Collection<String> measured) {
        return RemovedNames.named(RemovedNames.Kind.METRIC, metric)
                // A user's model may have a prefix that an earlier protocol had.
                .filter(row -> measured.stream()
                        .flatMap(name -> RemovedNames.named(RemovedNames.Kind.METRIC, name).stream())
                        .noneMatch(row::equals))
                .map(RemovedNames.Row::hint)
                .orElseGet(() ->
                        NearestMatch.of(metric, measured)
                                        .map(match -> "did you mean \"" + match + "\"? ")
                                        .orElse("") + "allowed: " + String.join(", ", measured));
    }

    /**
     * What to tell of one.
     *
     * @param place where it is named, in words
     */
    public static InvalidInputException named(String name, String place, Collection<String> measured) {
        return new InvalidInputException(unknown(name, place) + "; " + hint(name, measured));
    }
}
