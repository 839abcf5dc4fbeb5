package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.machine.Guests;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A network that release 0.4 (d89fd0c5a) founds and half of which stays on it, with real VMs. Build that commit elsewhere, and name its folder
 * with {@code -Domerta.last.build=FOLDER}.
 */
@EnabledIfSystemProperty(named = "omerta.last.build", matches = ".+")
@Timeout(1_200)
class LastReleaseIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;
    private TwoReleases releases;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
        releases = new TwoReleases(network, temporary, System.getProperty("omerta.last.build"));
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void bothReleasesRentPayAndRunJobsAtEachOther() throws Exception {
        Guests.qemu();
        releases.found();

        releases.rentAndPay("old1", "new1");
        releases.rentAndPay("new1", "old1");
        runJob("old2", "new2");
        runJob("new2", "old2");
        takeBackFromAConsumerThatKnowsNoNotice();
        waitAtAProviderThatKeepsNoQueue();

        for (String member : TwoReleases.MEMBERS) {
            assertEquals(
                    0, network.ask(member, "status").path("accusations_proved").asInt(-1), member);
        }
    }

    @Test
    void theLastReleaseRefusesAnInviteAndAFolderOfProtocolV3AndSaysToUpgrade() throws Exception {
        network.create("ann", "create");
        network.start("ann");

        releases.older("old1", "node", "join", network.invite("ann")).refused("upgrade omerta");
        assertFalse(Files.exists(network.folder("old1").root()));

        network.stop("ann");
        releases.older("ann", "node", "start").refused("upgrade omerta");
        network.start("ann");
        assertEquals("320", network.credits("ann", "free"));
    }

    private void takeBackFromAConsumerThatKnowsNoNotice() throws Exception {
        String id = releases.run("old1", "machine", "request", "--from=" + network.key("new1"))
                .succeeded()
                .strip();

        String said = network.run("new1", "pause", "--now", "--notice=1h").succeeded();

        assertTrue(said.contains(id) && said.contains("knows no notice"), said);
        network.await("the consumer has settled", () -> isOver("old1", id));
        assertTrue(releases.run("old1", "machine", "list").succeeded().contains("the provider has ended the session"));
    }

    private boolean isOver(String consumer, String id) {
        try {
            return DeskClient.rented(network.folder(consumer).machineSocket())
                    .valueStream()
                    .anyMatch(vm -> vm.path("id").asText().equals(id)
                            && vm.path("state").asText().equals("over"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void waitAtAProviderThatKeepsNoQueue() throws Exception {
        String from = "--from=" + network.key("old1");
        releases.run("new1", "machine", "request", from, "--wait=5min").succeeded();

        releases.run("new1", "machine", "request", from, "--wait=3s")
                .refused("until a consumer releases one", "all matching VMs are taken; try again later");
    }

    private void runJob(String consumer, String provider) throws Exception {
        Path results = temporary.resolve("results of " + consumer);
        releases.run(
                        consumer,
                        "swarm",
                        "run",
                        "--from=" + network.key(provider),
                        "--count=2",
                        "--out=" + results,
                        "--",
                        "expr",
                        "6",
                        "*",
                        "7")
                .succeeded();

        try (Stream<Path> files = Files.list(results)) {
            List<Path> outputs =
                    files.filter(file -> file.toString().endsWith(".out")).toList();
            assertEquals(2, outputs.size(), outputs::toString);
            for (Path output : outputs) {
                assertEquals("42\n", Files.readString(output));
            }
        }
    }
}
