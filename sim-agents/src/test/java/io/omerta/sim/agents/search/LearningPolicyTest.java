package io.omerta.sim.agents.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Activity;
import io.omerta.sim.agents.policy.RationalMind.Option;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LearningPolicyTest {
    private static final DecisionRequest TURN = new DecisionRequest(
            "agent",
            0,
            new Observation(
                    0,
                    new Observation.Occasion.Turn(),
                    "node_0",
                    0,
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of()),
            List.of(
                    new LegalAction(
                            "lock", "", List.of(new Parameter("provider", new Domain.Choice(List.of("a", "b")), null))),
                    LegalAction.WAIT));

    private static Option option(String action, Map<String, Argument> arguments) {
        return new Option(action, null, arguments, 0.5, 2, 4, 6);
    }

    private static LearningPolicy policy(Option... options) {
        return new LearningPolicy(
                new LearningMind(List.of(options), List.of("GOOD"), List.of("BAD")), request -> Decision.WAIT);
    }

    private static Decision with(String provider) {
        return new Decision("lock", Map.of("provider", new Argument.Word(provider)), 0);
    }

    @Test
    void providersThatAreLeftOpenAreTriedAndToldApart() {
        LearningPolicy policy = policy(option("lock", Map.of()));
        assertEquals(with("a"), policy.decide(TURN));
        assertEquals(with("b"), policy.decide(TURN));
        policy.ended(new Activity("s2", "GOOD", "", Map.of("provider", "b")));
        policy.ended(new Activity("s1", "BAD", "", Map.of("provider", "a")));
        assertEquals(with("b"), policy.decide(TURN));
    }

    @Test
    void anOptionThatIsNotPossibleKeepsNoOtherFromBeingTried() {
        LearningPolicy policy = policy(
                option("lock", with("c").arguments()), option("lock", with("b").arguments()));
        assertEquals(with("b"), policy.decide(TURN));
    }

    @Test
    void waitingIsTriedLikeAnythingElse() {
        LearningPolicy policy =
                policy(option("wait", Map.of()), option("lock", with("b").arguments()));
        assertEquals(Decision.WAIT, policy.decide(TURN));
        assertEquals(with("b"), policy.decide(TURN));
    }
}
