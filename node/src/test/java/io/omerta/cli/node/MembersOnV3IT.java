package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.peer.LinkTraffic;
import io.omerta.protocol.peer.ProtocolV3;
import io.omerta.protocol.peer.Traffic;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Founding, admission, expulsion, handover and a new key under protocol v3, by the commands of the owners. */
@Timeout(600)
class MembersOnV3IT {
    private static final long GRANT = 320_000_000;
    private static final long FEE = 1_000;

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

    private void found(String... members) throws Exception {
        network.create("ann", "create");
        network.start("ann");
        for (String member : members) {
            network.join(member, "ann");
            network.run("ann", "admit", network.key(member)).succeeded();
        }
        for (String member : members) {
            awaitBalance(members[members.length - 1], GRANT, member);
        }
    }

    private <T> T read(String at, Function<History, T> question) {
        return network.running(at)
                .look(peer -> question.apply(
                        ProtocolV3.ledger(peer).orElseThrow().node().history()));
    }

    private long balance(String of, String at) {
        PeerId account = network.id(of);
        return read(at, history -> history.ledger().balanceMicros(account));
    }

    private void awaitBalance(String of, long micros, String... at) throws InterruptedException {
        for (String node : at) {
            network.await(node + " counts " + micros + " for " + of, () -> balance(of, node) == micros);
        }
    }

    private void awaitSteward(String steward, String... at) throws InterruptedException {
        PeerId id = network.id(steward);
        for (String node : at) {
            network.await(
                    node + " follows " + steward,
                    () -> read(node, history -> history.members().steward()).equals(id));
        }
    }

    private String shortId(String name) {
        return ShortPeerId.of(network.id(name)).hex();
    }

    @Test
    void theFounderHasOneGrantAndEachAdmissionCreatesAnotherThatAllSee() throws Exception {
        found("bob", "lab");
        network.join("eve", "bob");
        network.join("nas", "ann");
        assertEquals(0, balance("eve", "eve"));

        LocalNetwork.Result fourth = network.run("ann", "admit", network.key("eve"));

        assertEquals("320 credits created for " + shortId("eve"), fourth.field("grant"));
        assertTrue(fourth.field("new witnesses").contains("while 3 of 4 are online"), fourth.out());
        awaitBalance("eve", GRANT, "ann", "bob", "lab", "eve", "nas");
        assertEquals(GRANT, balance("ann", "eve"));
        assertTrue(
                network.run("ann", "admit", network.key("eve")).field("grant").startsWith("none"));
        assertTrue(network.run("ann", "admit", "--no-grant", network.key("nas"))
                .field("no grant")
                .startsWith(shortId("nas")));
        network.run("bob", "admit", network.key("nas"))
                .refused("nobody was admitted", "only the steward " + shortId("ann"));
        assertEquals(GRANT, balance("eve", "ann"));
        assertEquals(0, balance("nas", "ann"));
    }

    @Test
    void anExpelledWitnessIsReplacedAndASuccessorCreatesGrants() throws Exception {
        found("bob", "lab", "eve", "kim");
        network.run("eve", "pay", network.key("bob"), "20").succeeded();
        awaitBalance("bob", GRANT + 20_000_000, "ann");

        LocalNetwork.Result expulsion = network.run("ann", "expel", network.key("eve"));

        assertTrue(expulsion.field("new witnesses").startsWith(shortId("kim")), expulsion.out());
        assertFalse(expulsion.field("witnesses").contains(shortId("eve")), expulsion.out());
        network.await(
                "eve is out",
                () -> network.ask("eve", "status").path("troubles").toString().contains("was expelled"));
        network.run("eve", "pay", network.key("bob"), "1").refused("expelled");
        network.stop("eve");

        network.await(
                "the handover is accepted",
                () -> network.run("ann", "handover", network.key("bob")).status() == 0);
        awaitSteward("bob", "ann", "bob", "lab", "kim");
        String key = network.ask("ann", "status").path("network").asText();
        network.await(
                "bob has the new key",
                () -> network.ask("bob", "status").path("network").asText().equals(key));
        network.join("new", "bob");
        network.run("bob", "admit", network.key("new")).succeeded();

        awaitBalance("new", GRANT, "ann", "lab", "new");
        awaitBalance("bob", GRANT + 20_000_000, "ann", "lab", "new");
        assertEquals(GRANT - 20_000_000 - FEE, balance("eve", "new"));
    }

    @Test
    void aMemberThatAppointsItselfKeepsAllBalancesAndPaysNoGrantTwice() throws Exception {
        found("bob", "lab");
        network.run("lab", "pay", network.key("bob"), "7").succeeded();
        awaitBalance("bob", GRANT + 7_000_000, "bob");
        network.stop("ann");

        assertEquals("this node", network.run("bob", "rekey").field("steward"));
        network.run("lab", "rekey", network.invite("bob")).succeeded();
        assertTrue(
                network.run("bob", "admit", network.key("lab")).field("grant").startsWith("none"));

        awaitSteward("bob", "bob", "lab");
        awaitBalance("bob", GRANT + 7_000_000, "bob", "lab");
        awaitBalance("lab", GRANT - 7_000_000 - FEE, "bob", "lab");
        awaitBalance("ann", GRANT, "bob", "lab");
    }

    @Test
    void aStewardThatChangesTheKeyKeepsItsMembers() throws Exception {
        found("bob");

        assertTrue(network.run("ann", "rekey").field("admitted").startsWith(shortId("bob")));
        network.run("bob", "rekey", network.invite("ann")).succeeded();

        network.await(
                "bob is listed again",
                () -> network.ask("bob", "status").path("listed").asBoolean());
        awaitBalance("bob", GRANT, "ann", "bob");
    }

    @Test
    void theInviteOfAnotherNetworkChangesNothing() throws Exception {
        network.create("far", "create");
        network.launch("far");
        String foreign = network.invite("far");
        network.stop("far");
        found("bob");
        String before = network.ask("bob", "status").path("network").asText();

        network.run("bob", "rekey", foreign).refused("another network", "omerta node join");

        assertEquals(before, network.ask("bob", "status").path("network").asText());
        assertEquals(GRANT, balance("bob", "bob"));
    }

    /** The seal and the reconciliation that follow a payment take about 2 kB. */
    @Test
    void anIdleLinkCarriesNothingOnceTheLastPaymentIsSealed() throws Exception {
        found("bob");
        network.run("bob", "pay", network.key("ann"), "1").succeeded();
        long before = bytesBetweenAnnAndBob();

        network.skipToNextDay();
        network.skipToNextDay();
        network.pass(Duration.ofHours(1));
        long settled = bytesBetweenAnnAndBob();
        network.pass(Duration.ofHours(1));

        assertTrue(settled > before && settled - before < 16_000, "" + (settled - before));
        assertEquals(settled, bytesBetweenAnnAndBob());
    }

    private long bytesBetweenAnnAndBob() {
        LinkTraffic link = network.running("bob").peer().traffic();
        return Stream.of(Traffic.Kind.values())
                .mapToLong(kind -> link.sent().bytes(kind) + link.received().bytes(kind))
                .sum();
    }

    @Test
    void createRefusesAPremineAndWhatProtocolV3CannotDo() {
        network.run("ann", "create", "--money", "1000").refused("--grant");
        network.run("ann", "create", "--grant", "0").refused("--grant must be above 0");
        network.run("ann", "create", "--grace", "3").refused("7 to 30");
        assertFalse(Files.exists(network.folder("ann").root()));

        LocalNetwork.Result made = network.run("ann", "create", "--grant", "50", "--grace", "7");

        assertTrue(made.field("grant").startsWith("50 credits"), made.out());
        assertEquals("", made.err());
        network.run("ann", "create").refused("there is a node already");
    }

    @Test
    void initSaysInOneLineThatCreateIsTheCurrentWay() {
        LocalNetwork.Result made = network.run("ann", "init");

        assertFalse(made.succeeded().contains("node create"), made.out());
        assertEquals(1, made.err().lines().count(), made.err());
        assertTrue(made.err().contains("omerta node create"), made.err());
    }
}
