package io.omerta.sim.agents.policy;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.Observation.Occasion;
import io.omerta.sim.random.RandomStream;
import java.util.Map;
import java.util.TreeMap;

/**
 * Does what the protocol expects of an owner: rents machines that it can pay, hands over its own when a lock is final, ends a
 * session when it is done, and says what its node sees.
 */
public final class HonestPolicy implements DecisionModel {
    private final HonestMind mind;
    private final RandomStream stream;
    private int begun;

    /** @param stream draws the providers that it deals with */
    public HonestPolicy(HonestMind mind, RandomStream stream) {
        this.mind = mind;
        this.stream = stream;
    }

    @Override
    public Decision decide(DecisionRequest request) {
        Occasion occasion = request.observation().occasion();
        if (occasion instanceof Occasion.Asked) {
            return Decision.now("answer");
        }
        if (occasion instanceof Occasion.Entered entered) {
            return react(request, entered.session(), entered.state());
        }
        return begin(request);
    }

    private Decision react(DecisionRequest request, String session, String state) {
        Map<String, Argument> arguments = new TreeMap<>();
        arguments.put("session", new Argument.Word(session));
        if (isOffered(request, "ready", session)) {
            return new Decision("ready", arguments, 0);
        }
        if (state.equals("01@2.Consumer.METERED") && isOffered(request, "stop", session)) {
            arguments.put("reason", new Argument.Word("DONE"));
            return new Decision("stop", arguments, mind.sessionNanos());
        }
        return Decision.WAIT;
    }

    private static boolean isOffered(DecisionRequest request, String name, String session) {
        LegalAction action = request.action(name);
        return action != null
                && action.parameters().stream()
                        .anyMatch(parameter -> parameter.name().equals("session")
                                && parameter.domain().contains(new Argument.Word(session)));
    }

    private Decision begin(DecisionRequest request) {
        LegalAction lock = request.action("lock");
        if (lock == null || begun == mind.sessions() || request.observation().freeMicros() < mind.amountMicros()) {
            return Decision.WAIT;
        }
        Map<String, Argument> arguments = new TreeMap<>();
        arguments.put("amount", new Argument.Whole(mind.amountMicros()));
        for (LegalAction.Parameter parameter : lock.parameters()) {
            if (parameter.domain() instanceof Domain.Choice choice) {
                String name = choice.names().get(stream.nextInt(choice.names().size()));
                arguments.put(parameter.name(), new Argument.Word(name));
            }
        }
        Decision decision = new Decision(lock.name(), arguments, 0);
        if (request.problem(decision) != null) {
            return Decision.WAIT; // its authority does not reach so far
        }
        begun++;
        return decision;
    }
}
