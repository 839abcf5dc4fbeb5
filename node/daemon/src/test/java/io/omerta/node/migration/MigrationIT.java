package io.omerta.node.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.service.MovingNetwork;
import io.omerta.node.service.StoredFolders;
import io.omerta.node.service.TestNodes;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Moves the stored network of protocol v2 of release 0.5, whose steward is Bob. Its README says what had happened. */
@Timeout(300)
class MigrationIT {
    private static final List<String> ALL = List.of("ann", "bob", "cat");
    private static final long CREDIT = 1_000_000;
    private static final long FEE = 1_000;

    /** Ann has signed for 60 s of her open rental. */
    private static final long RENT = 60_000;

    /** What release 0.5 made of this network, with the rental and Cat's last gift, which follow the cuts. */
    private static final Map<String, Long> BALANCES = Map.of(
            "ann", 96_461_000 - RENT - FEE, "bob", 105_289_000 + 1_125_000 + RENT, "cat", 98_250_000 - 1_125_000 - FEE);

    private Path root;
    private MovingNetwork net;

    @BeforeEach
    void unpack(@TempDir Path temporary) throws IOException {
        StoredFolders.unpack("release-0.5", temporary);
        root = temporary.resolve("v2");
        Files.move(root.resolve("ann/swarms"), root.resolve("jobs that would rent again"));
        net = new MovingNetwork(
                root, Instant.parse(Files.readString(root.resolve("shown/time")).strip()));
    }

    @AfterEach
    void stop() {
        net.close();
    }

    @Test
    void aStewardThatStartsFirstWaitsForAMemberAndTheLastMayComeAfterItHasLeft() throws Exception {
        net.start("bob");
        assertTrue(net.warnings("bob").contains("waits for any member to connect"), net.warnings("bob"));
        net.start("ann");
        net.awaitSwitch("bob", "ann");
        net.await("the rental is closed", () -> net.balanceMicros("ann", "ann") == BALANCES.get("ann"));
        net.stop("bob");
        net.start("cat");
        net.awaitSwitch("cat");
        net.start("bob");

        assertTradeGoesOn(BALANCES);
        for (String name : ALL) {
            JsonNode state = net.ask(name, "migrate");
            assertEquals("moved", state.path("state").asText());
            assertTrue(state.path("old_balance").asText().endsWith("in full"), state::toString);
        }
        JsonNode limit = net.ask("bob", "wallet")
                .path("trust")
                .valueStream()
                .filter(row -> row.path("peer").asText().endsWith("ann"))
                .findAny()
                .orElseThrow();
        assertEquals("set by \"omerta node trust\"", limit.path("why").asText());
        assertEquals(80.539, limit.path("trusted_for_credits").asDouble(), 0.1, "admission adds nothing");
        assertEquals(
                Stream.of("+1", "-1", "-1.125", "+2.25", "-4", "+20", "+20")
                        .sorted()
                        .toList(),
                net.ask("cat", "history").path("payments").findValuesAsText("credits").stream()
                        .sorted()
                        .toList(),
                "each payment once");

        // The base has completed the grants.
        net.ask("bob", "admit", "peer", "cat");
        assertEquals(BALANCES.get("cat") - FEE, net.balanceMicros("bob", "cat"));
        net.join("dan", "cat");
        net.awaitSwitch("dan");
        net.await("the newcomer has the ledger", () -> net.balanceMicros("dan", "cat") == BALANCES.get("cat") - FEE);
    }

    @Test
    void membersWaitForAStewardThatStartsLastAndNameAPeerThatMustUpgrade() throws Exception {
        net.start("ann", "cat");
        // Like a node of protocol v2, it names no base in its terms.
        net.folder("old").make(net.folder("ann").network(), null, List.of(), self -> TestNodes.TERMS);
        net.start("old");
        net.await(
                "Ann names it",
                () -> net.warnings("ann")
                        .contains(ShortPeerId.of(net.id("old")).hex() + " still runs protocol v2 or v1"));
        assertTrue(net.ask("ann", "peers").findValuesAsText("terms").contains("must upgrade"));
        net.stop("old");

        assertTrue(net.ask("ann", "status").path("ready").asBoolean());
        assertTrue(net.ask("ann", "migrate").path("waits_for").asText().startsWith("the steward 187b8ca95b573ce4 bob"));
        assertRefused("waits for the steward", () -> net.ask("ann", "pay", "peer", "cat", "amount", "1"));
        assertRefused("only the steward", () -> net.ask("ann", "migrate", "base", "00"));
        assertTrue(new MeteredPayment(net.node("ann").peer(), peer -> true)
                .obstacle()
                .contains("base"));
        assertEquals("balance: 92.771", net.statement("ann").get(12));

        // The backup of a node that waits has all that the node carries.
        net.stop("cat");
        NodeBackup.write(net.folder("cat"), root.resolve("waiting.backup"), null, null);
        restore("cat", "waiting");
        net.start("cat", "bob");
        net.awaitSwitch("bob", "ann", "cat");

        assertTradeGoesOn(BALANCES);
    }

    @Test
    void aRestoredStewardTakesTheBaseOnlyAtItsOwnersCommand() throws Exception {
        restore("bob", "bob");
        net.start("bob", "ann", "cat");
        net.await(
                "it has heard both",
                () -> net.node("bob").neighbourTerms().withoutBase().size() == 2);
        for (int step = 0; step < 10; step++) {
            net.node("bob").baseWatch().orElseThrow().step();
        }
        assertEquals(Optional.empty(), BaseWatch.named(net.node("bob")));
        assertTrue(net.warnings("bob").contains("this steward was restored"));
        assertRefused("no longer the one that was shown", () -> net.ask("bob", "migrate", "base", "00"));

        // A backup of release 0.5 does not say that Ann holds a reserve.
        assertTrue(net.ask("bob", "migrate").path("warnings").toString().contains("Copy the folder"));
        Files.move(root.resolve("cat/audits"), root.resolve("bob/audits"));

        assertEquals(820, net.migrate("bob").path("reserves_left_out_credits").asInt());
        net.awaitSwitch("bob", "ann", "cat");

        assertEquals(300 * CREDIT, assertTradeGoesOn(Map.of("cat", BALANCES.get("cat"))));
    }

    @Test
    void aStewardThatHasOnlyItsKeysIsWarnedOfItsEmptyLedger() throws Exception {
        net.start("ann");
        Path keys = Files.createDirectory(root.resolve("keys"));
        Files.move(root.resolve("bob/identity.key"), keys.resolve("identity.key"));
        Files.move(root.resolve("bob"), root.resolve("former"));
        NodeBackup.restore(
                keys, net.folder("bob"), List.of(), InviteLink.parse(net.invite("ann"), Instant.now()), null, null);
        net.start("bob");
        net.await("it has its list again", () -> net.ask("bob", "migrate").has("accounts"));

        String warnings = net.ask("bob", "migrate").path("warnings").toString();

        assertTrue(warnings.contains("restored from its keys alone"), warnings);
        assertEquals(Optional.empty(), BaseWatch.named(net.node("bob")));
    }

    /** Ann's first backup lacks the last three gifts, and the handover to Bob, who is gone. */
    @Test
    void aStaleBaseLosesNothingThatItsPayersHold() throws Exception {
        restore("ann", "ann-early");
        net.start("ann", "cat");
        net.appoint("ann", "cat");
        net.migrate("ann");
        net.awaitSwitch("ann", "cat");
        net.start("bob");
        net.ask("bob", "rekey", "key", net.invite("ann"));
        net.awaitSwitch("bob");

        // Two more gifts follow the cuts.
        assertEquals(
                300 * CREDIT,
                assertTradeGoesOn(Map.of(
                        "ann",
                        BALANCES.get("ann"),
                        "bob",
                        BALANCES.get("bob") - FEE,
                        "cat",
                        BALANCES.get("cat") - FEE)));
    }

    @Test
    void withoutTheStewardAMemberAppointsItself() throws Exception {
        net.start("ann", "cat");
        net.appoint("cat", "ann");
        net.awaitSwitch("cat", "ann");

        net.ask("cat", "admit", "peer", "ann");
        net.await("Ann is listed", () -> net.node("ann").look(Peer::members).isListed(net.id("ann")));
        net.ask("ann", "pay", "peer", "cat", "amount", "1");
        net.await("Cat is paid", () -> net.balanceMicros("cat", "cat") == BALANCES.get("cat") + CREDIT);
        assertEquals(300 * CREDIT, net.checked("cat").at("/ledger/grants").asLong());

        // The former steward returns, and takes no second base.
        net.start("bob");
        net.await("Bob is told", () -> net.warnings("bob").contains("who have a base"));
        assertRefused("a second base would split", () -> net.ask("bob", "migrate", "base", "00"));
        net.ask("bob", "rekey", "key", net.invite("cat"));
        net.awaitSwitch("bob");
        assertEquals(300 * CREDIT, assertTradeGoesOn(Map.of()));
    }

    @Test
    void twoBasesAreReportedAndNoMoneyMovesBetweenThem() throws Exception {
        net.start("cat");
        net.appoint("cat");
        net.migrate("cat");
        net.awaitSwitch("cat");
        net.stop("cat");
        net.start("bob");
        net.migrate("bob");
        net.awaitSwitch("bob");
        net.start("cat");

        net.await(
                "both are told",
                () -> Stream.of("bob", "cat")
                        .allMatch(name -> net.warnings(name).contains("moved to protocol v3 twice")));
        assertRefused("twice", () -> net.ask("bob", "pay", "peer", "cat", "amount", "1"));

        Invite chosen = InviteLink.parse(net.invite("bob"), Instant.now());
        net.stop("cat");
        Path keys = Files.createDirectory(root.resolve("keys"));
        Files.move(root.resolve("cat/identity.key"), keys.resolve("identity.key"));
        Files.move(root.resolve("cat"), root.resolve("former"));
        NodeBackup.restore(keys, net.folder("cat"), List.of(), chosen, null, null);
        net.start("cat");
        net.awaitSwitch("cat");
        assertEquals(
                net.ask("bob", "status").path("base"), net.ask("cat", "status").path("base"));
    }

    /**
     * Each pays the next a credit.
     *
     * @return all money that was ever created
     */
    private long assertTradeGoesOn(Map<String, Long> before) throws Exception {
        net.await(
                "all have " + before,
                () -> ALL.stream()
                        .allMatch(at -> before.keySet().stream()
                                .allMatch(name -> net.balanceMicros(at, name) == before.get(name))));
        net.await(
                "all can trade",
                () -> ALL.stream()
                        .allMatch(name -> net.node(name).connected().size() == 2
                                && net.node(name).neighbourTerms().differences().isEmpty()));
        for (int i = 0; i < ALL.size(); i++) {
            String payee = net.id(ALL.get((i + 1) % ALL.size())).toHex();
            assertEquals(
                    "paid",
                    net.ask(ALL.get(i), "pay", "peer", payee, "amount", "1")
                            .path("state")
                            .asText());
        }
        net.await(
                "the ledgers agree",
                () -> ALL.stream()
                                .map(at -> ALL.stream()
                                        .map(name -> net.balanceMicros(at, name))
                                        .toList())
                                .distinct()
                                .count()
                        == 1);
        before.forEach((name, micros) -> assertEquals(micros - FEE, net.balanceMicros("ann", name)));
        Set<Long> created = new TreeSet<>();
        for (String name : ALL) {
            created.add(net.checked(name).at("/ledger/grants").asLong());
        }
        assertEquals(1, created.size());
        return created.iterator().next();
    }

    private void restore(String name, String backup) throws IOException {
        Files.move(root.resolve(name), root.resolve("lost"));
        NodeBackup.restore(root.resolve(backup + ".backup"), net.folder(name), List.of(), null, null, null);
    }

    private static void assertRefused(String why, Executable command) {
        String message = assertThrows(NodeRefusedException.class, command).getMessage();
        assertTrue(message.contains(why), message);
    }
}
