package io.omerta.scenarios.hunt;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.program.ProgramModel;
import io.omerta.scenarios.program.ProgramSpec;
import io.omerta.scenarios.run.model.UnmeasuredMetric;
import io.omerta.scenarios.workload.Attacker;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.network.observe.FaultHits;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.schema.text.Resolved;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs, searches and minimises plans against one scenario, which stays as it is. Not safe for several threads. */
public final class PlanTrials {
    /** The one reason for a missing score that lies in the plan. Stored campaigns and their prompts hold this text. */
    public static final String ABORTED = "the run had no result, or grew far longer than the one without a plan";

    private static final int CONTROLS_MAX = 10;
    private static final int MINIMISING_RUNS = 300;

    private static final String SENT = "network.sent";
    private static final String LIES = "liars.applied";

    /**
     * What a plan did.
     *
     * @param trial null if the run had no result
     * @param won the violations that count
     * @param unscored why it has no score, or ""
     * @param isOutOfTime whether it is {@link #ABORTED} because it went beyond the kernel's last time
     */
    public record Run(
            List<JsonNode> plan,
            @Nullable Trial trial,
            List<Trial.Violation> won,
            String unscored,
            boolean isOutOfTime) {}

    /** A minimised plan, and the scenario with it. */
    public record Least(List<JsonNode> plan, Failing failing) {}

    private final Scenario scenario;
    private final ScenarioDraft base;
    private final Means means;
    private final PlanMoves moves;
    private final CancellationToken cancellation;

    /** Runs without a plan, by seed. */
    private final Map<String, Optional<Trial>> controls = new TreeMap<>();

    /** @param scenario about nodes, without variants */
    public PlanTrials(Scenario scenario, CancellationToken cancellation) {
        this.scenario = scenario;
        this.cancellation = cancellation;
        this.means = Means.of(scenario);
        ScenarioDraft draft = FirstFailure.alone(scenario);
        List<Expectation> expected = draft.loadAs(scenario.name()).expectations();
        for (int i = expected.size() - 1; i >= 0; i--) {
            // Faults trivially prevent what is expected to happen.
            draft = FirstFailure.wantsSomething(expected.get(i))
                            || !counts(expected.get(i).id())
                    ? draft.without("expect", i, i + 1)
                    : draft;
        }
        this.base = draft;
        this.moves = new PlanMoves(scenario, base, means);
    }

    public PlanMoves moves() {
        return moves;
    }

    /** Those of the workload's protocol with their fields, if it tells them. */
    public List<String> messages() {
        return Attacker.of(scenario).messages();
    }

    /** The statements of the properties that count, by id. */
    public Map<String, String> properties() {
        Map<String, String> properties = checks();
        for (int i = 0; i < base.length("expect"); i++) {
            String place = "expect[" + i + "]";
            properties.put(
                    String.valueOf(base.value(place + ".id")),
                    String.valueOf(base.without(place + ".id").yaml(place)));
        }
        properties.putIfAbsent(Trial.FAILURE, "the model throws no exception");
        properties.keySet().removeIf(id -> !counts(id) || id.equals(ProgramModel.REPEATS));
        return properties;
    }

    private Map<String, String> checks() {
        ProgramSpec.declare(scenario);
        Map<String, String> checks = new LinkedHashMap<>();
        UnmeasuredMetric.model(scenario).model().checks().forEach(check -> checks.put(check.id(), check.statement()));
        return checks;
    }

    private boolean counts(String property) {
        return means.except().stream().map(FirstFailure::named).noneMatch(property::equals);
    }

    private List<Trial.Violation> violations(Trial trial) {
        return trial.violated().stream()
                .filter(violation -> counts(violation.id()))
                .toList();
    }

    /** Why a run has left open a property that counts, if it has. */
    public Optional<String> undecided(Trial trial) {
        return trial.open().stream()
                .filter(check -> counts(check.id()))
                .findFirst()
                .map(check -> check.id() + ": " + check.measured());
    }

    /**
     * Runs the scenario's first replications as they are.
     *
     * @throws InvalidInputException if its program is not deterministic
     */
    public Optional<String> failureWithoutAttack() {
        ProgramTrials.requireDeterministic(base.loadAs(scenario.name()), cancellation::isCancelled);
        return IntStream.range(0, Math.min(CONTROLS_MAX, scenario.replications()))
                .mapToObj(i -> failure(Long.toString(RandomStreams.replicationSeed(scenario.seed(), i))))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> failure(String seed) {
        Optional<Trial> control = control(seed);
        return control.isEmpty()
                ? Optional.of("the scenario has no result even without an attack, with seed " + seed)
                : violations(control.get()).stream()
                        .findFirst()
                        .map(violation ->
                                "the scenario fails without any attack, with seed " + seed + ": " + text(violation));
    }

    private Optional<Trial> control(String seed) {
        return controls.computeIfAbsent(
                seed, any -> Optional.ofNullable(trial(base.with("seed", seed), Long.MAX_VALUE)));
    }

    private @Nullable Trial trial(ScenarioDraft draft, long mostEvents) {
        Trial trial = trials(1).run(draft, mostEvents);
        checkCancelled();
        return trial;
    }

    private void checkCancelled() {
        if (cancellation.isCancelled()) {
            throw new CancellationException("interrupted");
        }
    }

    private Trials trials(long runs) {
        return new Trials(new Budget(runs, Long.MAX_VALUE, () -> 0, cancellation));
    }

    /** A violation on one line. */
    public static String text(Trial.Violation violation) {
        return violation.id() + " is violated ("
                + PeerText.plain(violation.measured().lines().findFirst().orElse(""), 400) + ")";
    }

    private static String seed(ScenarioDraft draft) {
        return String.valueOf(draft.value("seed"));
    }

    /** Runs a plan without {@linkplain PlanMoves#refusals refusals}, and its control. */
    public Run run(List<JsonNode> plan) {
        ScenarioDraft draft = moves.apply(plan);
        Optional<String> failure = failure(seed(base)).or(() -> failure(seed(draft)));
        return failure.isPresent()
                ? new Run(plan, null, List.of(), failure.get(), false)
                : judged(plan, trial(draft, Hunt.mostEvents(control(seed(draft)).orElseThrow())));
    }

    /** Delays that add up to more than the kernel can count end the run of any model with an error. That shows no bug. */
    private Run judged(List<JsonNode> plan, @Nullable Trial trial) {
        return trial == null || trial.isOutOfTime()
                ? new Run(plan, null, List.of(), ABORTED, trial != null)
                : new Run(plan, trial, violations(trial), "", false);
    }

    /**
     * Lets the fuzzer propose plans.
     *
     * @param continues receives each run, whose violations have had no control yet
     * @return the common kinds of fault that no run with a result had
     */
    public List<String> search(boolean isGuided, long seed, Budget budget, Predicate<Run> continues) {
        return Hunt.run(
                        base.with("seed", Long.toString(seed)).loadAs(scenario.name()),
                        means,
                        isGuided ? Hunt.Mode.GUIDED_PLANS : Hunt.Mode.RANDOM_PLANS,
                        new Trials(budget),
                        (draft, trial, covered) -> {
                            if ((trial != null || !budget.isOver())
                                    && !continues.test(judged(moves.of(draft), trial))) {
                                budget.end();
                            }
                        })
                .untried();
    }

    /** The smallest plan found that violates the same property, within the means and with a control that holds. */
    public Least minimise(Run win) {
        Failing least = Minimiser.minimisePlan(
                new Failing(
                        moves.apply(win.plan()),
                        win.won().get(0),
                        Objects.requireNonNull(win.trial()).events()),
                Shrinker.draft(win.plan(), base.directory()),
                this::expand,
                trials(MINIMISING_RUNS));
        checkCancelled();
        List<JsonNode> plan = Shrinker.moves(least.draft());
        return new Least(plan, new Failing(moves.apply(plan), least.violation(), least.events()));
    }

    private @Nullable ScenarioDraft expand(ScenarioDraft smaller) {
        List<JsonNode> plan = Shrinker.moves(smaller);
        if (!moves.beyondMeans(plan).stream().allMatch(String::isEmpty)) {
            return null;
        }
        ScenarioDraft draft = moves.apply(plan);
        return failure(seed(draft)).isEmpty() ? draft : null;
    }

    /** As many faults and lies must take effect as in the win. A suite checks the departures of agents by itself. */
    private List<String> happened(ScenarioDraft attack) {
        Trial win = trial(attack, Long.MAX_VALUE);
        // A run that fails with an error has no metrics.
        Map<String, Double> metrics = new TreeMap<>(win == null ? Collections.emptyMap() : win.metrics());
        metrics.putIfAbsent(FaultHits.BEGUN, (double) attack.length("faults") - base.length("faults"));
        metrics.putIfAbsent(LIES, attack.length("workload.liars") > base.length("workload.liars") ? 1.0 : 0);
        metrics.computeIfPresent(SENT, (name, sent) -> Math.min(1, sent));
        return Stream.of(SENT, FaultHits.BEGUN, FaultHits.HIT, LIES)
                .filter(name -> metrics.getOrDefault(name, 0.0) > 0)
                .map(name -> "{metric: " + name + ", over: every, at_least: "
                        + Math.round(metrics.getOrDefault(name, 0.0)) + "}")
                .toList();
    }

    /** Writes a win as an attack for {@code omerta run} and {@code omerta suite}, and checks that the file fails in the same way. */
    public void write(Least least, Path file) throws IOException {
        Trial.Violation violation = least.failing().violation();
        ScenarioDraft draft = FirstFailure.expectingOnly(least.failing().draft(), violation.id());
        String id = Json.sha256(scenario.name() + violation.id() + least.plan()).substring(0, 8);
        String ran = "{metric: run.events, over: every, at_least: 1}";
        String resisted = draft.has("expect")
                ? String.valueOf(draft.without("expect[0].id").yaml("expect[0]"))
                : checks().containsKey(violation.id()) ? "{property: " + Resolved.quote(violation.id()) + "}" : ran;
        String types = least.plan().stream()
                .map(move -> move.path(PlanMoves.TYPE).asText())
                .filter(type -> !type.equals("seed"))
                .collect(Collectors.joining(", "));
        draft = Minimiser.withoutDefaults(draft)
                .with("name", "regression-" + id)
                .with(
                        "attack",
                        "{id: R-" + id + ", attacker: " + Resolved.quote("the adversary of " + scenario.name())
                                + ", idea: " + Resolved.quote("A minimised plan: " + types + ".")
                                + ", defence: The rules of the protocol., happened: [" + ran + "], resisted: ["
                                + resisted + "]}");
        List<String> happened = happened(draft);
        draft = happened.isEmpty() ? draft : draft.with("attack.happened", happened.toString());
        FoundScenario.write(new Failing(draft, violation, least.failing().events()), scenario.name(), file);
    }
}
