package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.FEE_MICROS;
import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.rent.RentException;
import io.omerta.node.rent.Wish;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The member list and names as operators meet them. */
@Timeout(600)
class MembersIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void create(String node, String name, String... words) throws IOException {
        network.create(node, words);
        Files.writeString(network.folder(node).config(), "name: " + name + "\n", StandardOpenOption.APPEND);
    }

    private void found() throws Exception {
        create("ann", "ann", "create");
        network.start("ann");
    }

    private void join(String node, String name, String inviter) throws Exception {
        create(node, name, "join", network.invite(inviter));
        network.start(node);
    }

    private void awaitName(String name) throws InterruptedException {
        network.await(
                "ann knows " + name,
                () -> network.folder("ann").names().idOf(name).isPresent());
    }

    private void awaitListed(String node, boolean expected) throws InterruptedException {
        network.passUntil(
                node + " is listed: " + expected,
                () -> network.ask(node, "status").path("listed").asBoolean() == expected);
    }

    private void awaitWarning(String node, String text) throws InterruptedException {
        network.passUntil(node + " warns: " + text, () -> network.warnings(node).contains(text));
    }

    @Test
    void admittedMembersPayEachOtherWhileTheFounderIsOffline() throws Exception {
        found();
        join("bob", "bob", "ann");
        join("lab", "lab", "ann");
        awaitName("bob");
        awaitName("lab");
        network.run("ann", "pay", "bob", "5").succeeded();
        network.awaitBalance("bob", 5_000_000, "bob");
        network.stop("ann");
        network.run("lab", "pay", network.key("bob"), "1").refused("can spend 0 credits", "omerta node admit");
        network.run("bob", "admit", network.key("lab")).refused("only the steward " + network.shortId("ann"));

        network.start("ann");
        network.run("ann", "admit", "bob", "nobody").refused("no peer \"nobody\"");
        assertTrue(
                network.run("ann", "admit", "bob", "lab").field("member list").startsWith("number 3 with "));
        awaitListed("bob", true);
        awaitListed("lab", true);
        network.awaitBalance("bob", GRANT_MICROS + 5_000_000, "bob", "lab");
        network.awaitBalance("lab", GRANT_MICROS, "bob", "lab");
        network.stop("ann");
        network.stop("bob");
        network.start("bob");

        network.run("bob", "pay", network.key("lab"), "324").succeeded();
        network.awaitBalance("lab", GRANT_MICROS + 324_000_000, "bob", "lab");
        assertEquals("[]", network.warnings("bob"));

        join("guest", "guest", "lab");
        network.passUntil(
                "the list reaches an unlisted newcomer",
                () -> network.ask("guest", "members")
                        .findValuesAsText("listed")
                        .equals(List.of("false", "true", "true", "true", "false")));
    }

    @Test
    void aRestoredSoleWitnessAdmitsButMakesNothingFirmUntilItsMembersHaveAnswered() throws Exception {
        found();
        join("bob", "bob", "ann");
        join("lab", "lab", "ann");
        String backup = temporary.resolve("backup").toString();
        network.run("ann", "backup", backup).succeeded();
        network.admit("ann", "lab");
        network.close();
        network.loseDisk("ann");
        network.run("ann", "restore", backup).succeeded();
        network.start("ann");
        network.run("ann", "expel").refused("was restored", "omerta node status");
        network.awaitWarning("ann", "nothing becomes firm until a member from before the restore has answered");

        network.start("bob");
        network.awaitWarning("ann", "until it has heard from " + network.shortId("lab"));
        network.admit("ann", "bob");
        network.pass(Duration.ofMinutes(11));
        assertEquals("0", network.credits("bob", "firm"));

        network.start("lab");
        network.await("the grant is firm", () -> network.credits("bob", "firm").equals("320"));
        network.awaitNoWarning("ann", "bob", "lab");
        assertTrue(network.run("bob", "status").field("member list").contains(network.shortId("lab")));
        network.awaitBalance("lab", GRANT_MICROS, "ann", "bob", "lab");
        network.awaitBalance("bob", GRANT_MICROS, "ann", "bob", "lab");
    }

    @Test
    void noCommandTakesANameThatTwoIdentitiesClaim() throws Exception {
        found();
        join("stolen", "bob", "ann");
        awaitName("bob");
        network.stop("stolen");
        join("new", "bob", "ann");
        awaitWarning("ann", "several identities");
        network.stop("ann");
        network.start("ann");

        String[] both = {network.shortId("stolen"), network.shortId("new"), "omerta node name ID=bob"};
        for (String line : List.of(
                "pay bob 50",
                "trust bob=9",
                "admit bob",
                "expel bob",
                "handover bob",
                "ping bob",
                "name bob=x",
                "supply --audit bob")) {
            network.run("ann", line.split(" ")).refused(both);
        }
        try (DeskClient desk = DeskClient.open(network.folder("ann").machineSocket())) {
            Rent request = Wish.of("small").request().withFrom(List.of("bob"));
            String why = assertThrows(RentException.class, () -> desk.ask(request, line -> {}))
                    .getMessage();
            assertTrue(why.contains(network.shortId("new")), why);
        }
        assertEquals(GRANT_MICROS, network.balanceMicros("ann", "ann"));

        network.run("ann", "name", network.shortId("new") + "=bob").succeeded();
        network.run("ann", "pay", "bob", "50").succeeded();
        network.passUntil(
                "the new computer is paid",
                () -> network.credits("new", "gifts_received").equals("50"));
    }

    @Test
    void aMemberThatAppointsItselfKeepsAllBalancesAndPaysNoGrantTwice() throws Exception {
        network.foundWith("ann", "bob", "lab");
        network.run("lab", "pay", network.key("bob"), "7").succeeded();
        network.awaitBalance("bob", GRANT_MICROS + 7_000_000, "bob");
        network.stop("ann");

        network.run("bob", "rekey").refused("as the only witness", "omerta node rekey --force");
        assertEquals("this node", network.run("bob", "rekey", "--force").field("steward"));
        network.run("lab", "rekey", network.invite("bob")).succeeded();
        assertTrue(
                network.run("bob", "admit", network.key("lab")).field("grant").startsWith("none"));

        network.awaitSteward("bob", "bob", "lab");
        network.awaitBalance("bob", GRANT_MICROS + 7_000_000, "bob", "lab");
        network.awaitBalance("lab", GRANT_MICROS - 7_000_000 - FEE_MICROS, "bob", "lab");
        network.awaitBalance("ann", GRANT_MICROS, "bob", "lab");
    }

    @Test
    void aStewardThatChangesTheKeyKeepsItsMembersAndCanBeReplaced() throws Exception {
        network.foundWith("ann", "bob");

        network.run("ann", "rekey").refused("the steward already", "omerta node expel");
        String key = network.run("ann", "expel").field("network");

        network.await(
                "bob has the key",
                () -> network.run("bob", "status").field("network").equals(key));
        awaitListed("bob", true);
        network.awaitBalance("bob", GRANT_MICROS, "ann", "bob");
        assertEquals(key, network.run("bob", "rekey", network.invite("ann")).field("network"));
        assertTrue(network.run("bob", "rekey", "done").field("next").startsWith("nothing"));
        network.awaitNoWarning("ann", "bob");

        assertTrue(network.run("bob", "rekey", "--force").field("expelled").contains(network.shortId("ann")));
        WayOut.of(network, "ann", "another term").followWith(network.invite("bob"));
        network.awaitWarning("bob", "back with a new invite");
        network.run("bob", "admit", network.key("ann")).succeeded();
        awaitListed("ann", true);
        network.awaitNoWarning("ann", "bob");
        network.run("bob", "admit", "--undo", network.key("ann")).succeeded();
        awaitListed("ann", false);
        network.awaitBalance("ann", GRANT_MICROS, "ann", "bob");
    }

    @Test
    void theInviteOfAnotherNetworkChangesNothing() throws Exception {
        network.found("far");
        network.launch("far");
        String foreign = network.invite("far");
        network.stop("far");
        network.foundWith("ann", "bob");
        String before = network.ask("bob", "status").path("network").asText();

        network.run("bob", "rekey", foreign).refused("another network", "omerta node join");

        assertEquals(before, network.ask("bob", "status").path("network").asText());
        assertEquals(GRANT_MICROS, network.balanceMicros("bob", "bob"));
    }
}
