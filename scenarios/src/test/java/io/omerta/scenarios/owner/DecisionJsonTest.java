package io.omerta.scenarios.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Dialogue;
import io.omerta.scenarios.asking.Planner;
import io.omerta.scenarios.asking.ProgramPlanner;
import io.omerta.scenarios.asking.Unusable;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.llm.Json;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionJsonTest {

    private static final String ANSWER =
            "{\"do\": \"admit\", \"with\": {\"member\": \"node_6\", \"with_grant\": false, \"amount\": 2e6}, \"after_seconds\": 1.5, \"notes\": \"n\"}";

    private static Decision read(String line) throws Unusable {
        Planner planner = new Planner() {
            @Override
            public JsonNode answer(ObjectNode situation) throws Unusable {
                return ProgramPlanner.read(line);
            }

            @Override
            public boolean wasLate() {
                return false;
            }

            @Override
            public int notesMax() {
                return 10;
            }
        };
        return new Dialogue(planner, Dialogue.Patience.IN_A_ROW).ask(Json.object(), DecisionJson::decision);
    }

    @Test
    void anAnswerIsADecision() throws Unusable {
        assertEquals(
                new Decision(
                        "admit",
                        Map.of(
                                "member",
                                new Argument.Word("node_6"),
                                "with_grant",
                                new Argument.Truth(false),
                                "amount",
                                new Argument.Whole(2_000_000)),
                        1_500_000_000),
                read(ANSWER));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["wait"]                                 | names no action
            {"do": "wait", "member": "a"}            | has no key "member"
            {"do": "give", "with": [1]}              | must be an object
            {"do": "give", "with": {"amount": 0.5}}  | amounts are micro-credits
            {"do": "give", "with": {"amount": 1e30}} | must be a whole number
            {"do": "wait", "after_seconds": -1}      | from 0 to
            {"do": "wait", "after_seconds": 1e400}   | from 0 to
            {"do": "wait", "notes": 3}               | notes must be a text
            """)
    void anotherFormIsRefusedWithTheReason(String line, String reason) {
        String message =
                String.valueOf(assertThrows(Unusable.class, () -> read(line)).getMessage());

        assertTrue(message.contains(reason), message);
    }

    @Test
    void aDamagedAnswerIsADecisionOrIsRefused() {
        Random random = new Random(120);
        String letters = "{}[]\":,-.e09 nul\\";
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            StringBuilder line = new StringBuilder(ANSWER);
            int at = random.nextInt(line.length());
            line.replace(at, at + random.nextInt(4), String.valueOf(letters.charAt(random.nextInt(letters.length()))));
            try {
                assertTrue(read(line.toString()).delayNanos() >= 0, line::toString);
            } catch (Unusable expected) {
                refused++;
            }
        }
        assertTrue(refused > 0 && refused < 2_000, refused + " refused");
    }
}
