package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.machine.Guests;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Bob lends one VM to Ann and takes it back, on whole nodes. {@code -Domerta.machines=all} also boots guests. */
@Timeout(1_200)
class TakingBackIT {
    @TempDir
    Path folder;

    private LocalNetwork network;

    @BeforeEach
    void found() throws IOException {
        network = new LocalNetwork(folder);
        network.found("ann");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private LocalNetwork.Result machine(String node, String line) {
        List<String> words = new ArrayList<>(List.of(("machine " + line).split(" ")));
        words.add(2, "--data=" + folder.resolve(node));
        Transcript transcript = Transcript.ofFiles();
        return new LocalNetwork.Result(
                Omerta.run(transcript.terminal(), words.toArray(String[]::new)), transcript.out(), transcript.err());
    }

    private void offer(String keys) throws IOException {
        network.configure("bob", "{kind: qemu, price: 0, own_use: true, " + keys + "}");
        network.run("bob", "reload").succeeded();
    }

    private String rent(String node, String options) {
        return machine(node, "request --allow none --memory 192MiB" + options)
                .succeeded()
                .strip();
    }

    private JsonNode entry(String node, String id) {
        try {
            return DeskClient.rented(network.folder(node).machineSocket())
                    .valueStream()
                    .filter(vm -> vm.path("id").asText().equals(id))
                    .findAny()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitText(String node, String id, String field, String part) throws InterruptedException {
        network.await(part, () -> entry(node, id).at(field).asText().contains(part));
    }

    @Test
    void aNodeThatDoesNotRunIsPausedAndAChoiceOfVmsNeedsNow() {
        network.run("ann", "pause", "--vm", "3f").refused("need --now");
        network.run("ann", "pause", "--now", "--notice", "soon").refused("--notice");
        network.run("ann", "pause", "--now", "--vm", "3f").refused("no node runs");
        assertTrue(network.run("ann", "pause", "--now").succeeded().contains("hosts no VM"));
    }

    @Test
    void aPauseThatCannotBeStoredHoldsUntilTheOwnerResumes() throws Exception {
        network.start("ann");
        Path state = Files.createDirectories(folder.resolve("ann/machines"));
        Files.createSymbolicLink(state.resolve("paused"), state.resolve("no/room"));
        network.await("ann is ready", () -> network.run("ann", "machines").out().contains("no VM"));

        LocalNetwork.Result paused = network.run("ann", "pause", "--now");

        assertTrue(paused.succeeded().contains("paused: no new VMs"));
        assertTrue(paused.err().contains("a restart of the node ends it"), paused.err());
        assertTrue(network.run("ann", "status").succeeded().contains("withdrawn: paused"));
        assertTrue(network.run("ann", "machines").succeeded().contains("paused"));
        network.run("ann", "resume").succeeded();
        assertTrue(network.run("ann", "status").succeeded().contains("offer: open"));
    }

    @Test
    @EnabledIfSystemProperty(named = "omerta.machines", matches = "all")
    void eachReasonReachesTheConsumerAndFreesTheComputer() throws Exception {
        Guests.qemu();
        network.start("ann");
        network.create("bob", "join", network.invite("ann"));
        network.configure("bob", "{kind: qemu, price: 0}");
        Guests.copyImage(network.folder("ann").images());
        Guests.copyImage(network.folder("bob").images());
        network.spawn(
                "bob",
                LocalNetwork.java(
                        "-cp",
                        System.getProperty("java.class.path"),
                        Omerta.class.getName(),
                        "node",
                        "start",
                        "--data=" + folder.resolve("bob")));
        network.admit("ann", "bob");
        network.run("bob", "name", network.key("ann") + "=ann").succeeded();
        network.await("bob offers", () -> machine("ann", "offers --json").out().contains(network.key("bob")));

        network.run("ann", "name", network.key("bob") + "=bob").succeeded();
        LocalNetwork.Result first = machine("ann", "request --allow none --memory 192MiB");
        String paused = first.succeeded().strip();
        assertTrue(first.err().contains(" bob at 0 credits"), first.err());
        Process command = network.exec("ann", paused, "sh", "-c", "echo begun; sleep 900");
        assertEquals("begun", command.inputReader().readLine());
        String said = network.run("bob", "pause", "--now", "--consumer", "ann").succeeded();
        assertTrue(
                said.matches("(?s).* ann has notice, and ends within 25 s.* is gone after .* still in use .*"), said);
        String heard = command.inputReader().lines().collect(Collectors.joining("\n"));
        assertTrue(heard.contains("because the provider's owner takes the computer back"), heard);
        assertEquals(69, command.waitFor(), heard);
        assertFalse(network.run("bob", "machines").succeeded().contains(paused));
        network.run("bob", "resume").succeeded();

        String displaced = rent("ann", "");
        offer("notice: 3 s, owner_first: false");
        machine("bob", "request").refused("all matching VMs are taken");
        offer("notice: 3 s");
        String own = rent("bob", "");
        awaitText("ann", displaced, "/problem", "the provider's owner needs a VM");

        offer("turns: 1 s, turn_notice: 3 s, owner_first: false");
        String last = rent("ann", " --wait 5min");
        awaitText("bob", own, "/problem", "another member waits for its turn");

        LocalTime now = LocalTime.now().truncatedTo(ChronoUnit.MINUTES);
        offer("notice: 1 h, when: {end_vms: true, hours: '" + now.plusHours(2) + "-" + now.plusHours(3) + "'}");
        awaitText("ann", last, "/notice/reason", "rule");

        Thread signal = new Thread(() -> network.stop("bob"));
        signal.start();
        awaitText("ann", last, "/notice/reason", "stop");
        assertEquals("running", entry("ann", last).path("state").asText());
        machine("ann", "release " + last).succeeded();
        signal.join();
    }
}
