package io.omerta.sim.agents.search;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Occasion;
import io.omerta.sim.agents.policy.RationalMind.Option;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tries at its turns those options that are possible then, each with every provider that it leaves open, and learns from how
 * the sessions end, by upper confidence bounds. Sessions with one provider end in about the order in which they began, and are
 * taken to.
 */
public final class LearningPolicy implements DecisionModel {
    private record Arm(Option option, Decision decision) {
        boolean isWith(@Nullable String provider) {
            return provider == null
                    || new Argument.Word(provider).equals(decision.arguments().get(Option.PROVIDER));
        }
    }

    private final LearningMind mind;
    private final DecisionModel otherwise;
    private final UpperConfidence worth = new UpperConfidence(0);
    private final Map<Arm, Integer> numbers = new LinkedHashMap<>();
    private final List<Arm> open = new ArrayList<>();

    /** @param otherwise decides what happens between the turns */
    public LearningPolicy(LearningMind mind, DecisionModel otherwise) {
        this.mind = mind;
        this.otherwise = otherwise;
    }

    @Override
    public void ended(Observation.Activity activity) {
        boolean success = mind.successes().contains(activity.state());
        if (!success && !mind.failures().contains(activity.state())) {
            return;
        }
        String provider = activity.facts().get(Option.PROVIDER);
        open.stream().filter(arm -> arm.isWith(provider)).findFirst().ifPresent(arm -> {
            open.remove(arm);
            worth.learn(numberOf(arm), (double)
                    (success ? arm.option().gainMicros() : -arm.option().lossMicros()));
        });
    }

    @Override
    public Decision decide(DecisionRequest request) {
        if (!(request.observation().occasion() instanceof Occasion.Turn)) {
            return otherwise.decide(request);
        }
        List<Arm> possible = mind.options().stream()
                .flatMap(option -> option.decisions(request).stream().map(decision -> new Arm(option, decision)))
                .toList();
        if (possible.isEmpty()) {
            return Decision.WAIT; // it will be possible another time
        }
        List<Integer> among = possible.stream().map(this::numberOf).toList();
        int number = worth.choose(among);
        Arm arm = possible.get(among.indexOf(number));
        if (arm.decision().isWait()) {
            worth.learn(number, 0);
        } else {
            open.add(arm);
        }
        return arm.decision();
    }

    private int numberOf(Arm arm) {
        return numbers.computeIfAbsent(arm, any -> worth.add());
    }
}
