package io.omerta.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.scenarios.load.ModelLoader;
import io.omerta.scenarios.trader.StrategyJson;
import io.omerta.sim.agents.llm.ChatPort;
import io.omerta.sim.agents.llm.ChatRequest;
import io.omerta.sim.agents.llm.CommonDialect;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.ModelSettings;
import io.omerta.sim.agents.redteam.Attacker;
import io.omerta.sim.agents.redteam.Proposal;
import io.omerta.sim.economics.nodes.api.Strategy;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrategyLanguageTest {
    private final StrategyLanguage language = new StrategyLanguage(RuleSet.STANDARD, "", 730);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyInstanceOfTheSchemaThatAServerGetsIsALegalPlan(boolean limitsLengths) throws StrategyJson.Illegal {
        ModelSettings settings =
                ModelLoader.mind(List.of("model=m", "goal=Win.")).settings();
        ChatPort model = CommonDialect.before(SchemaInstances.model(new Random(1)));
        for (int i = 0; i < 1_000; i++) {
            JsonNode moves = model.ask(
                            new ChatPort.Caller("attacker", i, 0),
                            new ChatRequest(settings, "", "", List.of(language.tool(limitsLengths))))
                    .arguments()
                    .get("moves");

            assertEquals("", language.parse(moves.toString(), "").problem(), moves::toString);
            for (JsonNode move : moves) {
                Strategy strategy = StrategyJson.read(move, Strategy.HONEST, StrategyLanguage.FROM_DAY);
                assertEquals(
                        Json.text(move),
                        Json.text(StrategyJson.write(strategy)
                                .set(StrategyLanguage.FROM_DAY, move.get(StrategyLanguage.FROM_DAY))));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 730, 1825})
    void anAgentCanWriteEveryPlanOfTheSearch(int days) {
        Attacker search = StrategySearch.random(days, true, 1);
        for (int i = 0; i < 200; i++) {
            List<JsonNode> plan = search.propose().entries();

            assertEquals(
                    plan,
                    new StrategyLanguage(RuleSet.STANDARD, "", days)
                            .parse(Json.tree(plan).toString(), "")
                            .entries());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | a plan is a JSON list",
                "[{ | truncated or not JSON",
                "[{}, 7] | strategy 2: a strategy is a JSON object",
                "[{\"from_day\": 730}] | from 0 to 729",
                "[{\"price_percent\": 1.5}] | a whole number",
                "[{\"price_percent\": 1e400}] | a whole number",
                "[{\"price_basis\": null}] | one of node, lowest",
                "[{\"lying\": 5}] | unknown key \"lying\""
            })
    void anIllegalPlanIsToldWhy(String plan, String cause) {
        Proposal proposal = language.parse(plan, "");

        assertTrue(proposal.problem().contains(cause), proposal.problem());
    }

    @Test
    void theTextsThatCassettesHashStay() {
        assertEquals(
                "093067bfbce9",
                Json.sha256(language.briefing() + language.tool(true)).substring(0, 12),
                "users' cassettes hash these texts: restore them, or add a version and keep this one");
    }
}
