package io.omerta.scenarios.suite;

import io.omerta.scenarios.suite.AttackResult.Measure;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.Chart.Axis;
import io.omerta.sim.record.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** What scenarios want to be shown of their attacks side by side: returns, times until detection, and others. */
final class AttackMeasures {
    private static final List<String> COLUMNS = List.of(Measure.RETURN, Measure.DETECTION);

    private AttackMeasures() {}

    /** A measure with the attack that it is of. */
    private record Named(AttackResult attack, Measure measure) {
        String label() {
            return attack.id() + (measure.variant().isEmpty() ? "" : " " + measure.variant()) + measure.among();
        }
    }

    private static List<Named> all(List<AttackResult> attacks) {
        return attacks.stream()
                .flatMap(attack -> attack.measures().stream().map(measure -> new Named(attack, measure)))
                .toList();
    }

    static List<Table> tables(List<AttackResult> attacks) {
        List<List<String>> rows = new ArrayList<>();
        for (AttackResult attack : attacks) {
            Map<String, List<Measure>> byVariant = new LinkedHashMap<>();
            attack.measures().stream()
                    .filter(measure -> Double.isFinite(measure.value()))
                    .forEach(measure -> byVariant
                            .computeIfAbsent(measure.variant(), variant -> new ArrayList<>())
                            .add(measure));
            byVariant.forEach((variant, measures) -> rows.add(List.of(
                    attack.id(),
                    variant,
                    words(measures, Measure.RETURN),
                    words(measures, Measure.DETECTION),
                    measures.stream()
                            .filter(measure -> !COLUMNS.contains(measure.name()))
                            .map(measure -> measure.name().replace('_', ' ') + " " + measure.text())
                            .collect(Collectors.joining("; ")))));
        }
        return rows.isEmpty()
                ? List.of()
                : List.of(new Table(
                        "measures",
                        "Attack returns and detection times",
                        "The attacker's gain over honest use of the same computers, and the time until the attack is"
                                + " proved or detected: means over replications ± the half-width of the confidence interval."
                                + " Unobserved values are omitted.",
                        List.of("attack", "variant", Measure.RETURN, Measure.DETECTION, "other"),
                        rows));
    }

    private static String words(List<Measure> measures, String name) {
        return measures.stream()
                .filter(measure -> measure.name().equals(name))
                .findFirst()
                .map(Measure::text)
                .orElse("");
    }

    static List<Chart> charts(List<AttackResult> attacks) {
        List<Chart> charts = new ArrayList<>();
        byUnit(attacks, Measure.RETURN).forEach((unit, measures) -> charts.add(returns(unit, measures)));
        byUnit(attacks, Measure.DETECTION).forEach((unit, measures) -> charts.add(detections(unit, measures)));
        return charts;
    }

    /** One axis cannot hold seconds and days, or coins and shares. What was never observed keeps its place beside the others. */
    private static Map<String, List<Named>> byUnit(List<AttackResult> attacks, String name) {
        Map<String, List<Named>> byUnit = new LinkedHashMap<>();
        all(attacks).stream().filter(each -> each.measure().name().equals(name)).forEach(each -> byUnit.computeIfAbsent(
                        each.measure().unit(), unit -> new ArrayList<>())
                .add(each));
        byUnit.values().removeIf(measures -> measures.stream()
                .allMatch(each -> Double.isNaN(each.measure().value())));
        return byUnit;
    }

    private static List<Chart.Partial> partial(List<Named> measures) {
        List<Chart.Partial> partial = new ArrayList<>();
        for (int i = 0; i < measures.size(); i++) {
            Measure measure = measures.get(i).measure();
            partial.addAll(Chart.Partial.of(0, i, measure.observed(), measure.replications(), measure.unfinished()));
        }
        return partial;
    }

    private static String id(String name, String unit) {
        return unit.isEmpty() ? name : name + "-" + unit;
    }

    private static Chart returns(String unit, List<Named> measures) {
        return new Chart.Bars(
                id(Measure.RETURN, unit),
                "Attacker's return",
                "Mean return of the attacker over replications, with its confidence interval if there are several; below zero"
                        + " the attack does not pay.",
                "attack",
                Axis.linear("return", unit),
                measures.stream().map(Named::label).toList(),
                List.of("return"),
                new double[][] {values(measures, Measure::value)},
                new double[][] {values(measures, Measure::low)},
                new double[][] {values(measures, Measure::high)},
                partial(measures));
    }

    private static double[] values(List<Named> measures, ToDoubleFunction<Measure> value) {
        return measures.stream()
                .mapToDouble(each -> value.applyAsDouble(each.measure()))
                .toArray();
    }

    private static Chart detections(String unit, List<Named> measures) {
        return new Chart.Boxes(
                id(Measure.DETECTION, unit),
                "Time until an attack is proved" + (unit.isEmpty() ? "" : ", " + unit),
                "Whiskers: minimum and maximum over replications; box: quartiles. A negative time means that"
                        + " the attack was proved before it succeeded.",
                "attack",
                Axis.linear("time", unit),
                measures.stream().map(Named::label).toList(),
                measures.stream()
                        .map(each -> each.measure().quantiles().stream()
                                .mapToDouble(Double::doubleValue)
                                .toArray())
                        .toArray(double[][]::new),
                partial(measures));
    }
}
