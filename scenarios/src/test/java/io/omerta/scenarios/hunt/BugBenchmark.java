package io.omerta.scenarios.hunt;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.program.ProcessPool;
import io.omerta.sim.replication.CancellationToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How many runs {@code omerta hunt} needs for planted bugs, with and without feedback: {@code .ci/bench bugs FOLDER [key=value ...]}.
 * Each scenario in the folder is a model. Its variant {@code correct} has no bug, and every other variant has one.
 *
 * <pre>
 * seeds=1,2,3   of the guided search; empty for none      runs=500      most runs for a bug
 * unguided=1    seeds of the unguided search              correct=2000  runs of each correct variant; 0 for none
 * only=TEXT     the variants whose MODEL/VARIANT has it   minimise=0    most runs for minimising each guided find
 * </pre>
 *
 * <p>A find counts only if the correct variant holds under the same seed and faults. The exit status is 1 if a correct one fails.
 */
public final class BugBenchmark {
    private static final String CORRECT = "correct";

    private final Map<String, String> options = new TreeMap<>(
            Map.of("seeds", "1,2,3", "unguided", "1", "runs", "500", CORRECT, "2000", "only", "", "minimise", "0"));

    /** By search and seed: bugs found, and runs, of which a miss counts all. */
    private final Map<String, long[]> totals = new TreeMap<>();

    private int bugs;
    private int unfinished;
    private boolean hasFalseAlarm;

    public static void main(String[] arguments) throws IOException {
        BugBenchmark benchmark = new BugBenchmark();
        for (int i = 1; i < arguments.length; i++) {
            String[] pair = arguments[i].split("=", 2);
            if (pair.length < 2 || benchmark.options.replace(pair[0], pair[1]) == null) {
                throw new IllegalArgumentException(arguments[i] + " is none of " + benchmark.options);
            }
        }
        if (arguments.length == 0) {
            throw new IllegalArgumentException("give a folder of scenarios, then any of " + benchmark.options);
        }
        try (Stream<Path> files = Files.walk(Path.of(arguments[0]))) {
            files.filter(file -> file.toString().endsWith(".yaml")).sorted().forEach(benchmark::measure);
        }
        benchmark.totals.forEach((search, total) ->
                System.out.printf("%s: %d of %d bugs in %d runs%n", search, total[0], benchmark.bugs, total[1]));
        System.exit(benchmark.hasFalseAlarm ? 1 : 0);
    }

    private int number(String option) {
        return Integer.parseInt(options.get(option));
    }

    private static Trials trials(int runs) {
        return new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, new CancellationToken()));
    }

    private static Scenario load(Path file, String variant, String seed) {
        return ScenarioLoader.load(file, List.of("seed=" + seed)).variant(variant);
    }

    private static double cpuSeconds() {
        return (ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() + ProcessPool.cpuNanos())
                / 1e9;
    }

    private void measure(Path file) {
        List<String> variants = ScenarioLoader.load(file, List.of()).variants().stream()
                .map(Variant::name)
                .toList();
        if (!variants.contains(CORRECT)) {
            System.out.println(file + " is left out: it has no variant " + CORRECT);
            return;
        }
        for (String variant : variants) {
            String name = file.getFileName().toString().replace(".yaml", "/") + variant;
            if (name.contains(options.get("only")) && !(variant.equals(CORRECT) && number(CORRECT) == 0)) {
                double before = cpuSeconds();
                String result = variant.equals(CORRECT)
                        ? control(file)
                        : "guided " + search(file, variant, true) + "  unguided " + search(file, variant, false);
                bugs += variant.equals(CORRECT) ? 0 : 1;
                System.out.printf(
                        "%-40s %s  %.0f CPU s%s%n",
                        name,
                        result,
                        cpuSeconds() - before,
                        unfinished == 0 ? "" : ", " + unfinished + " runs unfinished");
                unfinished = 0;
            }
        }
    }

    private String control(Path file) {
        Trials trials = trials(number(CORRECT));
        Hunt.Result result = Hunt.run(load(file, CORRECT, "1"), Set.of(), trials, (draft, trial, covered) -> {});
        Failing failing = result.failing();
        hasFalseAlarm |= failing != null;
        return failing == null
                ? "no violation in " + trials.budget().runs() + " runs, " + result.unjudged() + " unfinished"
                : "VIOLATED in run " + trials.budget().runs() + ": " + failing.violation() + "\n"
                        + Minimiser.withoutDefaults(failing.draft()).text();
    }

    private List<String> search(Path file, String variant, boolean isGuided) {
        List<String> cells = new ArrayList<>();
        for (String seed : options.get(isGuided ? "seeds" : "unguided").split(",")) {
            if (seed.isEmpty()) {
                continue;
            }
            Scenario scenario = load(file, variant, seed);
            Trials trials = trials(number("runs"));
            Hunt.Watcher nobody = (draft, trial, covered) -> unfinished += trial == null ? 1 : 0;
            Failing found = (isGuided
                            ? Hunt.run(scenario, Set.of(), FaultModel.DEFAULT, trials, nobody)
                            : Hunt.runUnguided(scenario, Set.of(), FaultModel.DEFAULT, trials, nobody))
                    .failing();
            boolean counts = found != null && holds(load(file, CORRECT, seed), found);
            hasFalseAlarm |= found != null && !counts;
            long runs = trials.budget().runs();
            long[] total =
                    totals.computeIfAbsent((isGuided ? "guided" : "unguided") + ", seed " + seed, any -> new long[2]);
            total[0] += counts ? 1 : 0;
            total[1] += counts ? runs : number("runs");
            cells.add(
                    found == null
                            ? "none"
                            : !counts
                                    ? runs + " (the correct variant fails too: " + found.violation() + ", seed "
                                            + found.draft().value("seed") + ", "
                                            + found.draft().yaml("faults") + ")"
                                    : runs + (isGuided && number("minimise") > 0 ? minimised(scenario, found) : ""));
        }
        return cells;
    }

    private static boolean holds(Scenario correct, Failing found) {
        var draft = FirstFailure.alone(correct);
        for (String key : List.of("seed", "faults", "workload.liars", "workload.clients")) {
            String yaml = found.draft().yaml(key);
            draft = yaml == null ? draft : draft.with(key, yaml);
        }
        Trial trial = trials(1).run(draft, Long.MAX_VALUE);
        return trial != null && trial.of(found.violation().id()) == null;
    }

    private String minimised(Scenario scenario, Failing found) {
        Trials trials = trials(number("minimise"));
        Failing least = Minimiser.minimise(found, Means.of(scenario).faults(), trials, smaller -> {});
        return " (" + FoundScenario.size(least) + " after " + trials.budget().runs() + ")";
    }
}
