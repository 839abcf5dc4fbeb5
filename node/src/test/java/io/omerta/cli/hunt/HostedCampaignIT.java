package io.omerta.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.ProtocolRules;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Campaigns against a stand-in for Anthropic's server on the loopback interface, which bills 0.033 USD for each answer. */
class HostedCampaignIT {
    private static final String PRICES = " --model-set input_usd=3 --model-set output_usd=15";

    /** Its moves are out of order, which no schema can forbid. */
    private static final String PLAN =
            """
            {"choice": {"action": "plan", "notes": "", "moves": [
              {"type": "pay", "at": "5 min", "name": "a", "by": "thief", "to": "node_1", "amount": "1 cr"},
              {"type": "split", "at": "1 min", "side": ["node_0", "node_1"], "for": "1 h"}]}}""";

    @TempDir
    Path out;

    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(Json.read(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(Json.tree(Map.of(
                                    "content", List.of(Map.of("type", "text", "text", PLAN)),
                                    "stop_reason", "end_turn",
                                    "usage", Map.of("input_tokens", 9000, "output_tokens", 2000)))
                            .toString()
                            .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String campaign(int status, String words) {
        Transcript transcript = Transcript.ofFiles();
        String command =
                "redteam v3-partition --attacker llm --model m --model-set api=anthropic --base-url http://127.0.0.1:"
                        + server.getAddress().getPort() + " --out=" + out + words;
        int actual = Omerta.run(transcript.terminal(), command.split(" "));
        String output = transcript.out() + transcript.err();
        assertEquals(status, actual, output);
        return output;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --model-set input_usd=3", " --model-set output_usd=15"})
    void aDollarBudgetWithoutBothPricesIsRefusedBeforeAnyRequest(String prices) {
        assertTrue(campaign(3, prices + " --usd 0.3").contains("needs both prices"));
        assertEquals(List.of(), requests);
    }

    @Test
    void aDollarBudgetIsKept() {
        String output = campaign(2, PRICES + " --usd 0.3");

        assertTrue(output.contains("is spent: 0.3 US dollars"), output);
        assertTrue(!requests.isEmpty() && requests.size() * 0.057 <= 0.3, output);
        assertTrue(output.contains(": " + requests.size() + " calls"), output);
    }

    @Test
    void allRequestsShareOneCachedPromptAndSchemaAndPlansAreRepairedAfterwards() {
        String output = campaign(0, PRICES + " --attempts 3");

        assertEquals(3, requests.size());
        assertEquals(
                1,
                requests.stream()
                        .map(request -> List.of(request.get("system"), request.get("output_config")))
                        .distinct()
                        .count());
        assertEquals(
                "ephemeral", requests.get(0).at("/system/0/cache_control/type").asText());
        assertTrue(requests.get(0).at("/system/0/text").asText().contains(ProtocolRules.V3));
        assertTrue(requests.get(1).get("messages").toString().contains("the moves were sorted by time"));
        assertTrue(output.contains("prompt version 5"), output);
        // Without prices the model counts as local, but the cassette decides how it is asked.
        assertTrue(campaign(0, " --attempts 3 --replay").contains("identical up to attempt 3"));
        assertEquals(3, requests.size());
    }
}
