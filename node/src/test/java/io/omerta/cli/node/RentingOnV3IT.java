package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Guests;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real guests in a network that {@code create} has founded, by the commands of their owners. */
@Timeout(900)
class RentingOnV3IT {
    private static final long GRANT = 320_000_000;
    private static final long FEE = 1_000;

    @TempDir
    private Path temporary;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        Guests.qemu();
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    /** Ann is the steward, the lab provides, and Bob has joined last. */
    private void found(String settings) throws Exception {
        network.create("ann", "create");
        network.start("ann");
        network.create("lab", "join", network.invite("ann"));
        network.configure(
                "lab", "{kind: qemu, allow_unconfined: true, price: 3.6, names: \"127.0.0.1:9\"" + settings + "}");
        Guests.copyImage(network.folder("lab").images());
        network.start("lab");
        network.run("ann", "admit", network.key("lab")).succeeded();
        network.join("bob", "ann");
        Guests.copyImage(network.folder("bob").images());
    }

    private void admitBob() throws InterruptedException {
        network.admit("ann", "bob");
        network.await("bob has his grant", () -> balance("bob", "bob") == GRANT);
    }

    private LocalNetwork.Result atBob(String group, String command, String... words) {
        List<String> line = new ArrayList<>(
                List.of(group, command, "--data", network.folder("bob").root().toString()));
        line.addAll(List.of(words));
        Transcript transcript = Transcript.ofFiles();
        int status = Omerta.run(transcript.terminal(), line.toArray(String[]::new));
        return new LocalNetwork.Result(status, transcript.out(), transcript.err());
    }

    private long balance(String at, String of) {
        PeerId account = network.id(of);
        return network.running(at)
                .look(peer -> peer.ledger().node().history().ledger().balanceMicros(account));
    }

    private JsonNode vm(String id) {
        try {
            return DeskClient.rented(network.folder("bob").machineSocket())
                    .valueStream()
                    .filter(vm -> vm.path("id").asText().equals(id))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String shortId(String name) {
        return ShortPeerId.of(network.id(name)).hex();
    }

    @Test
    void aNewcomerRentsAtOnceAndCanSpendTheRemainderAtTheClosing() throws Exception {
        found("");
        String from = "--from=" + network.key("lab");
        atBob("machine", "request", from).refused("0 are spendable", "omerta node admit " + shortId("bob"));
        admitBob();

        LocalNetwork.Result request = atBob("machine", "request", from, "--time=10h");
        String id = request.succeeded().strip();
        assertFalse(request.err().contains("trust"), request.err());
        assertEquals("AT_ONCE", beginning());
        assertEquals(GRANT - 36_000_000 - FEE, balance("bob", "bob"));
        // Only whole seconds are billed.
        assertEquals(
                42,
                network.exec("bob", id, "sh", "-c", "sleep 2; exit $((6 * 7))").waitFor());
        atBob("machine", "release", id).succeeded();
        network.await("the lock is closed", () -> vm(id).path("state").asText().equals("over"));

        long rent = Amount.micros(vm(id).path("credits_paid").asText());
        assertTrue(rent > 0 && rent < 1_000_000, "" + rent);
        assertEquals(GRANT - rent - FEE, balance("bob", "bob"));
        network.run("bob", "pay", network.key("ann"), "318").succeeded();
        for (String member : List.of("ann", "lab", "bob")) {
            network.await(
                    member + " counts both",
                    () -> balance(member, "ann") == GRANT + 318_000_000 && balance(member, "lab") == GRANT + rent);
        }
    }

    /** When the provider has offered to begin Bob's last rental. */
    private String beginning() {
        return network.running("bob").peer().book().machines().values().stream()
                .filter(machine -> machine.state().name().equals("METERED"))
                .map(machine -> ((Value.EnumMember) machine.variable("begins")).name())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aJobRunsAndIsPaidWhileTheOnlyWitnessIsOff() throws Exception {
        found("");
        admitBob();
        network.await("the lab knows bob", () -> balance("lab", "bob") == GRANT);
        network.stop("ann");
        Path results = temporary.resolve("results");

        atBob("swarm", "run", "--count=2", "--out=" + results, "--", "sh", "-c", "sleep 1; expr 6 '*' 7")
                .succeeded();

        try (Stream<Path> files = Files.walk(results)) {
            int answers = 0;
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                answers += Files.readString(file).equals("42\n") ? 1 : 0;
            }
            assertEquals(2, answers);
        }
        network.await(
                "the lab is paid",
                () -> balance("lab", "lab") > GRANT
                        && balance("bob", "bob") + balance("bob", "lab") == 2 * GRANT - FEE);
    }

    /** At 3.6 credits an hour, the default --time costs 24 times the limit. */
    @Test
    void aJobFitsItsVmToASmallLimitAndLeavesNoPrivateImageBehind() throws Exception {
        found("");
        admitBob();
        network.await("the lab knows bob", () -> balance("lab", "bob") == GRANT);
        Path disk = Files.writeString(temporary.resolve("disk"), "private".repeat(1_024));
        ClientTools.addImage(network.folder("bob"), "own", "--root", disk);
        atBob("swarm", "run", "--count=1", "--sum=0.05", "--", "true").refused("the least that does is 0.061");

        String out = atBob(
                        "swarm",
                        "run",
                        "--count=3",
                        "--sum=0.15",
                        "--image=own",
                        "--memory=192MiB",
                        "--",
                        "head -c 7 /dev/vda")
                .succeeded();

        assertEquals("private".repeat(3), out);
        network.await("the lab is paid", () -> balance("bob", "lab") > GRANT);
        assertTrue(balance("bob", "lab") <= GRANT + 150_000);
        File parts = network.folder("lab").images().resolve("parts").toFile();
        network.await(
                "the disk is deleted",
                () -> Stream.of(parts.listFiles()).noneMatch(part -> part.length() == 7 * 1_024));
    }

    @Test
    void aVmPausesAtTheTrustLimitNamesTheMissingWitnessAndGoesOnWhenThatReturns() throws Exception {
        found(", count: 2, member_trust: 2 min");
        admitBob();
        network.await("the lab knows bob", () -> balance("lab", "bob") == GRANT);
        network.stop("ann");
        String id = atBob("machine", "request", "--from=" + network.key("lab"), "--time=10h")
                .succeeded()
                .strip();

        network.passUntil("the VM pauses", () -> vm(id).has("paused_because"));

        String said = atBob("machine", "list").succeeded();
        assertTrue(said.contains("trust limit") && said.contains("not connected: " + shortId("ann")), said);
        atBob("machine", "request", "--from=" + network.key("lab"))
                .refused("did not start", "not connected: " + shortId("ann"));
        network.start("ann");
        network.passUntil("the VM goes on", () -> !vm(id).has("paused_because"));
        assertEquals(42, network.exec("bob", id, "sh", "-c", "exit 42").waitFor());
    }
}
