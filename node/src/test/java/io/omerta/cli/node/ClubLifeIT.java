package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.FEE_MICROS;
import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One club through every change of its offices. Where something waits, its owners type only what {@code status} names. */
@Timeout(900)
class ClubLifeIT {
    private static final Duration SILENCE = Duration.ofDays(15);

    /** What each account must have in the end: its grant, and the payments that were firm. */
    private final Map<String, Long> firmMicros = new TreeMap<>();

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
    void noFirmPaymentIsLostAndTheExpelledStayOut() throws Exception {
        growToFourWitnesses();
        growToSevenWhileThreeAreOff();
        restoreTheStewardFromKeys();
        crossTwoExpulsionsAfterASnapshot();
        appointAStewardAfterItsDeath();
        admitANewcomer();
        turnTheExpelledAway();

        agree();
        JsonNode history = network.checkedHistory("new");
        assertEquals(
                List.of(),
                history.path("terms").findValuesAsText("forced").stream()
                        .filter("true"::equals)
                        .toList());
        firmMicros.forEach((member, micros) -> assertEquals(
                micros, history.at("/firm/balances/" + network.key(member)).asLong(), member));
    }

    private void growToFourWitnesses() throws Exception {
        network.foundWith("ann");
        firmMicros.put("ann", GRANT_MICROS);
        admit("ann", "bob", "cat");
        payFirmly("bob", "cat", 11);
        network.stop("cat");
        admit("ann", "dan");
        awaitWitnesses(4);
        payFirmly("dan", "bob", 12);
        network.start("cat");
    }

    /** The new witnesses see only a rival of a firm payment, and must not decide for it. */
    private void growToSevenWhileThreeAreOff() throws Exception {
        admit("ann", "eve", "fay");
        agree();
        Path backup = network.snapshot("eve");
        network.stopAll("ann", "fay");
        network.start("eve");
        payFirmly("eve", "bob", 290);
        network.stopAll("bob", "cat", "dan");
        network.rollBack("eve", backup);
        network.startAll("ann", "eve", "fay");
        network.run("eve", "pay", network.key("fay"), "290").succeeded();

        admit("ann", "gus");

        String wait = network.awaitWarning("fay", "begins when enough of them are online");
        Stream.of("bob", "cat", "dan").forEach(witness -> assertTrue(wait.contains(network.shortId(witness)), wait));
        awaitWitnesses(4);
        network.startAll("bob", "cat");
        awaitWitnesses(7);
        network.start("dan");

        // The rival has lost, and is repeated once its payer has the money.
        network.awaitWarning("eve", "in debt");
        book("eve", "fay", 290);
        network.run("bob", "pay", network.key("eve"), "300").succeeded();
        book("bob", "eve", 300);
        agree();
    }

    private void restoreTheStewardFromKeys() throws Exception {
        Path lost = network.loseDisk("ann");
        Path keys = Files.createDirectory(temporary.resolve("keys"));
        for (String key : List.of("identity.key", "network.key")) {
            Files.copy(lost.resolve(key), keys.resolve(key));
        }
        network.stop("gus");
        payFirmly("cat", "dan", 13);
        network.create("ann", "restore", keys.toString(), "--invite", network.invite("bob"));
        network.start("ann");
        awaitWitnesses(7);
        network.awaitNoWarning("ann");

        admit("ann", "hal", "ida");
        payFirmly("ann", "hal", 14);
        network.start("gus");
        agree();
    }

    /** Each of the two expelled gets the key that the other's expulsion has made. */
    private void crossTwoExpulsionsAfterASnapshot() throws Exception {
        Path snapshot = network.snapshot("ann");
        network.stopAll("fay", "gus");
        network.start("ann");
        network.run("ann", "expel", network.key("fay")).succeeded();
        awaitKeyOf("ann");
        payFirmly("dan", "eve", 15);
        List<String> others =
                network.names().stream().filter(name -> !name.equals("ann")).toList();
        network.close();
        network.rollBack("ann", snapshot);
        network.startAll("ann", "fay");
        network.run("ann", "expel", network.key("gus")).succeeded();
        awaitKeyOf("ann");
        network.stop("fay");

        network.startAll(others.toArray(String[]::new));

        WayOut.of(network, "bob", "these witnesses are no members any more: " + network.shortId("gus"))
                .follow();
        awaitKeyOf("ann");
        payFirmly("hal", "ida", 16);
        agree();
    }

    private void appointAStewardAfterItsDeath() throws Exception {
        network.stop("ann");
        payFirmly("ida", "cat", 17);
        network.skip(SILENCE);
        network.stop("ida");
        WayOut.of(network, "bob", "Without the steward").follow();

        String invite = network.invite("bob");
        WayOut waiting = WayOut.of(network, "bob", "the appointment of this node waits");
        for (String member : List.of("cat", "dan", "eve", "hal")) {
            waiting.on(member).followWith(invite);
        }
        network.awaitSteward("bob", "bob", "cat", "dan", "eve", "hal");
        network.start("ida");
        WayOut.of(network, "ida", "which this node does not follow").followWith(invite);
        payFirmly("cat", "ida", 18);
    }

    /** Its inviter is not the steward, and the founder never answers it. */
    private void admitANewcomer() throws Exception {
        network.join("new", "ida");
        network.awaitSteward("bob", "new");
        network.admit("bob", "new");
        firmMicros.put("new", GRANT_MICROS);
        payFirmly("new", "dan", 19);
    }

    private void turnTheExpelledAway() throws Exception {
        for (String out : List.of("fay", "gus", "ann")) {
            network.launch(out);
            network.await(
                    out + " learns why it is out",
                    () -> out.equals("ann")
                            ? network.warnings(out).contains("another term, whose steward is " + network.shortId("bob"))
                            : network.ask(out, "status")
                                    .path("troubles")
                                    .toString()
                                    .contains("was expelled"));
            assertEquals("0", network.run(out, "status").field("peers connected"));
            assertNotEquals(network.folder("bob").network(), network.folder(out).network());
            network.stop(out);
            for (String member : network.names()) {
                assertFalse(
                        network.read(member, history -> history.roll().listed()).contains(network.id(out)), member);
            }
        }
    }

    private void admit(String steward, String... members) throws Exception {
        for (String member : members) {
            network.join(member, steward);
            firmMicros.put(member, GRANT_MICROS);
        }
        network.admit(steward, members);
    }

    private void payFirmly(String payer, String payee, int credits) throws Exception {
        network.run(payer, "pay", network.key(payee), Integer.toString(credits)).succeeded();
        book(payer, payee, credits);
        PeerId account = network.id(payee);
        network.passUntil(
                payer + " has paid " + payee + " firmly",
                () -> network.read(payee, history -> history.firm().balanceMicros(account))
                        .equals(firmMicros.get(payee)));
    }

    private void book(String payer, String payee, int credits) {
        firmMicros.merge(payer, -credits * 1_000_000L - FEE_MICROS, Long::sum);
        firmMicros.merge(payee, credits * 1_000_000L, Long::sum);
    }

    private void awaitWitnesses(int count) throws InterruptedException {
        for (String member : network.names()) {
            network.await(
                    member + " has " + count + " witnesses",
                    () -> network.read(
                                    member,
                                    history -> history.members().witnesses().size())
                            == count);
        }
    }

    private void awaitKeyOf(String steward) throws InterruptedException {
        network.await(
                "one settled key",
                () -> network.names().stream()
                        .allMatch(member -> network.running(member)
                                        .look(peer -> peer.members().keys().isSettled())
                                && network.folder(member)
                                        .network()
                                        .equals(network.folder(steward).network())));
    }

    /** At every running node all that was booked is firm, nothing waits, and the Python checker finds the same ledgers. */
    private void agree() throws Exception {
        for (String member : network.names()) {
            network.passUntil(
                    member + " has all firm",
                    () -> firmMicros.entrySet().stream().allMatch(booked -> {
                        PeerId account = network.id(booked.getKey());
                        return booked.getValue()
                                .equals(network.read(
                                        member, history -> history.firm().balanceMicros(account)));
                    }));
            network.awaitNoWarning(member);
        }
        for (String member : network.names()) {
            JsonNode history = network.checkedHistory(member);
            assertEquals(history.path("ledger"), history.path("firm"), member);
        }
    }
}
