package io.omerta.sim.agents.policy;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.policy.RationalMind.Option;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maximises expected utility under beliefs that experience corrects: the probability that a provider keeps its word is the
 * mean of a beta distribution, whose prior is the stated belief.
 */
public final class RationalPolicy implements DecisionModel {

    private final RationalMind mind;
    private final DecisionModel otherwise;
    private final Map<String, Experience> experience = new TreeMap<>();

    /** How sessions with one provider ended. */
    private static final class Experience {
        private long successes;
        private long failures;

        double belief(Option option) {
            return (option.belief() * option.weight() + successes) / (option.weight() + successes + failures);
        }
    }

    private record Choice(Decision decision, double utility) {}

    /** @param otherwise decides where no option promises anything */
    public RationalPolicy(RationalMind mind, DecisionModel otherwise) {
        this.mind = mind;
        this.otherwise = otherwise;
    }

    @Override
    public void ended(Observation.Activity activity) {
        String provider = activity.facts().get(Option.PROVIDER);
        if (provider != null) {
            Experience known = experience.computeIfAbsent(provider, any -> new Experience());
            known.successes += mind.successes().contains(activity.state()) ? 1 : 0;
            known.failures += mind.failures().contains(activity.state()) ? 1 : 0;
        }
    }

    @Override
    public Decision decide(DecisionRequest request) {
        Choice best = new Choice(otherwise.decide(request), 0);
        for (Option option : mind.options()) {
            for (Decision decision : option.decisions(request)) {
                double utility = utility(option, decision);
                if (utility > best.utility()) {
                    best = new Choice(decision, utility);
                }
            }
        }
        return best.decision();
    }

    private double utility(Option option, Decision decision) {
        String provider = decision.arguments().get(Option.PROVIDER) instanceof Argument.Word word ? word.text() : "";
        double success = experience.getOrDefault(provider, new Experience()).belief(option);
        return success * option.gainMicros() - (1 - success) * option.lossMicros();
    }
}
