package io.omerta.scenarios.hunt;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.NetworkModel;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.scenarios.workload.Moves;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.sim.agents.search.SearchSpace;
import io.omerta.sim.agents.search.SearchSpace.Point;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What an adversary can do to a scenario: faults at any time and place, and the {@link Moves} of its workload. */
final class HuntSpace {
    private static final int DRAWN = 200;
    private static final int MOVE_DRAWS = 8;

    /** Without a cast, as where the network is not used: one node is as good as another. */
    private static final int MOST_NODES = 200;

    private final ScenarioDraft scenario;
    private final boolean needsCast;
    private final FaultModel model;
    private final Map<String, FaultKind> kindOfFault = new HashMap<>();
    private final Moves moves;

    /** The options of each fault, and then of each of the workload's choices; "" for nothing. */
    private final List<List<String>> choices = new ArrayList<>();

    private final int faultChoices;

    /**
     * @param draft what is attacked
     * @param scenario the same
     * @param wholeNanos how long it lasts by itself
     * @param moments of the messages in that time
     * @param plansOnly whether it keeps to what a plan can express
     * @param seed of what is drawn
     */
    HuntSpace(
            ScenarioDraft draft,
            Scenario scenario,
            long wholeNanos,
            Moments moments,
            Means means,
            boolean plansOnly,
            long seed) {
        this.model = means.faults();
        this.scenario = draft;
        Attacker attacker = Attacker.of(scenario);
        boolean hasFaults = attacker.faults() != Attacker.Faults.NONE;
        NetworkModel.Nodes all = scenario.mesh().network().nodes();
        this.needsCast = all.count() > Cast.FEW_NODES && hasFaults && !ProgramSpec.hasDialect(scenario);
        List<String> nodes = needsCast ? Cast.PARTS : nodes(all);
        RandomStreams streams = new RandomStreams(seed);
        if (hasFaults) {
            RandomFaults.Times useful = new RandomFaults.Times(
                    TimeUnit.NANOSECONDS.toMillis(attacker.busyNanos(wholeNanos)),
                    TimeUnit.NANOSECONDS.toMillis(wholeNanos),
                    TimeUnit.NANOSECONDS.toMillis(attacker.faultBound()
                            .map(Attacker.FaultBound::nanos)
                            .orElse(wholeNanos)),
                    moments);
            RandomFaults faults = new RandomFaults(nodes, needsCast, useful, model, streams.stream("hunt.faults"));
            for (int i = 0; i < model.total(); i++) {
                choices.add(Moves.optional(
                        Stream.generate(() -> next(faults))
                                .limit(DRAWN)
                                .sorted()
                                .toList(),
                        1));
            }
        }
        this.faultChoices = choices.size();
        this.moves = attacker.moves(new Moves.Context(
                nodes, Objects.requireNonNullElse(means.controls(), nodes), wholeNanos, plansOnly, streams));
        // A choice without options would leave the search nothing to take.
        moves.choices().forEach(options -> choices.add(options.isEmpty() ? List.of("") : options));
    }

    private String next(RandomFaults faults) {
        if (model.after(List.of()).isEmpty()) {
            return "";
        }
        RandomFaults.Drawn fault = faults.next();
        kindOfFault.put(fault.yaml(), fault.kind());
        return fault.yaml();
    }

    private static List<String> nodes(NetworkModel.Nodes nodes) {
        return IntStream.range(0, Math.min(MOST_NODES, nodes.count()))
                .mapToObj(nodes::id)
                .toList();
    }

    SearchSpace space() {
        return new SearchSpace(choices.stream().map(List::size).toList());
    }

    Moves moves() {
        return moves;
    }

    /** Whether its nodes are the parts of a {@link Cast}. */
    boolean needsCast() {
        return needsCast;
    }

    /** The scenario without an adversary. */
    ScenarioDraft undisturbed() {
        return scenario;
    }

    /**
     * The scenario with what a point stands for.
     *
     * @param cast puts nodes in the place of parts
     */
    ScenarioDraft at(Point point, UnaryOperator<String> cast) {
        ScenarioDraft draft = scenario;
        List<FaultKind> injected = new ArrayList<>();
        List<String> chosen = new ArrayList<>();
        for (int i = 0; i < choices.size(); i++) {
            String drawn = choices.get(i).get(point.choices().get(i));
            if (i >= faultChoices) {
                chosen.add(cast.apply(drawn));
            } else if (!drawn.isEmpty()) {
                FaultKind kind = Objects.requireNonNull(kindOfFault.get(drawn));
                if (model.after(injected).contains(kind)) {
                    injected.add(kind);
                    draft = draft.adding("faults", cast.apply(drawn));
                }
            }
        }
        return draft.with(moves.changes(chosen));
    }

    /** The scenario with drawn moves of the workload, at least one if a few draws give any, and without faults. */
    ScenarioDraft withMoves(RandomStream stream) {
        List<ScenarioChange> changes = List.of();
        for (int i = 0; i < MOVE_DRAWS && changes.isEmpty(); i++) {
            changes = moves.changes(choices.subList(faultChoices, choices.size()).stream()
                    .map(options -> options.get(stream.nextInt(options.size())))
                    .toList());
        }
        return scenario.with(changes);
    }
}
