package io.omerta.scenarios.live;

import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.DecisionRequest;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.agents.decision.Observation;
import io.omerta.sim.agents.llm.Budget;
import io.omerta.sim.agents.llm.Conversations;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.ModelSettings;
import io.omerta.sim.agents.llm.ModelSettings.Api;
import io.omerta.sim.agents.llm.Recording;
import io.omerta.sim.agents.node.AgentSpec;
import io.omerta.sim.agents.node.AgentsSpec;
import io.omerta.sim.agents.node.Authority;
import io.omerta.sim.agents.node.Fallback;
import io.omerta.sim.network.fault.NodeSelector;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Agents that ask a {@link ModelServer}, and what they are asked. */
final class Minds {
    /** An action with a parameter of every kind. */
    private static final LegalAction EVERYTHING = new LegalAction(
            "everything",
            "Do everything",
            List.of(
                    new Parameter("amount", new Domain.Range(1, 5), new Argument.Whole(2)),
                    new Parameter("provider", new Domain.Choice(List.of("node_1", "node_2")), null),
                    new Parameter("endpoint", new Domain.FreeText(10), null),
                    new Parameter("value", new Domain.YesOrNo(), null)));

    /** Time has passed, and nothing has happened. */
    static final DecisionRequest REQUEST = new DecisionRequest(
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
            List.of(EVERYTHING, LegalAction.WAIT));

    static final String SECRET = "no-secret-at-all";
    private static final String KEY = "SOME_KEY";

    private Minds() {}

    static LlmMind anthropic(ModelServer server) {
        return mind(Api.ANTHROPIC, server.address(), 60_000);
    }

    static LlmMind openAi(ModelServer server) {
        return mind(Api.OPENAI, server.address() + "/v1", 60_000);
    }

    static LlmMind responses(ModelServer server) {
        return mind(Api.OPENAI_RESPONSES, server.address() + "/v1", 60_000);
    }

    /** With so many calls for each agent. */
    static LlmMind withCalls(LlmMind mind, long calls) {
        return new LlmMind(
                mind.goal(),
                mind.settings(),
                new Budget.Limits(calls, Long.MAX_VALUE, Long.MAX_VALUE),
                mind.evidence());
    }

    /** Of a server to which no key is sent. */
    static LlmMind withoutKey(ModelServer server) {
        return mind(Api.ANTHROPIC, server.address(), null, 60_000);
    }

    /** Waits for a server no longer than a busy machine may take to answer. */
    static LlmMind impatient(ModelServer server) {
        return mind(Api.ANTHROPIC, server.address(), 3_000);
    }

    private static LlmMind mind(Api api, String address, long timeoutMillis) {
        return mind(api, address, KEY, timeoutMillis);
    }

    private static LlmMind mind(Api api, String address, @Nullable String keyVariable, long timeoutMillis) {
        ModelSettings settings = new ModelSettings(
                api,
                URI.create(address),
                "some-model",
                keyVariable,
                100,
                null,
                timeoutMillis,
                3,
                new ModelSettings.Prices(3_000, 15_000));
        return new LlmMind("Do nothing.", settings, Budget.Limits.NONE, Evidence.LIVE);
    }

    static Conversations conversations(
            Conversations.Mode mode, LlmMind mind, String cassette, List<Recording> recordings) {
        return ModelAccess.open(
                agents(mode, mind, cassette, recordings), variable -> variable.equals(KEY) ? SECRET : null);
    }

    static AgentsSpec agents(Conversations.Mode mode, LlmMind mind, String cassette, List<Recording> recordings) {
        AgentSpec member = new AgentSpec(
                "agent",
                new NodeSelector.All(),
                mind,
                Authority.FULL,
                new AgentSpec.Turns(0, 1, 1),
                0,
                Fallback.FAIL,
                List.of(),
                "");
        Conversations.Rules rules =
                new Conversations.Rules(mode, cassette, recordings, Recording.Origin.SYNTHETIC, Budget.Limits.NONE);
        return new AgentsSpec(List.of(member), rules, null);
    }
}
