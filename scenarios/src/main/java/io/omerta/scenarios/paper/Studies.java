package io.omerta.scenarios.paper;

import io.omerta.reports.data.ResultFile;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.scenarios.run.RunCommandLine;
import io.omerta.scenarios.run.RunContext;
import io.omerta.scenarios.run.ScenarioRun;
import io.omerta.scenarios.search.ObjectiveValues;
import io.omerta.scenarios.search.ScenarioSearch;
import io.omerta.sim.agents.search.Search;
import io.omerta.sim.agents.search.SearchSpec;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.schema.text.NearestMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The runs behind a paper. Each finished run is stored under the hash of its scenario, so an interrupted paper resumes.
 *
 * <p>A scenario with a search is searched first: its first variant, with one replication on a seed that is used for nothing else. All
 * its variants then run with the values that were found.
 */
public final class Studies {
    /**
     * The result of a search.
     *
     * @param values the best ones, by key
     * @param best their first objective
     * @param violations runs that violated an expectation or a property
     */
    record Searched(Map<String, String> values, double best, int runs, int violations) {}

    private final Path cache;
    private final Function<RunCommandLine, RunContext> contexts;
    private final Map<Path, Searched> searches = new LinkedHashMap<>();
    private final Map<List<Object>, Scenario> loaded = new LinkedHashMap<>();
    private final Map<List<Object>, RunResult> results = new LinkedHashMap<>();

    /** @param cache a folder for the results of this version of the program */
    public Studies(Path cache, Function<RunCommandLine, RunContext> contexts) {
        this.cache = cache;
        this.contexts = contexts;
    }

    /** The runs that the paper has shown so far. */
    public List<RunResult> shown() {
        return List.copyOf(results.values());
    }

    /** @param variant "" for the first, or for a scenario without variants */
    Scenario scenario(Path file, String variant, List<String> overrides) {
        Scenario whole = loaded.computeIfAbsent(List.of(file, overrides), any -> ScenarioLoader.load(file, overrides));
        return variant(file, whole, variant);
    }

    private static Scenario variant(Path file, Scenario whole, String variant) {
        List<String> names = whole.variants().stream().map(Variant::name).toList();
        if (!variant.isEmpty() && !names.contains(variant)) {
            throw new InvalidInputException(
                    file + " has no variant \"" + variant + "\"; " + NearestMatch.hint(variant, names));
        }
        return names.isEmpty()
                ? whole
                : whole.variants().get(Math.max(0, names.indexOf(variant))).scenario();
    }

    RunResult result(Path file, String variant, List<String> ofPage) {
        return results.computeIfAbsent(List.of(file, variant, ofPage), any -> {
            List<String> overrides = new ArrayList<>(overrides(searched(file).values()));
            overrides.addAll(ofPage);
            return run(scenario(file, variant, overrides), command(file, variant, overrides), UnaryOperator.identity());
        });
    }

    Searched searched(Path file) {
        return searches.computeIfAbsent(file, this::search);
    }

    private Searched search(Path file) {
        Scenario scenario = scenario(file, "", List.of());
        SearchSpec spec = scenario.subject().agents().search();
        if (spec == null) {
            return new Searched(Map.of(), Double.NaN, 0, 0);
        }
        ObjectiveValues objectives = new ObjectiveValues(spec);
        List<Outcome> outcomes = new ArrayList<>();
        Search.Found found = Objects.requireNonNull(ScenarioSearch.run(scenario, spec, (changes, repetition) -> {
            List<String> overrides = new ArrayList<>(overrides(values(spec, changes)));
            overrides.addAll(List.of("replications=1", "seed=" + (scenario.seed() + 1 + repetition)));
            Scenario tried = variant(file, ScenarioLoader.load(file, overrides), "");
            RunResult result = run(tried, command(file, "", overrides), Studies::withoutCharts);
            outcomes.add(result.outcome());
            return objectives.add(result);
        }));
        return new Searched(
                values(spec, found.best().changes()),
                found.best().metrics().get(0),
                outcomes.size(),
                Collections.frequency(outcomes, Outcome.VIOLATED));
    }

    private static Map<String, String> values(SearchSpec spec, Map<String, String> changes) {
        Map<String, String> values = spec.firsts();
        values.putAll(changes);
        return values;
    }

    private static List<String> overrides(Map<String, String> values) {
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .toList();
    }

    private static RunCommandLine command(Path file, String variant, List<String> overrides) {
        return new RunCommandLine(List.of("run", file.toString()), file.toString(), variant, overrides);
    }

    /** Charts are most of a stored run, and no page shows those of a search. */
    private static RunResult withoutCharts(RunResult result) {
        return new RunResult(
                result.scenario(),
                result.title(),
                result.description(),
                result.completion(),
                result.manifest(),
                result.resolvedScenario(),
                result.verdicts(),
                result.metrics(),
                result.tables(),
                List.of(),
                result.notes(),
                result.highlights(),
                result.identifiedWarnings());
    }

    private RunResult run(Scenario scenario, RunCommandLine command, UnaryOperator<RunResult> kept) {
        // The first input is the scenario's own text, whose comments and other variants change nothing.
        String identity =
                scenario.resolvedYaml() + scenario.inputs().stream().skip(1).toList();
        Path stored = cache.resolve(scenario.name() + "-" + command.variant() + "-"
                + TextFile.ofText(identity).sha256().substring(0, 16) + ".json");
        try {
            if (Files.exists(stored)) {
                return read(stored);
            }
            Files.createDirectories(cache);
            RunResult result = kept.apply(
                    ScenarioRun.run(scenario, contexts.apply(command)).result());
            if (result.completion() != RunResult.Completion.COMPLETE) {
                throw new CancellationException();
            }
            Paper.replace(stored, ResultFile.text(result));
            return result;
        } catch (IOException e) {
            throw InvalidInputException.ofFile("cannot use " + stored, e);
        }
    }

    private static RunResult read(Path stored) throws IOException {
        try {
            return ResultFile.read(stored);
        } catch (IllegalArgumentException damaged) {
            throw new InvalidInputException(damaged.getMessage() + "; delete " + stored + " to run it again", damaged);
        }
    }
}
