package io.omerta.sim.agents.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.decision.Observation.Activity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RationalPolicyTest {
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

    /** Gains 4 with probability {@code belief}, else loses 6: worth it from 0.6 on. */
    private static RationalPolicy policy(double belief) {
        RationalMind.Option option = new RationalMind.Option("lock", null, Map.of(), belief, 2, 4, 6);
        return new RationalPolicy(
                new RationalMind(List.of(option), List.of("GOOD"), List.of("BAD")), request -> Decision.WAIT);
    }

    private static Decision with(String provider) {
        return new Decision("lock", Map.of("provider", new Argument.Word(provider)), 0);
    }

    private static Activity end(String provider, String state) {
        return new Activity("s1", state, "", Map.of("provider", provider));
    }

    @Test
    void whatPromisesLossIsLeft() {
        assertEquals(Decision.WAIT, policy(0.59).decide(TURN));
        assertEquals(with("a"), policy(0.61).decide(TURN));
    }

    @Test
    void aProviderThatFailedIsAvoidedAndOneThatDidNotPreferred() {
        RationalPolicy policy = policy(0.8);
        policy.ended(end("a", "BAD"));
        assertEquals(with("b"), policy.decide(TURN));
        policy.ended(end("b", "BAD"));
        assertEquals(Decision.WAIT, policy.decide(TURN));
        policy.ended(end("a", "GOOD"));
        policy.ended(end("a", "GOOD"));
        assertEquals(with("a"), policy.decide(TURN));
    }

    @Test
    void whatEndedOtherwiseTeachesNothing() {
        RationalPolicy policy = policy(0.61);
        policy.ended(end("a", "OTHER"));
        assertEquals(with("a"), policy.decide(TURN));
    }

    @Test
    void anOptionIsTakenAlsoWhereSeveralSessionsTakeIt() {
        RationalMind.Option stop = new RationalMind.Option("stop", null, Map.of(), 0.9, 2, 4, 0);
        LegalAction ofTwo = new LegalAction(
                "stop", "", List.of(new Parameter("session", new Domain.Choice(List.of("s1", "s2")), null)));
        assertEquals(
                new Decision("stop", Map.of("session", new Argument.Word("s1")), 0),
                new RationalPolicy(new RationalMind(List.of(stop), List.of(), List.of()), request -> Decision.WAIT)
                        .decide(new DecisionRequest("agent", 0, TURN.observation(), List.of(ofTwo, LegalAction.WAIT))));
    }
}
