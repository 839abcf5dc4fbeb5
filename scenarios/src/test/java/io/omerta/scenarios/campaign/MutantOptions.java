package io.omerta.scenarios.campaign;

import io.omerta.scenarios.model.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The arguments of {@link MutantBenchmark}. */
record MutantOptions(long seed, int count, int skip, long searchSeconds, String tests, List<String> attacks, Path out) {
    private static final String DEFAULTS = "seed=1 count=30 skip=0 search=120 tests=.*Test attacks=H,L out=out/mutants";

    static MutantOptions parse(List<String> arguments) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(DEFAULTS.split(" ", -1))
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[1]));
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            if (pair.length < 2 || values.replace(pair[0], pair[1]) == null) {
                throw new InvalidInputException("unknown argument " + argument + "; the defaults are " + DEFAULTS);
            }
        }
        UnaryOperator<String> value = key -> Objects.requireNonNull(values.get(key));
        return new MutantOptions(
                number(value, "seed", 0, Long.MAX_VALUE),
                (int) number(value, "count", 1, MutantProbes.MUTANTS_MAX),
                (int) number(value, "skip", 0, Integer.MAX_VALUE),
                number(value, "search", 0, Integer.MAX_VALUE),
                pattern(value.apply("tests")),
                List.of(value.apply("attacks").split(",", -1)),
                Path.of(value.apply("out")));
    }

    private static long number(UnaryOperator<String> value, String key, long min, long max) {
        String text = value.apply(key);
        String error = key + "=" + text + " is not a whole number from " + min + " to " + max;
        try {
            long number = Long.parseLong(text);
            if (number < min || number > max) {
                throw new InvalidInputException(error);
            }
            return number;
        } catch (NumberFormatException e) {
            throw new InvalidInputException(error);
        }
    }

    private static String pattern(String text) {
        try {
            return Pattern.compile(text).pattern();
        } catch (PatternSyntaxException e) {
            throw new InvalidInputException("tests=" + text + " is not a regular expression: " + e.getDescription());
        }
    }
}
