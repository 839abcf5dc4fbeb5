package io.omerta.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.omerta.sim.agents.decision.DecisionModel;
import io.omerta.sim.agents.decision.Mind.Evidence;
import io.omerta.sim.agents.decision.UndecidedException;
import io.omerta.sim.agents.llm.Budget;
import io.omerta.sim.agents.llm.Conversations.Mode;
import io.omerta.sim.agents.llm.LlmMind;
import io.omerta.sim.agents.llm.ModelSettings;
import io.omerta.sim.agents.llm.ModelSettings.Api;
import io.omerta.sim.agents.llm.UnusableModelException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A server on loopback that is always busy and repeats the key in its error. */
class WebClientIT {
    private static final String KEY = "sk-0123456789";

    private final AtomicInteger requests = new AtomicInteger();
    private final Map<String, String> environment = new TreeMap<>(Map.of("KEY", KEY));
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String host = "127.0.0.1:" + server.getAddress().getPort();
    private final ServerSocket raw = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    private volatile String retryAfter = "0";

    WebClientIT() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                exchange.getRequestBody().readAllBytes();
                exchange.getResponseHeaders().set("Retry-After", retryAfter);
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody().write(("no room\nfor " + KEY).getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        raw.close();
        server.stop(0);
    }

    private String failure(Class<? extends RuntimeException> type, Api api, String address, int attempts) {
        ModelSettings settings = new ModelSettings(
                api, URI.create(address), "m", "KEY", 100, null, 60_000, attempts, new ModelSettings.Prices(1, 1));
        LlmMind mind = new LlmMind("Wait.", settings, Budget.Limits.NONE, Evidence.LIVE);
        DecisionModel model = ModelAccess.open(Minds.agents(Mode.LIVE, mind, "", List.of()), environment::get)
                .model(mind, "agent", 60);
        return assertThrows(type, () -> model.decide(Minds.REQUEST)).getMessage();
    }

    @Test
    void theAttemptsOfTheScenarioAreAllThatTheServerSees() {
        String message = failure(UndecidedException.class, Api.OPENAI, "http://" + host + "/v1?key=hush", 2);
        assertEquals(2, requests.get());
        assertFalse(message.contains("hush"), message);
    }

    @ParameterizedTest
    @EnumSource
    void everyApiUsesTheProxyForPlainHttpOrFailsAndQuotesTheServerWithoutTheKey(Api api) {
        environment.put("http_proxy", answerOnce("HTTP/1.1 502 Proxied\r\nContent-Length: 0\r\n\r\n"));
        // 127.0.0.1 as one number, which the built-in exceptions do not cover.
        String address = "http://2130706433:" + server.getAddress().getPort();
        String message = failure(UndecidedException.class, api, address, 1);
        assertTrue(message.contains("said 502"), message);

        environment.put("http_proxy", "socks5h://127.0.0.1:1");
        message = failure(UnusableModelException.class, api, address, 5);
        assertTrue(message.contains("the proxy in http_proxy"), message);
        assertEquals(0, requests.get());

        environment.put("no_proxy", "2130706433");
        message = failure(UndecidedException.class, api, address, 1);
        assertTrue(message.endsWith("said 503 (no room for [hidden])"), message);
    }

    @Test
    void aDateBeyondTheBoundEndsTheAttempts() {
        retryAfter = "Fri, 31 Dec 9999 23:59:59 GMT";
        String message = failure(UndecidedException.class, Api.ANTHROPIC, "http://" + host, 5);
        assertTrue(message.contains("wants to be asked again in"), message);
        assertEquals(1, requests.get());
    }

    @ParameterizedTest
    @CsvSource({"403,NO_PROXY,false", "407,USER:PASSWORD,true"})
    void aProxysRefusalIsNotRetriedAndOnlyAWrongLoginIsInvalidInput(int status, String remedy, boolean isInvalid) {
        environment.put("HTTPS_PROXY", answerOnce("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n"));
        String message = failure(
                isInvalid ? UnusableModelException.class : UndecidedException.class,
                Api.OPENAI,
                "https://model.test/v1",
                5);
        assertTrue(message.matches("agent .*: the model's server .*" + remedy + ".*"), message);
    }

    @Test
    void aFailureOfTlsIsNamedAndMakesTheRunInconclusiveAtOnce() {
        String address = "https://" + answerOnce("HTTP/1.1 400 Bad Request\r\n\r\n");
        String message = failure(UndecidedException.class, Api.ANTHROPIC, address, 5);
        assertTrue(message.contains("does not speak TLS") && !message.contains("attempts"), message);
    }

    /** Returns the host and port. */
    private String answerOnce(String response) {
        var unused = CompletableFuture.runAsync(
                () -> {
                    try (Socket client = raw.accept()) {
                        client.getInputStream().read();
                        client.getOutputStream().write(response.getBytes(UTF_8));
                        client.getInputStream().readAllBytes();
                    } catch (IOException closed) {
                        // The client's message is what counts.
                    }
                },
                task -> new Thread(task).start());
        return "127.0.0.1:" + raw.getLocalPort();
    }
}
