package io.omerta.scenarios.load;

import io.omerta.scenarios.model.DottedKeys;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Swarm;
import io.omerta.scenarios.model.Sweep;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Draws scenarios from the text of one.
 *
 * @param whole the scenario without its swarm
 * @param omit lists of which any element may be missing
 * @param vary settings with their values
 */
record DrawnScenarios(ScenarioDraft whole, List<String> omit, List<Sweep.Axis> vary) implements Swarm {
    private static final String PURPOSE = "swarm.";

    /** Bounds of a check, which keep it within about a second and some megabytes. */
    private static final int MOST_TRIED = 500;

    private static final int MOST_CHOICES = 200;

    /** Keys that hold for all replications together, and are taken from the scenario as it stands. */
    private static final List<String> OF_THE_RUN = List.of(
            "title",
            "description",
            "seed",
            "replications",
            "confidence",
            "expect",
            "attack",
            "figures",
            "compare",
            "report",
            "swarm",
            "agents.conversations",
            "agents.search");

    DrawnScenarios {
        omit = List.copyOf(omit);
        vary = List.copyOf(vary);
    }

    /** Each choice has a stream of its own, so that another option changes nothing that was drawn before. */
    private boolean isIn(long seed, String list, int element) {
        return new RandomStreams(seed).stream(PURPOSE + list, element).nextBoolean();
    }

    private static int choice(long seed, Sweep.Axis axis) {
        return new RandomStreams(seed)
                .stream(PURPOSE + axis.key()).nextInt(axis.values().size());
    }

    /** What is drawn for each setting, and for those that change together with it. */
    private Map<String, String> values(long seed) {
        Map<String, String> values = new LinkedHashMap<>();
        vary.forEach(axis -> values.putAll(axis.changes(choice(seed, axis))));
        return values;
    }

    @Override
    public boolean varies(String key) {
        return vary.stream().anyMatch(axis -> changes(axis, key));
    }

    private static boolean changes(Sweep.Axis axis, String key) {
        return axis.keys().stream().anyMatch(own -> DottedKeys.overlap(own, key));
    }

    @Override
    public Map<String, Scenario> options(String key) {
        Map<String, Scenario> options = new LinkedHashMap<>();
        for (Sweep.Axis axis : vary) {
            boolean isWanted = changes(axis, key);
            for (int i = 0; isWanted && i < axis.values().size() && options.size() < MOST_TRIED; i++) {
                Scenario option = whole.with(axis.changes(i)).load();
                if (option != null) {
                    options.put(axis.key() + ": " + axis.values().get(i), option);
                }
            }
        }
        return options;
    }

    /** Values are put in while nothing is missing: a key names an element by its place in the whole list. */
    private ScenarioDraft varied(long seed) {
        return whole.with(values(seed));
    }

    @Override
    public List<String> choices(long seed) {
        ScenarioDraft varied = varied(seed);
        List<String> choices = new ArrayList<>();
        for (String list : omit) {
            List<String> in = new ArrayList<>();
            for (int i = 0; i < varied.length(list); i++) {
                if (isIn(seed, list, i)) {
                    in.add(name(varied, list + "[" + i + "]"));
                }
            }
            choices.add(list + ": " + (in.isEmpty() ? "none" : String.join(", ", in)));
        }
        values(seed).forEach((key, value) -> choices.add(key + ": " + value));
        return choices;
    }

    private static String name(ScenarioDraft draft, String element) {
        for (String key : List.of("type", "behaviour", "name")) {
            String name = draft.value(element + "." + key);
            if (name != null) {
                String at = draft.value(element + ".at");
                return at == null ? name : name + " at " + at;
            }
        }
        return String.valueOf(draft.yaml(element));
    }

    @Override
    public List<String> idleSettings() {
        List<String> varied = SweepSchema.keys(vary);
        List<String> idle = new ArrayList<>();
        for (String key :
                Stream.concat(varied.stream(), omit.stream()).distinct().toList()) {
            if (OF_THE_RUN.stream().anyMatch(outer -> DottedKeys.isWithin(key, outer))) {
                idle.add("swarm testing of " + key
                        + " has no effect: the key applies to all replications together; use a variant for each value");
            } else if (omit.contains(key)
                    && whole.length(key) == 0
                    && varied.stream().noneMatch(outer -> DottedKeys.isWithin(key, outer))) {
                idle.add("swarm.omit has nothing to omit from " + key + ": the list is empty");
            }
        }
        return idle;
    }

    /** What does not go together is nearly always two options: a draw is tried if it is the first to have some two. */
    @Override
    public void check(LongStream seeds) {
        List<Choice> choices = everyChoice().limit(MOST_CHOICES).toList();
        SeenPairs pairs =
                new SeenPairs(choices.stream().mapToInt(Choice::options).toArray());
        seeds.takeWhile(seed -> !pairs.isComplete())
                .filter(seed -> pairs.add(choices.stream()
                        .mapToInt(choice -> choice.drawn().applyAsInt(seed))
                        .toArray()))
                .limit(MOST_TRIED)
                .forEach(this::draw);
    }

    /** @param drawn the number of an option, by the seed */
    private record Choice(int options, LongToIntFunction drawn) {}

    private Stream<Choice> everyChoice() {
        return Stream.concat(
                vary.stream().map(axis -> new Choice(axis.values().size(), seed -> choice(seed, axis))),
                omit.stream()
                        .distinct()
                        .flatMap(list -> IntStream.range(0, whole.length(list))
                                .mapToObj(element -> new Choice(2, seed -> isIn(seed, list, element) ? 1 : 0))));
    }

    @Override
    public Scenario draw(long seed) {
        ScenarioDraft draft = varied(seed);
        // A list within an element of another comes first, while that element is still in its place.
        for (String list :
                omit.stream().distinct().sorted(Comparator.reverseOrder()).toList()) {
            for (int i = draft.length(list) - 1; i >= 0; i--) {
                draft = isIn(seed, list, i) ? draft : draft.without(list, i, i + 1);
            }
        }
        Scenario scenario = draft.load();
        try {
            return scenario == null ? draft.loadAs("drawn") : scenario;
        } catch (InvalidInputException why) {
            throw new InvalidInputException(
                    "the swarm settings drawn for seed " + seed + " are incompatible: "
                            + String.join("; ", choices(seed)) + "\n" + why.getMessage()
                            + "\nchange swarm.vary or swarm.omit so that this cannot be drawn",
                    why);
        }
    }
}
