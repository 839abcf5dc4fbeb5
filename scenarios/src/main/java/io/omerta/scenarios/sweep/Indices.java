package io.omerta.scenarios.sweep;

import io.omerta.reports.text.NumberText;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sensitivity.Factor;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.DataTable;
import io.omerta.sim.record.Estimate;
import io.omerta.sim.record.Table;
import io.omerta.sim.stats.MorrisScreening;
import io.omerta.sim.stats.RankCorrelation;
import io.omerta.sim.stats.SobolIndices;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Says how much each factor matters for some responses, the most important first. */
final class Indices {
    private static final int MOST_BARS = 30;

    private final Scenario scenario;
    private final Sweep sweep;
    private final Sensitivity sensitivity;
    private final List<Table> tables = new ArrayList<>();
    private final List<Chart> charts = new ArrayList<>();
    private final List<Map<String, Object>> data = new ArrayList<>();

    /** One measure of each factor, in the order of the factors. */
    private record Index(String name, String heading, List<Estimate> values) {}

    Indices(Scenario scenario, Sweep sweep, Sensitivity sensitivity, List<Response> responses) {
        this.scenario = scenario;
        this.sweep = sweep;
        this.sensitivity = sensitivity;
        responses.forEach(this::add);
    }

    /** One for each response. The first has the results of all for programs. */
    List<Table> tables() {
        List<Table> all = new ArrayList<>(tables);
        if (!all.isEmpty()) {
            all.set(0, all.getFirst().with(DataTable.of("indices", data)));
        }
        return all;
    }

    List<Chart> charts() {
        return charts;
    }

    private void add(Response response) {
        double[] outputs = new double[sweep.places()];
        Arrays.fill(outputs, Double.NaN);
        double[] means = response.means();
        for (int point = 0; point < means.length; point++) {
            outputs[sweep.place(point)] = means[point];
        }
        switch (sensitivity.method()) {
            case Sensitivity.Morris morris ->
                screen(
                        response,
                        MorrisScreening.of(
                                sensitivity.design(morris).as(sensitivity::taken), outputs, scenario.confidence()));
            case Sensitivity.Sobol sobol ->
                decompose(
                        response,
                        SobolIndices.of(
                                sensitivity.design(sobol),
                                outputs,
                                scenario.confidence(),
                                new RandomStreams(scenario.seed()).stream("sweep.bootstrap")));
            case Sensitivity.LatinHypercube _ -> correlate(response, outputs);
        }
    }

    private static <T> Index index(String name, String heading, List<T> factors, Function<T, Estimate> value) {
        return new Index(name, heading, factors.stream().map(value).toList());
    }

    private void screen(Response response, List<MorrisScreening> factors) {
        Index strength = index("mu_star", "strength", factors, MorrisScreening::strength);
        Index direction = index("mu", "direction", factors, factor -> Estimate.point(factor.direction(), 0));
        Index spread = index("sigma", "spread", factors, factor -> Estimate.point(factor.spread(), 0));
        int[] order = descending(strength);
        table(
                "morris",
                response,
                "Sensitivity of " + response.name(),
                "Morris screening. Strength (mu*): by how much the metric changes on average when the factor"
                        + " moves over its whole range, with its confidence interval. Direction (mu): the same with"
                        + " its sign. Spread (sigma): how much that differs between points; where it is as large as"
                        + " the strength, the effect is nonlinear or depends on other factors.",
                order,
                List.of(strength, direction, spread));
        bars(
                response.name() + ": how much each factor matters" + among(response),
                "Mean absolute effect of moving a factor over its whole range (mu*) with its confidence interval, and the"
                        + " standard deviation of that effect (sigma).",
                "change of " + response.name(),
                order,
                List.of(
                        new Index("", "strength (mu*)", strength.values()),
                        new Index("", "spread (sigma)", spread.values())));
    }

    private void decompose(Response response, List<SobolIndices> factors) {
        List<Index> both = List.of(
                index("first", "first order", factors, SobolIndices::first),
                index("total", "total", factors, SobolIndices::total));
        int[] order = descending(both.getLast());
        table(
                "sobol",
                response,
                "Variance of " + response.name() + " by factor",
                "Sobol indices with their bootstrap intervals. First order: the share of the variance that"
                        + " the factor causes by itself. Total: including its interactions.",
                order,
                both);
        bars(
                response.name() + ": share of the variance due to each factor",
                "Sobol indices with bootstrap intervals; where the total is above the first order, the factor interacts with others.",
                "share of the variance",
                order,
                both);
    }

    private void correlate(Response response, double[] outputs) {
        List<double[]> places = sensitivity.points();
        List<double[]> columns = IntStream.range(0, sensitivity.factors().size())
                .mapToObj(at -> places.stream()
                        .mapToDouble(place -> sensitivity.factors().get(at).rank(place[at]))
                        .toArray())
                .toList();
        Index rank = index(
                "prcc",
                "partial rank correlation",
                IntStream.range(0, columns.size()).boxed().toList(),
                at -> {
                    List<double[]> others = new ArrayList<>(columns);
                    return RankCorrelation.partial(others.remove((int) at), outputs, others, scenario.confidence());
                });
        int[] order = descending(rank);
        String caption =
                "The rank correlation that is left once the other factors are accounted for (PRCC), with its confidence interval: 1 if the metric always rises with the factor, -1 if it always falls. Listed values count in their order. An effect that rises and falls does not show."
                        + (rank.values().stream().anyMatch(estimate -> Double.isNaN(estimate.value()))
                                ? " A value is missing if the metric is constant, if the other factors determine this one, or with fewer than "
                                        + RankCorrelation.pairsMin(columns.size() - 1) + " points."
                                : "");
        table(
                "correlation",
                response,
                "Partial rank correlation of " + response.name() + " with each factor",
                caption,
                order,
                List.of(rank));
        bars(
                response.name() + ": partial rank correlation with each factor" + among(response),
                caption,
                "partial rank correlation",
                order,
                List.of(rank));
    }

    /** Morris's strength and the total index are never negative, and a correlation counts by its size. */
    private static int[] descending(Index index) {
        return IntStream.range(0, index.values().size())
                .boxed()
                .sorted(Comparator.comparingDouble(
                        at -> -Math.abs(index.values().get(at).value())))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private void table(
            String method, Response response, String title, String caption, int[] order, List<Index> indices) {
        List<String> columns = new ArrayList<>(List.of("factor", "from", "to"));
        indices.forEach(index -> columns.add(index.heading()));
        long points = observed(response);
        List<List<String>> rows = new ArrayList<>();
        for (int at : order) {
            Factor factor = sensitivity.factors().get(at);
            List<String> row = new ArrayList<>(List.of(factor.key(), factor.at(0), factor.at(1)));
            for (Index index : indices) {
                Estimate estimate = index.values().get(at);
                row.add(
                        estimate.count() > 0 || Double.isNaN(estimate.value())
                                ? NumberText.estimate(estimate)
                                : NumberText.significant(estimate.value(), 3));
                data.add(row(response, factor, index.name(), estimate, points));
            }
            rows.add(row);
        }
        boolean all = points == sweep.places();
        tables.add(new Table(
                method + "-" + response.id(),
                title + among(response),
                all
                        ? caption
                        : caption
                                + " The other points are impossible, or lack the metric in a replication. Without them, a factor may seem to matter more or less than it does.",
                columns,
                rows));
    }

    /** Ends a title if points are left out. */
    private String among(Response response) {
        long points = observed(response);
        return points == sweep.places() ? "" : ", from " + points + " of " + sweep.places() + " points";
    }

    private static long observed(Response response) {
        return Arrays.stream(response.means()).filter(Double::isFinite).count();
    }

    private static Map<String, Object> row(
            Response response, Factor factor, String index, Estimate estimate, long points) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("metric", response.metric());
        row.put("variant", response.variant());
        row.put("baseline", response.baseline());
        row.put("factor", factor.key());
        row.put("measure", index);
        row.put("value", estimate.value());
        row.put("low", estimate.low());
        row.put("high", estimate.high());
        row.put("points", points);
        return row;
    }

    /** The chart of the last table. */
    private void bars(String title, String caption, String axis, int[] order, List<Index> series) {
        int[] shown = Arrays.stream(order).limit(MOST_BARS).toArray();
        Function<ToDoubleFunction<Estimate>, double[][]> part = number -> series.stream()
                .map(index -> Arrays.stream(shown)
                        .mapToObj(index.values()::get)
                        .mapToDouble(number)
                        .toArray())
                .toArray(double[][]::new);
        charts.add(new Chart.Bars(
                tables.getLast().id(),
                title,
                caption,
                "factor",
                Chart.Axis.linear(axis, ""),
                Arrays.stream(shown)
                        .mapToObj(at -> sensitivity.factors().get(at).label())
                        .toList(),
                series.stream().map(Index::heading).toList(),
                part.apply(Estimate::value),
                part.apply(Estimate::low),
                part.apply(Estimate::high)));
    }
}
