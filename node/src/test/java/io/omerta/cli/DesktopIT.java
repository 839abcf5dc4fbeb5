package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.machine.Guests;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The desktop entry in an empty home, installed by the manual's commands, with the real program and a browser that only records. */
@Timeout(180)
class DesktopIT {
    private static final Pattern ADDRESS = Pattern.compile("(http://127\\.0\\.0\\.1:\\d+/)#token=(\\w+)");
    private static final String INVITE = InviteLink.of(Invite.create(
            new NetworkKey(new byte[NetworkKey.BYTES]),
            "a?>~a?>~a?>~",
            List.of(BootstrapPeer.parse("127.0.0.1:9")),
            Instant.now(),
            Instant.now().plusSeconds(3_600),
            new Ed25519Signer(KeyPair.ofPrivateKey(new byte[32]))));

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws Exception {
        for (String program : List.of("desktop-file-validate", "xdg-open", "xvfb-run", "xauth")) {
            Guests.require(Files.isExecutable(Path.of("/usr/bin", program)), "this needs " + program);
        }
        Matcher commands = Pattern.compile("(?s)## On a desktop.*?```sh\n(.*?)```")
                .matcher(Files.readString(Project.ROOT.resolve("docs/providing.md")));
        assertTrue(commands.find());
        assertEquals(0, run("sh", "-ec", commands.group(1)), log());
    }

    /** The setup page outlives the command that has started it. */
    @AfterEach
    void endWhatRunsInThisHome() throws IOException {
        ProcessHandle.allProcesses().filter(this::runsInHome).forEach(ProcessHandle::destroyForcibly);
        Files.deleteIfExists(home.resolve(".local/bin/omerta"));
    }

    private boolean runsInHome(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), StandardCharsets.ISO_8859_1)
                    .contains("HOME=" + home + "\0");
        } catch (IOException goneOrForeign) {
            return false;
        }
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(home.resolve(".local/bin").resolve(name), "#!/bin/sh\n" + script + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    private int run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Project.ROOT.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "PATH",
                        home.resolve(".local/bin") + ":/usr/bin:/bin",
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "OMERTA_JAVA_OPTS",
                        "-Duser.home=" + home,
                        "BROWSER",
                        "browser",
                        "OMERTA_NO_BUILD",
                        "1"));
        return builder.start().waitFor();
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }

    private String awaitContent(String name) throws Exception {
        Path file = home.resolve(name);
        while (!Files.exists(file) || Files.size(file) == 0) {
            Thread.sleep(50);
        }
        return Files.readString(file);
    }

    private static String post(String address, String credential) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .header("Authorization", "Bearer " + credential)
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The opener has the invite among its arguments for as long as it waits. */
    @Test
    void theOpenerOfAnInviteDoesNotWaitForTheOutcome() throws Exception {
        program("browser", "exit 7");
        program("zenity", "echo \"$@\" >\"$HOME/shown\"");

        assertEquals(0, run("xvfb-run", "-a", "omerta", "open", INVITE), log());

        assertTrue(awaitContent("shown").contains("cannot open a browser"));
    }

    @Test
    void theEntryIsValidWithoutAHint() throws Exception {
        assertEquals(0, run("desktop-file-validate", "node/deploy/omerta.desktop"), log());
        assertEquals("", log());
    }

    @Test
    void aClickOnAnInviteBringsItToThePageAndJoinsNothing() throws Exception {
        program(
                "browser",
                "{ echo \"$1\"; cat /proc/$PPID/cmdline; } >\"$HOME/draft\"; mv \"$HOME/draft\" \"$HOME/opened\"");

        assertEquals(0, run("xvfb-run", "-a", "xdg-open", INVITE), log());

        String opened = awaitContent("opened");
        assertTrue(opened.endsWith("\0open\0-\0"), "the handler's arguments lack the invite: " + opened);
        Matcher address = ADDRESS.matcher(opened);
        assertTrue(address.find(), log());
        String secret = post(address.group(1) + "api/secret", address.group(2));
        JsonNode state = new JsonMapper().readTree(post(address.group(1) + "api/state", secret));
        assertEquals(INVITE, state.path("invite").asText(), state.toString());
        assertEquals("new", state.path("stage").asText());
        assertTrue(Path.of(state.path("folder").asText()).startsWith(home), state.toString());
        try (Stream<Path> files = Files.walk(home)) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.toString().endsWith(".key")).toList());
        }
    }

    @Test
    void aFailureAppearsInTheFirstDialogThatWorks() throws Exception {
        program("browser", "exit 7");
        program("zenity", "exit 255");
        program("notify-send", "echo \"$@\" >\"$HOME/shown\"");

        assertEquals(3, run("xvfb-run", "-a", "omerta", "open"), log());

        assertTrue(Files.readString(home.resolve("shown")).contains("cannot open a browser"));
    }
}
