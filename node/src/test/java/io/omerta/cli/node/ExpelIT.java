package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.FEE_MICROS;
import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.service.RunningNode;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Expulsion and handover on live nodes. */
@Timeout(900)
class ExpelIT {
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

    private String status(String node, String field) {
        JsonNode value = network.ask(node, "status").path(field);
        return value.isValueNode() ? value.asText() : value.toString();
    }

    private void await(String node, String field, String text) throws InterruptedException {
        network.await(
                node + " has in " + field + ": " + text,
                () -> status(node, field).contains(text));
    }

    private void awaitKeyOf(String steward, String... nodes) throws InterruptedException {
        for (String node : nodes) {
            await(node, "network", status(steward, "network"));
        }
    }

    /** Ann founds a network and admits the others. */
    private void found(String... members) throws Exception {
        network.found("ann");
        Files.writeString(network.folder("ann").config(), "recording: {enabled: true}\n", StandardOpenOption.APPEND);
        network.start("ann");
        for (String member : members) {
            network.join(member, "ann");
            network.admit("ann", member);
        }
    }

    /** Returns when the VM of a paid rental runs. */
    private void rent(String consumer, String provider) throws InterruptedException {
        LivePeer peer = network.running(consumer).peer();
        Hash session = SessionRental.begin(network.running(consumer), network.id(provider))
                .session();
        SessionKey metering = new SessionKey(ShippedTransactions.METERING.id(), session, "Consumer");
        network.await(
                "the VM runs",
                () -> peer.book()
                        .machine(metering)
                        .filter(machine -> machine.state().name().equals("METERED"))
                        .isPresent());
    }

    /** The names of a node's files that contain a key, in any usual encoding. */
    private List<String> filesWith(String node, NetworkKey key) throws IOException {
        List<String> forms = List.of(
                new String(key.secret(), StandardCharsets.ISO_8859_1),
                HexFormat.of().formatHex(key.secret()),
                Base64.getEncoder().encodeToString(key.secret()));
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(network.folder(node).root())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (forms.stream().anyMatch(Files.readString(file, StandardCharsets.ISO_8859_1)::contains)) {
                    found.add(file.getFileName().toString());
                }
            }
        }
        return found;
    }

    @Test
    void aLaptopAndAnOldBackupFollowTwoKeyChangesAndAHandoverByThemselves() throws Exception {
        found("bob", "lap", "eve");
        // Otherwise the handover would wait for the laptop, unless Eve signs off in the moment before she is cut off.
        network.run("ann", "witnesses", network.key("ann")).succeeded();
        network.await(
                "one witness",
                () -> network.ask("bob", "witnesses").path("witnesses").size() == 1);
        String backup = temporary.resolve("backup").toString();
        network.run("lap", "backup", backup).succeeded();
        network.stop("lap");
        network.run("bob", "expel", network.key("eve")).refused("only the steward " + network.shortId("ann"));
        network.run("ann", "expel", network.key("ann")).refused("omerta node handover");
        network.run("ann", "handover", network.key("lap")).refused("nothing was handed over");

        rent("ann", "eve");
        network.run("ann", "expel", network.key("eve")).succeeded();
        network.await(
                "both sides end the rental",
                () -> network.credits("ann", "locked").equals("0")
                        && network.ask("eve", "drain").path("rentals").asInt(-1) == 0);

        awaitKeyOf("ann", "bob");
        await("eve", "troubles", "was expelled");
        assertEquals("1", status("bob", "peers_connected"));
        assertEquals("[]", network.warnings("eve"));
        network.run("ann", "pay", network.key("eve"), "1").refused("was expelled");
        network.run("eve", "pay", network.key("bob"), "1").refused("was expelled");
        network.run("eve", "invite", "127.0.0.1:9").refused("was expelled");
        network.stop("eve");
        NetworkKey second = network.folder("ann").network();
        assertEquals(List.of(), filesWith("eve", second));

        network.run("ann", "handover", network.key("bob")).succeeded();
        await("bob", "steward", "this node");
        network.run("ann", "expel").refused("only the steward " + network.shortId("bob"));
        network.run("bob", "expel", network.key("ann")).succeeded();
        await("ann", "troubles", "was expelled");
        network.stop("ann");
        assertEquals(List.of("network.key"), filesWith("ann", second));
        assertEquals(List.of(), filesWith("ann", network.folder("bob").network()));

        network.start("lap");
        awaitKeyOf("bob", "lap");
        network.awaitSteward("bob", "lap");
        assertEquals(
                List.of(network.id("bob")),
                network.read("lap", history -> history.members().witnesses()));
        network.stop("lap");
        Files.move(network.folder("lap").root(), temporary.resolve("lost"));
        network.run("lap", "restore", backup).succeeded();
        network.start("lap");
        network.passUntil(
                "the backup has the key", () -> status("lap", "network").equals(status("bob", "network")));
        assertTrue(status("lap", "steward").startsWith(network.shortId("bob")));

        network.join("new", "bob");
        network.passUntil(
                "the newcomer trusts those that stay",
                () -> Set.copyOf(network.ask("new", "wallet").path("trust").findValuesAsText("peer"))
                        .equals(Set.of(network.shortId("bob"), network.shortId("lap"))));
    }

    @Test
    void aLaptopThatAFormerStewardHasMisledLearnsOfTheHandoverFromThoseThatItTurnsAway() throws Exception {
        handOverAndForgetIt();
        network.run("ann", "expel", network.key("bob")).succeeded();
        awaitKeyOf("ann", "lap");
        network.stop("ann");

        network.start("bob");

        network.awaitSteward("bob", "lap");
        awaitKeyOf("bob", "lap");
        network.awaitNoWarning("lap", "bob");
    }

    @Test
    void aLaptopWithAFormerStewardsSecondHandoverWarnsAndReturnsWithAnInvite() throws Exception {
        handOverAndForgetIt();
        network.join("twin", "ann");
        network.run("ann", "admit", "--no-grant", network.key("twin")).succeeded();
        network.run("ann", "handover", network.key("twin")).succeeded();
        network.awaitSteward("twin", "twin", "lap");
        network.run("twin", "expel", network.key("bob")).succeeded();
        awaitKeyOf("twin", "lap");
        network.stopAll("ann", "twin");

        network.launch("bob");
        network.awaitWarning("bob", "another term, whose steward is " + network.shortId("twin"));
        WayOut.of(network, "lap", "another term, whose steward is " + network.shortId("bob"))
                .followWith(network.invite("bob"));

        await("lap", "steward", network.shortId("bob"));
        network.awaitSteward("bob", "lap");
        WayOut.of(network, "lap", "If it was a thief's").follow();
        network.awaitNoWarning("lap", "bob");
    }

    /** Ann hands over to Bob while the laptop is off, and then acts before it as the only witness of an earlier backup. */
    private void handOverAndForgetIt() throws Exception {
        found("bob", "lap");
        network.stopAll("lap", "ann");
        String beforeHandover = temporary.resolve("backup").toString();
        network.run("ann", "backup", beforeHandover).succeeded();
        network.start("ann");
        network.passUntil(
                "the steward hands over",
                () -> network.run("ann", "handover", network.key("bob")).status() == 0);
        network.awaitSteward("bob", "bob");
        network.stop("bob");
        network.loseDisk("ann");
        network.run("ann", "restore", beforeHandover).succeeded();
        network.startAll("lap", "ann");
        WayOut.of(network, "ann", "until it has heard from").follow();
    }

    @Test
    void unlistedIdentitiesAreNamedFirstAndCanReturn() throws Exception {
        found("bob");
        String leaked = network.invite("bob");
        network.join("guest", "bob");
        assertTrue(status("ann", "waiting_for_admission").contains(network.shortId("guest")));
        network.run("bob", "admit", network.key("guest")).refused("nobody was admitted");
        network.run("bob", "admit", "--no-grant", network.key("guest")).refused("nobody was admitted");
        network.run("ann", "handover", network.key("guest")).refused("not on the member list");
        network.run("ann", "expel").refused(network.shortId("guest"), "--drop-unlisted");
        network.run("ann", "pay", network.key("guest"), "5").succeeded();

        assertTrue(
                network.run("ann", "expel", "--drop-unlisted").field("dropped").contains(network.shortId("guest")));
        awaitKeyOf("ann", "bob");
        await("guest", "troubles", "omerta node rekey -");
        network.run("guest", "rekey", leaked).refused("revoked");
        network.create("thief", "join", leaked);
        NodeFolder thief = network.folder("thief");
        EventLog log = new EventLog(System.err, ConfigKey.LogLevel.ERROR, ConfigKey.LogFormat.TEXT);
        try (RunningNode unused = RunningNode.start(
                new RunningNode.Start(thief, NodeConfig.read(thief.config()), null, HostClock.system(), log))) {
            await("thief", "troubles", "invite was revoked");
            assertEquals("1", status("bob", "peers_connected"));
        }

        network.run("guest", "rekey", network.invite("bob")).succeeded();
        await("ann", "warnings", "back with a new invite");
        network.run("ann", "admit", network.key("guest")).succeeded();
        await("guest", "listed", "true");
        network.awaitBalance("guest", GRANT_MICROS + 5_000_000, "guest");

        network.run("ann", "expel", "--drop-unlisted", network.key("bob")).succeeded();
        await("bob", "troubles", "was expelled");
        assertEquals("[]", status("bob", "connection"));
        network.run("ann", "admit", network.key("bob")).succeeded();
        awaitKeyOf("ann", "bob");
    }

    @Test
    void aStewardThatCrashedBetweenListAndKeyFindsTheKeyAgain() throws Exception {
        found("bob");
        network.stop("bob");
        String backup = temporary.resolve("backup").toString();
        network.run("bob", "backup", backup).succeeded();
        Path file = network.folder("ann").root().resolve("network.key");
        byte[] before = Files.readAllBytes(file);
        String next = network.run("ann", "expel").field("network");
        network.running("ann").halt();
        network.stop("ann");
        Files.write(file, before);
        Files.delete(file.resolveSibling("network.key.revoked"));

        network.start("ann");
        assertEquals(next, status("ann", "network"));
        Files.move(network.folder("bob").root(), temporary.resolve("lost"));
        network.run("bob", "restore", backup, "--invite", network.invite("ann")).succeeded();
        network.start("bob");
        assertEquals(next, status("bob", "network"));
    }

    @Test
    void anExpelledWitnessIsReplacedAndASuccessorCreatesGrants() throws Exception {
        found("bob", "lab", "eve", "kim");
        network.run("eve", "pay", network.key("bob"), "20").succeeded();
        network.awaitBalance("bob", GRANT_MICROS + 20_000_000, "ann");

        LocalNetwork.Result expulsion = network.run("ann", "expel", network.key("eve"));

        assertTrue(expulsion.field("new witnesses").startsWith(network.shortId("kim")), expulsion.out());
        assertFalse(expulsion.field("witnesses").contains(network.shortId("eve")), expulsion.out());
        network.await(
                "eve is out",
                () -> network.ask("eve", "status").path("troubles").toString().contains("was expelled"));
        network.run("eve", "pay", network.key("bob"), "1").refused("expelled");
        network.stop("eve");

        network.await(
                "the handover is accepted",
                () -> network.run("ann", "handover", network.key("bob")).status() == 0);
        network.awaitSteward("bob", "ann", "bob", "lab", "kim");
        String key = network.ask("ann", "status").path("network").asText();
        network.await(
                "bob has the new key",
                () -> network.ask("bob", "status").path("network").asText().equals(key));
        network.join("new", "bob");
        network.run("bob", "admit", network.key("new")).succeeded();

        network.awaitBalance("new", GRANT_MICROS, "ann", "lab", "new");
        network.awaitBalance("bob", GRANT_MICROS + 20_000_000, "ann", "lab", "new");
        assertEquals(GRANT_MICROS - 20_000_000 - FEE_MICROS, network.balanceMicros("new", "eve"));
    }
}
