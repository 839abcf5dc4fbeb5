package io.omerta.reports;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A page in headless Chromium, after a reader has done something. The browser runs in real time: its virtual time would run ahead of
 * the frames in which a page learns what can be seen.
 */
public final class Browser {
    /** Runs the actions. The page is not loaded, and so not written out, before the request for {@code hold} has its answer. */
    private static final String READER =
            """
            <pre id="said"></pre><script async src="%1$s/hold"></script><script>
            window.say = (text) => document.getElementById('said').append(text + '\\n');
            window.onerror = (text) => say('ERROR ' + text);
            window.until = async (holds) => {
              for (const end = Date.now() + 60000; !holds(); await new Promise((done) => setTimeout(done, 20))) {
                if (Date.now() > end) throw new Error('not within a minute: ' + holds);
              }
              return holds();
            };
            document.addEventListener('DOMContentLoaded', async () => {
              try { %2$s } catch (e) { say('ERROR ' + e); }
              fetch('%1$s/done', {mode: 'no-cors'});
            });
            </script></body>""";

    private Browser() {}

    /**
     * The document as it is in the end. Skips the test where there is no browser.
     *
     * @param actions a script that runs once the page is read: {@code say(text)} writes into the element {@code #said}, and
     *     {@code await until(() => ...)} waits for what the page does later and gives it
     */
    public static String after(String html, String actions, Path folder) throws IOException, InterruptedException {
        Optional<String> program = program();
        assumeTrue(program.isPresent(), "no browser found; install the package chromium");
        // What the test adds is not of the page, whose policy would forbid it.
        String open = html.replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "");
        assertTrue(open.length() < html.length());
        HttpServer gate = gate();
        try {
            String reader =
                    READER.formatted("http://127.0.0.1:" + gate.getAddress().getPort(), actions);
            Path page = Files.writeString(folder.resolve("page.html"), open.replace("</body>", reader));
            return loaded(program.get(), page, folder);
        } finally {
            gate.stop(0);
        }
    }

    /** Answers {@code /hold} once {@code /done} was asked for. */
    private static HttpServer gate() throws IOException {
        HttpServer gate = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        List<HttpExchange> held = new ArrayList<>();
        gate.createContext("/", exchange -> {
            held.add(exchange);
            if (held.size() == 2) { // in whichever order the two came
                for (HttpExchange each : held) {
                    each.sendResponseHeaders(200, -1);
                    each.close();
                }
            }
        });
        gate.start();
        return gate;
    }

    private static String loaded(String program, Path page, Path folder) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                program,
                "--headless",
                "--disable-gpu",
                "--no-first-run",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1300,900",
                "--user-data-dir=" + folder.resolve("profile"),
                "--dump-dom"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // without it Chromium refuses to run as root
        }
        command.add(page.toUri().toString());
        Path seen = folder.resolve("seen.html");
        Process process = new ProcessBuilder(command)
                .redirectOutput(seen.toFile())
                .redirectError(folder.resolve("browser.log").toFile())
                .start();
        if (!process.waitFor(3, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new AssertionError("the browser did not end");
        }
        return Files.readString(seen, StandardCharsets.UTF_8);
    }

    /** What the actions said, a line each. */
    public static List<String> said(String document) {
        int start = document.indexOf("<pre id=\"said\">") + "<pre id=\"said\">".length();
        return document.substring(start, document.indexOf("</pre>", start))
                .lines()
                .toList();
    }

    private static Optional<String> program() {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> Stream.of(path.split(File.pathSeparator)).map(folder -> new File(folder, name)))
                .filter(File::canExecute)
                .map(File::getPath)
                .findFirst();
    }
}
