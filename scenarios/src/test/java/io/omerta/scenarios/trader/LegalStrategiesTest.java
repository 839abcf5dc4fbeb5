package io.omerta.scenarios.trader;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.campaign.SchemaInstances;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.economics.nodes.api.Strategy;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LegalStrategiesTest {
    @Test
    void aThousandInstancesOfTheSchemaThatAModelGetsAreLegal() throws StrategyJson.Illegal {
        ChatPort model = CommonDialect.before(SchemaInstances.model(new Random(1)));
        ChatRequest request = new ChatRequest(
                ModelLoader.mind(List.of("model=m", "goal=Earn.")).settings(), "", "", List.of(ModelPlanner.tool()));
        Set<JsonNode> strategies = new HashSet<>();
        for (int i = 0; i < 1000; i++) {
            JsonNode answer =
                    model.ask(new ChatPort.Caller("group", i, 0), request).arguments();
            strategies.add(StrategyJson.write(StrategyJson.read(answer, Strategy.HONEST, Answers.NOTES)));
        }
        assertTrue(strategies.size() > 900);
    }
}
