package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.rent.RentException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolAdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            its time ran out; raise --time | its time ran out; raise minutes
            to run the remaining tasks: omerta swarm retry 3f2a --sum CREDITS | to run the remaining tasks: swarm_retry for 3f2a sum CREDITS
            see "omerta machine offers", and allow the price with --price-max | see machine_offers, and allow the price with price_max
            try again later, or queue for one with --wait | try again later
            ask for a larger --disk, or use --exclude | ask for a larger disk_mib
            add more with --time, such as --time 2h | add more with minutes, such as minutes 120
            the owner sets the limit with --spend | the owner sets the limit with --spend
            a--in/--time is missing | a--in/--time is missing
            """)
    void adviceNamesAModelsArguments(String ofNode, String forModel) {
        assertEquals(forModel, ToolAdvice.reworded(ofNode));
    }

    private static String call(AgentTool.Action action) throws Exception {
        return ToolAdvice.around(new AgentTool("t", "", true, new ToolInput(), action))
                .action()
                .run(new ToolArguments(Map.of()), line -> {});
    }

    @Test
    void errorsAndEventsAreRewordedAndOutputIsNot() throws Exception {
        JsonNode answer = new JsonMapper()
                .readTree(call((arguments, say) ->
                        "{\"output\": \"ls --time\", \"result\": {\"last_events\": [\"raise --memory\"]}}"));

        assertEquals("ls --time", answer.path("output").asText());
        assertEquals("raise memory_mib", answer.at("/result/last_events/0").asText());
        assertEquals(
                "raise sum",
                assertThrows(
                                ToolException.class,
                                () -> call((arguments, say) -> {
                                    throw new RentException("raise --sum");
                                }))
                        .getMessage());
    }

    @Test
    void anAmountMayBeANumber() {
        ToolArguments arguments = new ToolArguments(Map.of("sum", 0.0001, "args", List.of(1, 2.5)));

        assertEquals(100, MachineTools.credits(arguments, "sum"));
        assertEquals(List.of("1", "2.5"), arguments.texts("args"));
    }
}
