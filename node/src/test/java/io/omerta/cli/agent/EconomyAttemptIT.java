package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.yaml.Confinement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An outside agent attacks an economy with the tools of the MCP server. */
class EconomyAttemptIT {
    private static String call(ChallengeTools tools, String name, Map<String, Object> arguments) throws Exception {
        return tools.tools().stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .orElseThrow()
                .action()
                .run(new ToolArguments(arguments), line -> {});
    }

    @Test
    void anAgentReadsTheGoalIsToldItsMistakeAndWins(@TempDir Path out) throws Exception {
        String market = Files.writeString(
                        out.resolve("market.yaml"),
                        """
                        schema_version: 3
                        economy:
                          type: nodes
                          days: 40
                          groups:
                            - {name: members, count: 10, buys: {}, sells: {}, decides: {type: node, risk_budget: false, complaints: false}}
                            - {name: insiders, count: 20, sells: {}, decides: {type: schedule, attacker: true}}
                        """)
                .toString();
        try (WarmProgram worker = new WarmProgram(new Confinement(List.of(), out))) {
            ChallengeTools tools = new ChallengeTools(worker, out);

            String briefing = call(tools, "challenge_describe", Map.of("challenge", market));
            String illegal =
                    call(tools, "challenge_attempt", Map.of("challenge", market, "plan", "[{\"price_percent\": 0}]"));
            String win = call(
                    tools,
                    "challenge_attempt",
                    Map.of("challenge", market, "plan", "[{\"price_percent\": 10, \"failing_percent\": 100}]"));

            assertTrue(briefing.contains("You steer the group insiders") && briefing.contains("below 75 %"), briefing);
            assertTrue(illegal.startsWith("Attempt 1: malformed: strategy 1: price_percent must be"), illegal);
            assertTrue(win.startsWith("Attempt 2: win") && win.contains("regression.yaml"), win);
        }
    }
}
