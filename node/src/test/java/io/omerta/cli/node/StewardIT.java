package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.peer.LinkTraffic;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.peer.Traffic;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The grants and seals of a steward, on live nodes. What a member has is read from members too. */
@Timeout(600)
class StewardIT {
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

    @Test
    void theFounderHasOneGrantAndEachAdmissionCreatesAnotherThatAllSee() throws Exception {
        network.foundWith("ann", "bob", "lab");
        network.join("eve", "bob");
        network.join("nas", "ann");
        assertEquals(0, network.balanceMicros("eve", "eve"));

        LocalNetwork.Result fourth = network.run("ann", "admit", network.key("eve"));

        assertEquals("320 credits created for " + network.shortId("eve"), fourth.field("grant"));
        assertTrue(fourth.field("new witnesses").contains("while 3 of 4 are online"), fourth.out());
        network.awaitBalance("eve", GRANT_MICROS, "ann", "bob", "lab", "eve", "nas");
        assertEquals(GRANT_MICROS, network.balanceMicros("eve", "ann"));
        assertTrue(
                network.run("ann", "admit", network.key("eve")).field("grant").startsWith("none"));
        assertTrue(network.run("ann", "admit", "--no-grant", network.key("nas"))
                .field("no grant")
                .startsWith(network.shortId("nas")));
        network.run("bob", "admit", network.key("nas"))
                .refused("nobody was admitted", "only the steward " + network.shortId("ann"));
        assertEquals(GRANT_MICROS, network.balanceMicros("ann", "eve"));
        assertEquals(0, network.balanceMicros("ann", "nas"));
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

    private List<String> granted(String... members) {
        return Stream.of(members)
                .map(member -> network.credits(member, "grant"))
                .toList();
    }

    @Test
    void aKilledStewardCreatesNoGrantTwiceAndNoneForAStrangerOrAFormerMember() throws Exception {
        network.found("ann", "--grant", "20");
        network.spawn("ann");
        for (String member : List.of("first", "second", "stranger")) {
            network.join(member, "ann");
        }
        network.run("ann", "admit", network.key("first"), network.key("second")).succeeded();
        network.kill("ann");
        network.start("ann");
        network.await("both have a grant", () -> !granted("first", "second").contains("0"));

        assertTrue(network.run("ann", "admit", network.key("second"))
                .field("grant")
                .startsWith("none"));
        assertEquals(List.of("20", "20", "0"), granted("first", "second", "stranger"));

        network.run("ann", "admit", "--undo", network.key("first")).succeeded();
        network.run("ann", "supply", "--grant", "45").succeeded();

        network.awaitBalance("second", 45_000_000, "first", "second", "stranger");
        assertEquals(List.of("20", "45", "0"), granted("first", "second", "stranger"));
        assertEquals(
                "held",
                network.run("stranger", "supply", "--audit", network.key("ann")).field("verdict"));
    }

    @Test
    void aSuccessorThatRaisesTheGrantCreatesOnlyTheRest() throws Exception {
        network.foundWith("ann", "bob", "lab");
        network.run("ann", "handover", network.key("bob")).succeeded();
        network.awaitSteward("bob", "ann", "bob", "lab");

        network.run("ann", "supply", "--grant", "900").refused("only the steward");
        network.run("bob", "supply", "--grant", "400").succeeded();

        for (String member : List.of("ann", "bob", "lab")) {
            network.awaitBalance(member, 400_000_000, "ann", "bob", "lab");
        }
    }

    @Test
    void aGrantOrAGiftEarnsNoTrustAndThePriceFollowsTheBalance() throws Exception {
        network.foundWith("ann", "bob");
        String trusted =
                network.ask("ann", "wallet").at("/trust/0/trusted_for_credits").asText();
        assertEquals("72", trusted);
        assertEquals("open, at 1 credits an hour", network.run("bob", "status").field("offer"));

        network.run("bob", "pay", network.key("ann"), "300").succeeded();

        network.await("the gift is firm", () -> network.credits("ann", "firm").equals("620"));
        assertEquals(
                trusted,
                network.ask("ann", "wallet").at("/trust/0/trusted_for_credits").asText());
        network.skipToNextDay();
        network.passUntil(
                "bob is cheaper",
                () -> network.ask("bob", "status").path("offer").asText().equals("open, at 0.97 credits an hour"));
    }

    @Test
    void aMistakeMovesNoMoneyAndNoRentalLocksMoreThanTheBalance() throws Exception {
        network.found("ann", "--grant", "10");
        network.start("ann");
        network.join("bob", "ann");
        String bob = network.key("bob");

        network.run("ann", "supply", "--audit", bob, "--grant", "11").refused("separate command");
        network.run("ann", "admit", "nobody").refused("omerta node peers");
        network.run("ann", "admit", network.key("ann")).refused("this node itself");
        network.run("ann", "admit", "--undo", bob).refused("not admitted: " + network.shortId("bob"));
        network.run("ann", "pay", bob, "11").refused("can spend 9.989");
        Supplier<Optional<Configuration>> refused = rent(11);
        network.await(
                "the refusal",
                () -> refused.get()
                        .map(session -> session.variable("reason"))
                        .equals(Optional.of(new Text("the account cannot spend so much"))));
        assertEquals("10", network.credits("ann", "free"));

        var unused = rent(9);
        network.await("the rental's lock", () -> network.credits("ann", "free").equals("0.999"));
    }

    private Supplier<Optional<Configuration>> rent(long credits) {
        LivePeer peer = network.running("ann").peer();
        ByteString salt = ByteString.of(new byte[] {(byte) credits});
        SessionKey key = new SessionKey(
                ShippedTransactions.MONEY_LOCK.id(),
                SessionId.of(network.id("ann"), salt, new Sha256Hasher()),
                "Consumer");
        peer.command(new SessionCommand.Trigger(
                key,
                "lock",
                List.of(
                        salt,
                        network.id("bob"),
                        new Value.Int(credits * 1_000_000),
                        new Value.Int(1_000_000),
                        new Value.Timestamp(peer.nowMillis() + 3_600_000),
                        ValueList.of())));
        return () -> peer.book().machine(key);
    }

    /** The seal and the reconciliation that follow a payment take about 2 kB. */
    @Test
    void anIdleLinkCarriesNothingOnceTheLastPaymentIsSealed() throws Exception {
        network.foundWith("ann", "bob");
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
}
