package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.config.ConfigFile;
import io.omerta.node.identity.SealedBundle;
import io.omerta.node.page.OwnerPage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The calls of Ann's page on live nodes, without a browser. */
@Timeout(300)
class PageCallsIT {
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    private Path root;

    private LocalNetwork network;
    private OwnerPage page;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(root);
        page = new OwnerPage(network.folder("ann"), new BackupProcess(network.folder("ann"), null));
    }

    @AfterEach
    void stop() {
        page.close();
        network.close();
    }

    private CompletableFuture<String> send(String name, Map<String, ?> body) {
        return send(name, body, HttpResponse.BodyHandlers.ofString());
    }

    private <T> CompletableFuture<T> send(String name, Map<String, ?> body, HttpResponse.BodyHandler<T> reader) {
        String[] address = page.address().split("#secret=", 2);
        HttpRequest request = HttpRequest.newBuilder(URI.create(address[0] + "api/" + name))
                .header("Authorization", "Bearer " + address[1])
                .POST(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString()))
                .build();
        return HttpClient.newHttpClient().sendAsync(request, reader).thenApply(HttpResponse::body);
    }

    @Test
    void aFormPaysOnceHoweverOftenItIsSentAlsoAfterARestart() throws Exception {
        network.found("ann");
        network.start("ann");
        network.join("bob", "ann");
        network.run("ann", "admit", network.key("bob")).succeeded();
        network.run("ann", "pay", network.key("bob"), "1").succeeded();
        Map<String, String> form = Map.of("id", new UUID(0, 1).toString(), "peer", network.key("bob"), "amount", "7");

        for (var click : Stream.generate(() -> send("pay", form)).limit(4).toList()) {
            assertTrue(JSON.readTree(click.get()).path("state").asText().equals("paid"), click.get());
        }
        network.stop("ann");
        network.start("ann");
        String again = send("pay", form).get();

        assertTrue(JSON.readTree(again).path("state").asText().equals("paid"), again);
        JsonNode payments = network.ask("ann", "wallet").path("payments");
        assertEquals(
                1,
                payments.findValuesAsText("credits").stream()
                        .filter("-7"::equals)
                        .count(),
                payments.toString());
    }

    private void rename(String node, String name) {
        ConfigFile.setName(network.folder(node).config(), name);
        network.run(node, "reload").succeeded();
    }

    private void awaitName(String at, String node, String name) throws InterruptedException {
        network.await(at + " calls " + node + " " + name, () -> network.folder(at)
                .names()
                .ofShortId(network.shortId(node))
                .equals(name));
    }

    @Test
    void aNewcomerLearnsOfAnAbsentHolderAndItsExpulsionEndsTheDispute() throws Exception {
        network.foundWith("ann", "bob");
        rename("bob", "lab");
        awaitName("ann", "bob", "lab");
        assertTrue(send("rename", Map.of("name", "Lab")).get().contains("another computer is called"));
        assertTrue(send("rename", Map.of("name", "none")).get().contains("write a name"));
        network.stop("bob");
        network.join("eve", "ann");
        rename("eve", "lab");
        network.await("eve is asked", () -> network.warnings("eve").contains("choose another name"));
        network.await("ann warns", () -> network.warnings("ann").contains("several identities"));

        network.run("ann", "expel", network.key("eve")).succeeded();

        network.await("the warning ends", () -> !network.warnings("ann").contains("several identities"));
        network.await(
                "eve is out", () -> network.ask("eve", "owner").path("out").asBoolean());
        network.machine("eve", "request").refused("this node was expelled");
        network.machine("eve", "offers").refused("this node was expelled");
    }

    @Test
    void aNameInTheConfigurationStaysWithItsHolder() throws Exception {
        network.foundWith("ann", "bob", "eve");
        rename("bob", "bob");
        awaitName("ann", "bob", "bob");
        network.configure("ann", "{kind: process, free_for: [bob]}");
        network.run("ann", "reload").succeeded();
        rename("bob", "rob");
        awaitName("eve", "bob", "rob");
        rename("eve", "bob");
        network.await("ann warns", () -> network.warnings("ann").contains("several identities"));
        assertEquals("bob", network.folder("ann").names().ofShortId(network.shortId("bob")));
    }

    @Test
    void aNodeWithARevokedInviteSaysOnlyThatAndTakesANewOne() throws Exception {
        network.foundWith("bob", "eve");
        network.create("ann", "join", network.invite("bob"));
        network.run("bob", "expel", network.key("eve")).succeeded();
        network.stop("eve");
        network.launch("ann");
        network.await(
                "ann is out", () -> network.ask("ann", "owner").path("out").asBoolean());
        network.pass(Duration.ofMinutes(5));
        assertTrue(network.ask("ann", "status").path("troubles").toString().contains("invite was revoked"));
        assertEquals("[]", network.warnings("ann"));

        for (String noInvite : List.of("", "done")) {
            assertTrue(send("rejoin", Map.of("invite", noInvite)).get().contains("problems"));
        }
        String answer = send("rejoin", Map.of("invite", network.invite("bob"))).get();

        assertTrue(answer.contains(network.shortId("bob")), answer);
        network.await(
                "ann is in",
                () -> network.ask("ann", "status").path("peers_connected").asInt() == 1);
    }

    @Test
    void openWaitsForANodeThatIsStoppingAndStartsItAgain() throws Exception {
        network.found("ann");
        network.start("ann");
        network.running("ann").stop();
        List<String> steps = new ArrayList<>();

        PageStart.Outcome outcome = new PageStart(network.folder("ann")).start(null, step -> {
            steps.add(step);
            if (steps.size() == 1) {
                network.stop("ann");
            }
        });

        assertEquals(PageStart.Stage.RUNNING, outcome.stage(), outcome.text());
        network.run("ann", "stop").succeeded();
        assertEquals(List.of("waiting for the node, which is stopping or starting", "starting the node"), steps);
    }

    @Test
    void aBackupWithoutAPassphraseNeedsThatChoice() throws Exception {
        network.found("ann");
        assertTrue(send("backup", Map.of("passphrase", "")).get().contains("keys in clear"));
        Path file = root.resolve("backup");
        var unused = send(
                        "backup", Map.of("passphrase", "", "unencrypted", true), HttpResponse.BodyHandlers.ofFile(file))
                .get();
        assertTrue(SealedBundle.read(file, null).containsKey("identity.key"));
    }

    @Test
    void anInviteTakesNoAddressThatCannotBeAHost() throws Exception {
        network.found("ann");
        network.start("ann");
        assertTrue(send("invite", Map.of("address", "<b>x")).get().contains("an address is written HOST:PORT"));
        assertTrue(send("invite", Map.of("address", "[::1]:9")).get().contains("omerta://join/"));
    }

    @Test
    void aBackupPutsNothingButAPrivateFolderAmongTheTemporaryFiles() throws Exception {
        network.found("ann");
        Path shared = Files.createDirectory(root.resolve("tmp"));
        try (WatchService watch = shared.getFileSystem().newWatchService()) {
            WatchKey made = shared.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
            Process backup = new ProcessBuilder(LocalNetwork.java(
                            "-Djava.io.tmpdir=" + shared,
                            "-cp",
                            System.getProperty("java.class.path"),
                            BackupProcess.class.getName(),
                            network.folder("ann").root().toString(),
                            root.resolve("backup").toString()))
                    .start();
            backup.getOutputStream().write("[\"\", \"\"]".getBytes(StandardCharsets.UTF_8));
            backup.getOutputStream().close();

            assertEquals(0, backup.waitFor());
            var unused = watch.take();
            List<String> names = made.pollEvents().stream()
                    .map(event -> "" + event.context())
                    .toList();
            assertTrue(names.stream().allMatch(name -> name.matches("omerta-journal-\\d+")), names.toString());
        }
    }

    @Test
    void openRefusesToMakeANodeWithAnEmptyPassphrase() throws IOException {
        Transcript said = Transcript.ofFiles();
        String empty = "--passphrase-file=" + Files.createFile(root.resolve("empty"));
        assertEquals(
                3,
                Omerta.run(said.terminal(), new String[] {"open", "--print", "--data=" + root.resolve("new"), empty}));
        assertTrue(said.err().contains("would encrypt nothing"), said.err());
    }
}
