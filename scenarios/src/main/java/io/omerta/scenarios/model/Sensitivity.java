package io.omerta.scenarios.model;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.LatinHypercubeDesign;
import io.omerta.sim.stats.MorrisDesign;
import io.omerta.sim.stats.SobolDesign;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Which settings matter: many are varied at once within their ranges, by a design that tells their effects apart.
 *
 * @param factors what varies, in the order of the design's parameters
 * @param method how the points are chosen
 * @param seed from which the design is drawn
 */
@API(status = API.Status.STABLE)
public record Sensitivity(List<Factor> factors, Method method, long seed) {
    private static final MathContext DIGITS = new MathContext(6);

    public Sensitivity {
        factors = List.copyOf(factors);
    }

    /**
     * One setting with its range or its values.
     *
     * @param key dotted key
     * @param from lowest value of a range
     * @param to highest value, above {@code from}
     * @param logarithmic whether its logarithm is spread evenly instead of itself
     * @param whole whether it takes whole numbers only
     * @param unit written behind the number, or ""
     * @param label what charts call it
     * @param choices the values that it takes in place of a range, each as often as another; or null
     */
    public record Factor(
            String key,
            double from,
            double to,
            boolean logarithmic,
            boolean whole,
            String unit,
            String label,
            Sweep.@Nullable Axis choices) {
        /** A range that is called by its key. */
        public Factor(String key, double from, double to, boolean logarithmic, boolean whole, String unit) {
            this(key, from, to, logarithmic, whole, unit, key, null);
        }

        /** One that takes some values. */
        public static Factor of(Sweep.Axis choices) {
            return new Factor(choices.key(), 0, 1, false, false, "", choices.label(), choices);
        }

        /** Its value and those of the keys that change with it, as YAML, at a place from 0 to 1. */
        public Map<String, String> changes(double coordinate) {
            return choices == null ? Map.of(key, at(coordinate)) : choices.changes(choice(choices, coordinate));
        }

        /** A number that rises with the value, or with its place among the choices, and is equal for equal values. */
        public double rank(double coordinate) {
            return choices == null ? Double.parseDouble(number(coordinate)) : choice(choices, coordinate);
        }

        /** Where the value of a place lies in the range; listed values are evenly spaced. */
        private double taken(double coordinate) {
            if (choices != null) {
                return rank(coordinate) / (choices.values().size() - 1);
            }
            if (!whole) {
                return coordinate;
            }
            double value = rank(coordinate);
            return logarithmic
                    ? StrictMath.log(value / from) / StrictMath.log(to / from)
                    : (value - from) / (to - from);
        }

        private static int choice(Sweep.Axis choices, double coordinate) {
            int count = choices.values().size();
            return Math.min(count - 1, (int) (coordinate * count));
        }

        /**
         * The value as YAML.
         *
         * @param coordinate place in the range, from 0 to 1
         */
        public String at(double coordinate) {
            if (choices != null) {
                return choices.values().get(choice(choices, coordinate));
            }
            return unit.isEmpty() ? number(coordinate) : number(coordinate) + " " + unit;
        }

        private String number(double coordinate) {
            double value = logarithmic ? from * StrictMath.pow(to / from, coordinate) : from + coordinate * (to - from);
            BigDecimal number = whole ? BigDecimal.valueOf(Math.round(value)) : new BigDecimal(value).round(DIGITS);
            return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
        }
    }

    /** How the points are chosen. */
    public sealed interface Method {}

    /** Which factors have any effect, from few points. */
    public record Morris(int trajectories, int levels) implements Method {}

    /** Which share of the variance each factor causes, by itself and together with others. */
    public record Sobol(int rows) implements Method {}

    /** Points that fill the ranges evenly: each factor has one in each of so many equal parts of its range. */
    public record LatinHypercube(int points) implements Method {}

    /** Places in the ranges at which the model is run, each from 0 to 1 for every factor. */
    public List<double[]> points() {
        return switch (method) {
            case Morris morris -> {
                MorrisDesign design = design(morris);
                yield IntStream.range(0, design.size()).mapToObj(design::point).toList();
            }
            case Sobol sobol -> {
                SobolDesign design = design(sobol);
                yield IntStream.range(0, design.size()).mapToObj(design::point).toList();
            }
            case LatinHypercube cube -> LatinHypercubeDesign.points(factors.size(), cube.points(), stream());
        };
    }

    /** The places where all factors are lowest, and highest. */
    public List<double[]> corners() {
        double[] highest = new double[factors.size()];
        Arrays.fill(highest, 1);
        return List.of(new double[factors.size()], highest);
    }

    /** The place at which the values of a place lie: listed values and whole numbers are not everywhere in their ranges. */
    public double[] taken(double[] place) {
        return IntStream.range(0, place.length)
                .mapToDouble(i -> factors.get(i).taken(place[i]))
                .toArray();
    }

    /** The value of each factor at a place, as YAML. */
    public Map<String, String> settings(double[] place) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 0; i < factors.size(); i++) {
            settings.putAll(factors.get(i).changes(place[i]));
        }
        return settings;
    }

    public MorrisDesign design(Morris morris) {
        return MorrisDesign.of(factors.size(), morris.trajectories(), morris.levels(), stream());
    }

    public SobolDesign design(Sobol sobol) {
        return SobolDesign.of(factors.size(), sobol.rows(), stream());
    }

    private RandomStream stream() {
        return new RandomStreams(seed).stream("sweep.design");
    }
}
