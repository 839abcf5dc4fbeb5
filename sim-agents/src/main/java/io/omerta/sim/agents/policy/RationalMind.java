package io.omerta.sim.agents.policy;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.Mind;
import io.omerta.sim.agents.decision.Observation.Occasion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Someone who does what he expects to gain most by. To do nothing is worth 0.
 *
 * @param options what he considers, beside doing nothing
 * @param successes states in which a session has gone well for him, such as "02@3.Consumer.PAID"
 * @param failures states in which it has not
 */
public record RationalMind(List<Option> options, List<String> successes, List<String> failures) implements Mind {
    public RationalMind {
        options = List.copyOf(options);
        successes = List.copyOf(successes);
        failures = List.copyOf(failures);
    }

    /**
     * An action with what he believes of it.
     *
     * @param action its name
     * @param question for answers: the question that it answers; else null
     * @param arguments by parameter; of those left out, choices are made by expected utility too
     * @param belief probability of success before he has seen anything, in (0, 1)
     * @param weight how many outcomes it would take to count as much as that belief, above 0
     * @param gainMicros micro-credits that success is worth to him
     * @param lossMicros micro-credits that failure costs him
     */
    public record Option(
            String action,
            @Nullable String question,
            Map<String, Argument> arguments,
            double belief,
            double weight,
            long gainMicros,
            long lossMicros) {
        /** The parameter, and the fact of a machine, that names whom a session is with. */
        public static final String PROVIDER = "provider";

        private static final String SESSION = "session";

        public Option {
            arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
        }

        /**
         * The legal ways to take it now: one with every provider that it leaves open. A session that it leaves open is the one that
         * he is asked about if that takes the action, and otherwise the oldest that does.
         */
        public List<Decision> decisions(DecisionRequest request) {
            Occasion occasion = request.observation().occasion();
            LegalAction legal = request.action(action);
            if (legal == null
                    || !Objects.equals(occasion instanceof Occasion.Asked asked ? asked.function() : null, question)) {
                return List.of();
            }
            Map<String, Argument> all = new TreeMap<>(arguments);
            List<String> sessions = leftOpen(legal, SESSION);
            if (sessions.size() > 1) {
                all.put(
                        SESSION,
                        new Argument.Word(
                                occasion instanceof Occasion.Entered entered && sessions.contains(entered.session())
                                        ? entered.session()
                                        : sessions.get(0)));
            }
            List<Decision> decisions = new ArrayList<>();
            for (String provider : leftOpen(legal, PROVIDER)) {
                all.put(PROVIDER, new Argument.Word(provider));
                decisions.add(new Decision(action, all, 0));
            }
            if (decisions.isEmpty()) {
                decisions.add(new Decision(action, all, 0));
            }
            decisions.removeIf(decision -> request.problem(decision) != null);
            return decisions;
        }

        private List<String> leftOpen(LegalAction legal, String name) {
            for (LegalAction.Parameter parameter : legal.parameters()) {
                if (parameter.name().equals(name)
                        && !arguments.containsKey(name)
                        && parameter.domain() instanceof Domain.Choice choice) {
                    return choice.names();
                }
            }
            return List.of();
        }
    }

    @Override
    public String type() {
        return "rational";
    }

    @Override
    public Evidence evidence() {
        return Evidence.SCRIPTED;
    }
}
