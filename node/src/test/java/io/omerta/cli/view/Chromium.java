package io.omerta.cli.view;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One tab of a headless browser, driven through its DevTools protocol. Pages are opened unchanged, at their own addresses. */
final class Chromium {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int PATIENCE_SECONDS = 120;

    private final Process process;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final List<String> errors = new ArrayList<>();
    private WebSocket socket;
    private String session = "";
    private int calls;
    private int loads;

    private Chromium(Process process) {
        this.process = process;
    }

    /** Skips the test where there is no browser. */
    static Chromium start(Path profile) throws Exception {
        Optional<File> program = Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(folder -> new File(folder, name)))
                .filter(File::canExecute)
                .findFirst();
        assumeTrue(program.isPresent(), "no browser found; install the package chromium");
        List<String> command = new ArrayList<>(List.of(
                program.get().getPath(),
                "--headless",
                "--disable-gpu",
                "--no-first-run",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1300,900",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // without it Chromium refuses to run as root
        }
        command.add("about:blank");
        Chromium browser = new Chromium(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
        try {
            browser.connect(profile.resolve("DevToolsActivePort"));
            return browser;
        } catch (Exception | AssertionError failure) {
            browser.stop();
            throw failure;
        }
    }

    private void connect(Path announcement) throws Exception {
        for (int waits = 0;
                !Files.exists(announcement) || Files.readAllLines(announcement).size() < 2;
                waits++) {
            assertTrue(process.isAlive() && waits < 10 * PATIENCE_SECONDS, "the browser did not start");
            Thread.sleep(100);
        }
        URI address = URI.create("ws://127.0.0.1:" + String.join("", Files.readAllLines(announcement)));
        StringBuilder parts = new StringBuilder();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
                parts.append(part);
                if (isLast) {
                    received.add(parts.toString());
                    parts.setLength(0);
                }
                from.request(1);
                return null;
            }
        };
        socket = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()
                .newWebSocketBuilder()
                .buildAsync(address, listener)
                .join();
        String tab = call("Target.createTarget", Map.of("url", "about:blank"))
                .path("targetId")
                .asText();
        session = call("Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
                .path("sessionId")
                .asText();
        call("Page.enable", Map.of());
        call("Runtime.enable", Map.of());
    }

    /** Opens a page, and gives the value of a script in it. Fails if either throws. */
    JsonNode visit(URI page, String script) throws IOException, InterruptedException {
        int before = loads;
        JsonNode opened = call("Page.navigate", Map.of("url", page.toString()));
        assertFalse(opened.has("errorText"), page + ": " + opened);
        if (loads == before) {
            await(message -> loads > before);
        }
        JsonNode answer =
                call("Runtime.evaluate", Map.of("expression", script, "awaitPromise", true, "returnByValue", true));
        assertFalse(answer.has("exceptionDetails"), page + ": " + answer);
        List<String> thrown = List.copyOf(errors);
        errors.clear();
        assertTrue(thrown.isEmpty(), page + ": " + thrown);
        return answer.at("/result/value");
    }

    private JsonNode call(String method, Map<String, Object> parameters) throws IOException, InterruptedException {
        int id = ++calls;
        socket.sendText(
                        JSON.writeValueAsString(
                                session.isEmpty()
                                        ? Map.of("id", id, "method", method, "params", parameters)
                                        : Map.of(
                                                "id",
                                                id,
                                                "method",
                                                method,
                                                "params",
                                                parameters,
                                                "sessionId",
                                                session)),
                        true)
                .join();
        JsonNode answer = await(message -> message.path("id").asInt() == id);
        assertFalse(answer.has("error"), answer.toString());
        return answer.path("result");
    }

    private JsonNode await(Predicate<JsonNode> wanted) throws IOException, InterruptedException {
        while (true) {
            String text = received.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(text != null, "the browser does not answer");
            JsonNode message = JSON.readTree(text);
            switch (message.path("method").asText()) {
                case "Page.loadEventFired" -> loads++;
                case "Runtime.exceptionThrown" -> errors.add(
                        message.at("/params/exceptionDetails/exception/description")
                                .asText());
                default -> {}
            }
            if (wanted.test(message)) {
                return message;
            }
        }
    }

    /** Returns once nothing writes to the profile any more. */
    void stop() throws InterruptedException {
        List<ProcessHandle> children = process.descendants().toList();
        if (socket != null) { // so that it removes its temporary files
            socket.sendText("{\"id\": 0, \"method\": \"Browser.close\"}", true);
        }
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        children.forEach(ProcessHandle::destroyForcibly);
        children.forEach(child ->
                child.onExit().completeOnTimeout(child, 2, TimeUnit.SECONDS).join());
    }
}
