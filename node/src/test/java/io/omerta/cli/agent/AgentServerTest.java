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
                new AgentTool("greet", "Greets.", true, new ToolInput(), (arguments, say) -> "hello"));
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
}
