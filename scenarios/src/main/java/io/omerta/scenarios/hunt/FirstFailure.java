package io.omerta.scenarios.hunt;

import io.omerta.scenarios.hunt.Minimiser.Failing;
import io.omerta.scenarios.load.Adversary;
import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.random.RandomStreams;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The first replication of a scenario that violates something, as a scenario of its own. */
public final class FirstFailure {
    /** What only concerns many replications, or their report. */
    private static final List<String> OF_MANY = List.of(
            "variants",
            "compare",
            "sweep",
            "figures",
            "report",
            "confidence",
            "agents.search",
            "attack",
            "swarm",
            Adversary.KEY,
            Variant.ALONE_KEY);

    private FirstFailure() {}

    /**
     * Runs replications until one fails.
     *
     * @param scenario without variants
     * @param property the one that is to be violated, or null for any
     * @return null if none fails within the budget
     */
    public static @Nullable Failing of(Scenario scenario, @Nullable String property, Trials trials) {
        return of(scenario, property, Set.of(), trials);
    }

    /**
     * The same where it is known which expectations are not violated by all replications together.
     *
     * @param met their ids; a replication that is beyond what is expected on average is no failure then
     */
    public static @Nullable Failing of(Scenario scenario, @Nullable String property, Set<String> met, Trials trials) {
        Predicate<String> wanted = property == null
                ? id -> met.stream().map(FirstFailure::named).noneMatch(id::equals)
                : named(property)::equals;
        // What is expected of any one replication fails only if it fails in all.
        Map<String, Failing> inAll = new LinkedHashMap<>();
        for (int replication = 0; replication < scenario.replications(); replication++) {
            long seed = RandomStreams.replicationSeed(scenario.seed(), replication);
            ScenarioDraft draft = alone(scenario.of(seed)).with("seed", Long.toString(seed));
            Trial trial = trials.run(draft, Long.MAX_VALUE);
            if (trial == null) {
                if (trials.budget().isSpent()) {
                    return null;
                }
                inAll.clear();
                continue;
            }
            inAll.keySet().removeIf(id -> trial.of(id) == null);
            for (Trial.Violation violation : trial.violated()) {
                if (wanted.test(violation.id())) {
                    Failing failing = new Failing(expectingOnly(draft, violation.id()), violation, trial.events());
                    if (!isOfAny(draft, violation.id())) {
                        return failing;
                    }
                    if (replication == 0) {
                        inAll.put(violation.id(), failing);
                    }
                }
            }
        }
        return inAll.values().stream().findFirst().orElse(null);
    }

    /** Whether a property is about all replications together, so that one may count against it while it holds. */
    public static boolean isOfAll(Scenario scenario, String property) {
        return scenario.expectations().stream()
                .filter(each -> named(each.id()).equals(property))
                .anyMatch(each -> each.over() != Expectation.Over.EVERY && each.over() != Expectation.Over.ANY);
    }

    private static boolean isOfAny(ScenarioDraft draft, String property) {
        return IntStream.range(0, draft.length("expect"))
                .mapToObj(i -> "expect[" + i + "]")
                .anyMatch(place ->
                        property.equals(draft.value(place + ".id")) && "any".equals(draft.value(place + ".over")));
    }

    /** One replication of a scenario, with all that it is made of and expects. */
    public static ScenarioDraft alone(Scenario scenario) {
        ScenarioDraft draft = ScenarioDraft.of(scenario).with("replications", "1");
        for (int i = draft.length("expect") - 1; i >= 0; i--) {
            String place = "expect[" + i + "]";
            String own = draft.value(place + ".id");
            String id = own == null ? place : own;
            // One that is known by its place needs a name, because its place changes when others are left out.
            draft = isExpected(scenario, id) ? draft.with(place + ".id", named(id)) : draft.without(place);
            draft = draft.has(place + ".variant") ? draft.without(place + ".variant") : draft;
        }
        draft = expectingResistance(draft, scenario);
        for (int i = 0; i < draft.length("expect"); i++) {
            draft = judgedAlone(draft, "expect[" + i + "]");
        }
        for (String key : OF_MANY) {
            draft = draft.has(key) ? draft.without(key) : draft;
        }
        return draft;
    }

    /** What a property of a scenario is called in its drafts: {@code expect[2]} becomes {@code expect-2}. */
    static String named(String property) {
        return property.replaceFirst("^expect\\[(\\d+)]$", "expect-$1")
                .replaceFirst("^attack\\.resisted\\[(\\d+)]$", "attack-resisted-$1");
    }

    /** What an attack is to be resisted by is expected like anything else. */
    private static ScenarioDraft expectingResistance(ScenarioDraft draft, Scenario scenario) {
        ScenarioDraft expecting = draft;
        for (int i = 0; i < draft.length("attack.resisted"); i++) {
            String claim = "attack.resisted[" + i + "]";
            if (draft.has(claim + ".metric")) {
                String own = draft.value(claim + ".id");
                String id = own == null || isExpected(scenario, own) ? named(claim) : own;
                expecting = expecting.adding(
                        "expect", String.valueOf(draft.with(claim + ".id", id).yaml(claim)));
            }
        }
        return expecting;
    }

    private static boolean isExpected(Scenario scenario, String id) {
        return scenario.expectations().stream().anyMatch(each -> each.id().equals(id));
    }

    /** One replication has no interval and tells little of a rate: it fails if it counts against them. */
    private static ScenarioDraft judgedAlone(ScenarioDraft draft, String place) {
        if ("interval".equals(draft.value(place + ".over"))) {
            return draft.with(place + ".over", "mean");
        }
        boolean often = draft.has(place + ".in_at_least");
        if (often == draft.has(place + ".in_at_most")) {
            return draft;
        }
        return often ? draft.with(place + ".in_at_least", "1") : draft.with(place + ".in_at_most", "0");
    }

    /** Without the expectations that are met: they say nothing of the failure, and smaller runs need not meet them. */
    static ScenarioDraft expectingOnly(ScenarioDraft draft, String property) {
        ScenarioDraft left = draft;
        for (int i = left.length("expect") - 1; i >= 0; i--) {
            String place = "expect[" + i + "]";
            left = property.equals(left.value(place + ".id")) ? left : left.without(place);
        }
        return left.length("expect") == 0 && left.has("expect") ? left.without("expect") : left;
    }

    /**
     * Whether nothing happening at all would violate an expectation as well, so that only what goes wrong may be taken away
     * from what its violation needs.
     */
    static boolean wantsSomething(Scenario scenario, String property) {
        return scenario.expectations().stream()
                .filter(each -> each.id().equals(property))
                .anyMatch(FirstFailure::wantsSomething);
    }

    static boolean wantsSomething(Expectation expectation) {
        if (expectation.over() == Expectation.Over.ANY) {
            return true;
        }
        Expectation.Target target = expectation.target();
        boolean needsMore = expectation.atLeast() != null && expectation.atLeast() > 0
                || target != null
                        && !(target.value() instanceof Expectation.Constant constant && constant.value() == 0);
        // What may be true only rarely describes the failure.
        Expectation.Share share = expectation.share();
        return share != null && share.atLeast() == null ? !needsMore : needsMore;
    }
}
