package io.omerta.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines of the protocol, as hosts of different versions write them. */
@Timeout(120)
class AgentServerTest {
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore cleanedUp = new Semaphore(0);
    private Writer asking;
    private BufferedReader answers;
    private Thread server;

    @BeforeEach
    void begin() throws IOException {
        Pipe toServer = Pipe.open();
        Pipe toHost = Pipe.open();
        asking = Channels.newWriter(toServer.sink(), StandardCharsets.UTF_8);
        answers = new BufferedReader(Channels.newReader(toHost.source(), StandardCharsets.UTF_8));
        InputStream in = Channels.newInputStream(toServer.source());
        OutputStream out = Channels.newOutputStream(toHost.sink());
        List<AgentTool> tools = List.of(
                new AgentTool("wait", "Waits.", true, new ToolInput(), this::await),
                new AgentTool(
                        "try",
                        "Tries.",
                        true,
                        new ToolInput()
                                .listOrText(
                                        "plan",
                                        new JsonMapper().readTree("{\"type\": \"array\", \"maxItems\": 1}"),
                                        "Moves."),
                        (arguments, say) -> arguments.json("plan")),
                new AgentTool("greet", "Greets.", true, new ToolInput(), (arguments, say) -> {
                    List.of("waiting", "waiting", "boots", "waiting").forEach(say);
                    return "hello";
                }));
        server = new Thread(new AgentServer("1", "Be brief.", tools, in, out)::serve);
        server.start();
    }

    private String await(ToolArguments arguments, Consumer<String> say) throws InterruptedException {
        try {
            begun.release();
            TimeUnit.DAYS.sleep(1);
            return "woken";
        } finally {
            TimeUnit.MILLISECONDS.sleep(100);
            cleanedUp.release();
        }
    }

    @AfterEach
    void end() throws Exception {
        asking.close();
        server.join();
        answers.close();
    }

    private void write(String line) throws IOException {
        asking.append(line).append('\n').flush();
    }

    private void send(int id, String method, String parameters) throws IOException {
        write("{\"jsonrpc\": \"2.0\", \"id\": %d, \"method\": \"%s\", \"params\": {%s}}"
                .formatted(id, method, parameters));
    }

    private JsonNode answer() throws IOException {
        return new JsonMapper().readTree(answers.readLine());
    }

    @ParameterizedTest
    @CsvSource({"2024-11-05, 2024-11-05", "2025-11-25, 2025-11-25", "2031-01-01, 2025-11-25"})
    void aHandshakeEndsWithAVersionThatTheServerSpeaks(String wanted, String agreed) throws IOException {
        send(1, "initialize", "\"protocolVersion\": \"" + wanted + "\"");

        JsonNode greeting = answer().path("result");

        assertEquals(agreed, greeting.path("protocolVersion").asText());
        assertEquals("Be brief.", greeting.path("instructions").asText());
    }

    @Test
    void aHostOfTheCurrentVersionNeedsNoHandshake() throws IOException {
        String meta = "\"_meta\": {\"io.modelcontextprotocol/protocolVersion\": \"%s\","
                + " \"io.modelcontextprotocol/clientCapabilities\": {}}, \"name\": \"greet\"";

        send(1, "tools/call", meta.formatted("2026-07-28"));
        assertEquals("hello", answer().at("/result/content/0/text").asText());
        send(2, "tools/call", meta.formatted("2031-01-01"));
        assertEquals("2026-07-28", answer().at("/error/data/supported/0").asText());
    }

    @Test
    void aListBeyondItsSchemaReachesTheToolThatCanRepairIt() throws IOException {
        String meta = "\"_meta\": {\"io.modelcontextprotocol/protocolVersion\": \"2026-07-28\","
                + " \"io.modelcontextprotocol/clientCapabilities\": {}}";

        send(1, "tools/list", meta);
        assertEquals(1, answer().findPath("maxItems").asInt());
        send(2, "tools/call", meta + ", \"name\": \"try\", \"arguments\": {\"plan\": [1, null]}");
        assertEquals("[1,null]", answer().at("/result/content/0/text").asText());
        send(3, "tools/call", meta + ", \"name\": \"try\", \"arguments\": {\"plan\": 1}");
        assertTrue(answer().at("/result/isError").asBoolean());
    }

    @Test
    void aRepeatedLineOfProgressIsSentOnce() throws IOException {
        send(
                1,
                "tools/call",
                "\"_meta\": {\"io.modelcontextprotocol/protocolVersion\": \"2026-07-28\", \"progressToken\": 7,"
                        + " \"io.modelcontextprotocol/clientCapabilities\": {}}, \"name\": \"greet\"");

        List<String> said = new ArrayList<>();
        for (JsonNode message = answer(); !message.has("id"); message = answer()) {
            said.add(message.at("/params/message").asText());
        }

        said.removeIf(line -> line.startsWith("greet has run for"));
        assertEquals(List.of("waiting", "boots", "waiting"), said);
    }

    @Test
    void aLineThatIsNoMessageDoesNotSilenceTheServer() throws IOException {
        write("");
        write("{\"cut");
        assertEquals(-32_700, answer().at("/error/code").asInt());

        write("{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"ping\"}");
        assertTrue(answer().path("result").isObject());
    }

    @Test
    void aCancelledCallEndsWithoutAnAnswerAndOthersGoOn() throws Exception {
        send(1, "tools/call", "\"name\": \"wait\"");
        send(2, "tools/call", "\"name\": \"wait\"");
        begun.acquire(2);

        write("{\"jsonrpc\": \"2.0\", \"method\": \"notifications/cancelled\", \"params\": {\"requestId\": 1}}");

        cleanedUp.acquire();
        send(3, "tools/call", "\"name\": \"greet\"");
        assertEquals(3, answer().path("id").asInt());
        assertFalse(cleanedUp.tryAcquire());
    }

    @Test
    void callsHaveCleanedUpWhenTheServerEnds() throws Exception {
        send(1, "tools/call", "\"name\": \"wait\"");
        begun.acquire();

        asking.close();
        server.join();

        assertTrue(cleanedUp.tryAcquire());
    }

    @Test
    void oneCallTooManyIsRefusedAtOnce() throws Exception {
        for (int id = 1; id <= ToolCalls.AT_ONCE_MAX; id++) {
            send(id, "tools/call", "\"name\": \"wait\"");
        }
        begun.acquire(ToolCalls.AT_ONCE_MAX);

        send(0, "tools/call", "\"name\": \"greet\"");

        assertTrue(answer().at("/result/content/0/text").asText().startsWith("512 calls are under way"));
    }

    private static String call(int id, String tool) {
        return "{'jsonrpc': '2.0', 'id': %d, 'method': 'tools/call', 'params': {'name': '%s'}}".formatted(id, tool);
    }

    private void writeJson(String singleQuoted) throws IOException {
        write(singleQuoted.replace('\'', '"'));
    }

    private void agreeOn(String version) throws IOException {
        send(0, "initialize", "\"protocolVersion\": \"" + version + "\"");
        assertEquals(version, answer().at("/result/protocolVersion").asText());
    }

    /** Also shows that nothing else was answered before. */
    private void assertTheNextAnswerIsToAPing() throws IOException {
        send(99, "ping", "");
        assertEquals(99, answer().path("id").asInt());
    }

    @Test
    void aBatchGetsOneListWithAResponseForEachRequest() throws IOException {
        agreeOn("2025-03-26");

        writeJson("[" + call(1, "greet") + ", {'jsonrpc': '2.0', 'method': 'notifications/initialized'}, 7, [],"
                + " {'jsonrpc': '2.0', 'id': 'b', 'method': 'no/such'}, {'jsonrpc': '2.0', 'id': 8, 'result': {}},"
                + " {'jsonrpc': '2.0', 'id': 3, 'method': 'initialize', 'params': {'protocolVersion': '2025-06-18'}}]");

        JsonNode list = answer();
        assertEquals("hello", list.at("/0/result/content/0/text").asText());
        assertEquals(List.of("-32600", "-32600", "-32601", "-32600"), list.findValuesAsText("code"));
        assertEquals(List.of("1", "null", "null", "b", "3"), list.findValuesAsText("id"));
        writeJson("[" + call(4, "greet") + "]");
        assertEquals(4, answer().at("/0/id").asInt());
    }

    @Test
    void aBatchOfNotificationsGetsNoAnswer() throws IOException {
        agreeOn("2025-03-26");
        writeJson("[{'jsonrpc': '2.0', 'method': 'notifications/initialized'}]");
        assertTheNextAnswerIsToAPing();
    }

    @Test
    void aBatchThatIsEmptyTooLongOrMalformedGetsOneError() throws IOException {
        agreeOn("2025-03-26");
        for (String batch : List.of("[ ]", "[" + "1,".repeat(1_000) + "1]")) {
            write(batch);
            assertEquals(
                    "a batch must have 1 to 1000 messages",
                    answer().at("/error/message").asText());
        }
        for (String batch : List.of("[" + call(1, "wait") + ",", "[" + call(1, "wait") + "] 1", "[")) {
            writeJson(batch);
            assertEquals(-32_700, answer().at("/error/code").asInt());
        }
        assertEquals(0, begun.availablePermits());
    }

    @Test
    void theCallsOfABatchRunTogetherAndACancelledOneIsLeftOut() throws Exception {
        agreeOn("2025-03-26");
        writeJson("[" + call(1, "wait") + "," + call(2, "wait") + "," + call(3, "greet") + "]");
        begun.acquire(2);

        String cancel = "{'jsonrpc': '2.0', 'method': 'notifications/cancelled', 'params': {'requestId': %d}}";
        writeJson("[" + cancel.formatted(1) + "," + cancel.formatted(2) + "]");

        assertEquals(List.of("3"), answer().findValuesAsText("id"));
        cleanedUp.acquire(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2024-11-05", "2025-06-18", "2025-11-25"})
    void otherVersionsRefuseABatch(String version) throws IOException {
        if (!version.isEmpty()) {
            agreeOn(version);
        }
        writeJson("[" + call(1, "greet") + "]");
        JsonNode error = answer().path("error");
        assertEquals(-32_600, error.path("code").asInt());
        assertTrue(error.path("message").asText().contains("2025-03-26"), error.toString());
        assertTheNextAnswerIsToAPing();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'id': 5, 'params': {'id': 6, 'text': '%s'}} | | 5",
                "{'params': {'id': 6, 'text': '%s'}, 'id': 'last'} | | last",
                "{'id': 5, 'params': '%s | | 5",
                "{'id': '%s'} | | null",
                "[{'id': 4}, 1, {'params': ['%s'], 'id': 5}] | /1 | 5",
                "%s | | null"
            })
    void anOversizedRequestIsRefusedWithTheLimitAndTheServerGoesOn(String form, String place, String id)
            throws IOException {
        agreeOn("2025-03-26");

        write(form.replace('\'', '"').replace("%s", "x".repeat(HostLines.CHARACTERS_MAX + 100_000)));

        JsonNode refusal = answer().at(place == null ? "" : place);
        assertEquals(id, refusal.path("id").asText());
        assertTrue(refusal.at("/error/message").asText().contains("limit of 16 MiB"), refusal.toString());
        assertTheNextAnswerIsToAPing();
    }

    @Test
    void aRequestOfExactlyTheLimitIsServed() throws IOException {
        String ping = "{'jsonrpc': '2.0', 'id': 1, 'method': 'ping'}";
        writeJson(ping + " ".repeat(HostLines.CHARACTERS_MAX - ping.length()));
        assertTrue(answer().path("result").isObject());
    }
}
