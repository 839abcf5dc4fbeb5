package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.rent.payment.MeteredPayment;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.store.FileJournal;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann is the steward of a network of protocol v2, in which she, Bob and Carol have begun with 100 credits each. */
class MigrationIT {
    private static final long CREDIT = 1_000_000;
    private static final long FEE = 1_000;

    @TempDir
    private Path temporary;

    private MovingNetwork net;

    @BeforeEach
    void found() throws Exception {
        net = new MovingNetwork(temporary, Instant.now().plusSeconds(60));
        net.found("ann", "bob", "carol");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    @Test
    void aCrashAndAFailedWriteAtEachStepLoseNothingAndPayNothingTwice() throws Exception {
        net.stop("carol");
        net.payUnderV2("ann", "bob", "7");
        net.payUnderV2("bob", "ann", "2");
        Map<String, Path> blocked = Map.of("ann", net.block("ann", "terms"), "bob", net.block("bob", "base"));

        Path base = net.block("ann", "base");
        assertTrue(assertThrows(NodeRefusedException.class, () -> net.migrate("ann"))
                .getMessage()
                .contains("base: cannot be written"));
        net.unblock(base);
        // A crash between the base and the list that names it.
        Files.writeString(temporary.resolve("ann/base"), "a base that no list names");
        crash("ann");
        assertTrue(V2BaseWatch.named(net.node("ann")).isEmpty());
        net.migrate("ann");
        crash("ann");
        assertTrue(refusal("ann").contains("has a base already"));

        net.await("Bob cannot keep the base", () -> net.warnings("bob").contains("base: cannot be written"));
        crash("bob");
        Path bobsTerms = net.block("bob", "terms");
        net.unblock(blocked.get("bob"));
        for (String name : List.of("bob", "ann")) {
            net.await(name + " cannot decide", () -> net.warnings(name).contains("terms: cannot be written"));
            crash(name);
        }
        net.payUnderV2("bob", "ann", "1");
        switchThroughEveryFault("bob", bobsTerms);
        switchThroughEveryFault("ann", blocked.get("ann"));

        for (String at : List.of("ann", "bob")) {
            net.await(
                    "the sums at " + at,
                    () -> net.balanceMicros(at, "ann") == 96 * CREDIT - FEE
                            && net.balanceMicros(at, "bob") == 104 * CREDIT - 2 * FEE);
        }
    }

    private void switchThroughEveryFault(String name, Path blockedTerms) throws Exception {
        net.unblock(blockedTerms);
        TestNodes.await(net.node(name)::isToRestart);
        net.halt(name);
        List<String> old = entries(net.folder(name).journal());
        List<String> written = List.of("journal.v2", "journal", "carried");
        for (V2Switch.Step last : V2Switch.Step.values()) {
            Path draft = net.block(name, written.get(last.ordinal()));
            assertTrue(assertThrows(NodeRefusedException.class, () -> net.start(name))
                    .getMessage()
                    .contains(name));
            net.unblock(draft);
            assertThrows(
                    InterruptedByCrash.class,
                    () -> V2Switch.finish(net.setup(name), step -> {
                        if (step == last) {
                            throw new InterruptedByCrash();
                        }
                    }));
        }
        net.start(name);
        crash(name);
        assertTrue(net.hasSwitched(name));
        assertEquals(old, entries(temporary.resolve(name + "/journal.v2")));
    }

    @Test
    void incomeThatTheBaseLacksIsShownAndTheStewardSettlesItOnce() throws Exception {
        // Dave joins after the base was taken, so v3 does not know his chain.
        net.folder("dave").joinNetwork(InviteLink.parse(net.invite("bob"), Instant.now()), null);
        net.stop("bob", "carol");
        net.migrate("ann");
        net.awaitSwitch("ann");
        net.stop("ann");
        net.start("bob", "carol", "dave");
        net.await("they meet", () -> net.node("dave").connected().size() == 2);
        net.payUnderV2("carol", "dave", "10");
        net.await(
                "it counts",
                Duration.ofMinutes(1),
                () -> net.balanceMicros("dave", "dave") == 10 * CREDIT
                        && net.balanceMicros("bob", "dave") == 10 * CREDIT);
        net.payUnderV2("dave", "bob", "3");
        net.start("ann");
        net.awaitSwitch("bob", "carol");

        String order = ShortPeerId.of(net.id("bob")).hex() + "=3";
        assertEquals(
                "-3",
                net.ask("bob", "status").path("old_balance_difference_credits").asText());
        assertTrue(net.warnings("bob").contains("omerta node migrate --settle " + order), () -> net.warnings("bob"));
        assertTrue(assertThrows(NodeRefusedException.class, () -> net.ask("bob", "migrate", "settle", order))
                .getMessage()
                .contains("only the steward"));
        assertEquals(
                "3",
                net.ask("ann", "migrate", "settle", order)
                        .path("created_credits")
                        .asText());
        assertEquals(
                "0",
                net.ask("ann", "migrate", "settle", order)
                        .path("created_credits")
                        .asText());

        net.await("Bob has it", () -> net.balanceMicros("bob", "bob") == 103 * CREDIT);
        assertTrue(net.ask("bob", "status").path("old_balance").asText().endsWith("in full"));
        net.await("Carol sees it", () -> net.ask("carol", "status")
                .path("added_by_steward")
                .asText()
                .startsWith("3 credits for"));
    }

    @ParameterizedTest(name = "from its keys: {0}")
    @ValueSource(booleans = {false, true})
    void aRestoredStewardSwitchesWithTheOthersInsteadOfTakingASecondBase(boolean fromKeys) throws Exception {
        NodeBackup.write(net.folder("ann"), temporary.resolve("backup"), null, null);
        net.payUnderV2("ann", "bob", "7");
        net.migrate("ann");
        net.awaitSwitch("ann", "bob", "carol");
        net.ask("ann", "pay", "peer", net.id("carol").toHex(), "amount", "5");
        net.await("Carol is paid", () -> net.balanceMicros("carol", "carol") == 105 * CREDIT);
        restoreAnn(fromKeys);

        assertThrows(NodeRefusedException.class, () -> net.migrate("ann"));
        net.awaitSwitch("ann");
        net.await("her payments are back", () -> net.balanceMicros("ann", "ann") == 88 * CREDIT - 2 * FEE);
        assertEquals(107 * CREDIT, net.balanceMicros("ann", "bob"));
        assertEquals(
                net.ask("bob", "status").path("base"), net.ask("ann", "status").path("base"));
    }

    @Test
    void twoBasesAreReportedAndNoMoneyMovesBetweenThem() throws Exception {
        net.stop("carol");
        net.stop("ann");
        copy(temporary.resolve("ann"), temporary.resolve("snapshot"));
        net.start("ann");
        net.migrate("ann");
        net.awaitSwitch("ann", "bob");
        net.stop("ann", "bob");
        Files.move(temporary.resolve("ann"), temporary.resolve("lost"));
        Files.move(temporary.resolve("snapshot"), temporary.resolve("ann"));
        net.skip(Duration.ofMinutes(5));
        net.start("ann", "carol");
        net.migrate("ann");
        net.awaitSwitch("ann", "carol");
        net.ask("carol", "pay", "peer", net.id("ann").toHex(), "amount", "5");
        net.start("bob");

        for (String name : List.of("bob", "carol")) {
            net.await(name + " is told", () -> net.warnings(name).contains("moved to protocol v3 twice"));
        }
        assertTrue(assertThrows(
                        NodeRefusedException.class,
                        () -> net.ask("bob", "pay", "peer", net.id("carol").toHex(), "amount", "1"))
                .getMessage()
                .contains("twice"));
        assertEquals(100 * CREDIT, net.balanceMicros("bob", "ann"));
        assertEquals(100 * CREDIT, net.balanceMicros("bob", "bob"));

        Invite chosen = InviteLink.parse(net.invite("bob"), Instant.now());
        net.stop("ann", "carol");
        NodeBackup.write(net.folder("carol"), temporary.resolve("backup"), null, null);
        Path former = Files.move(temporary.resolve("carol"), temporary.resolve("former"));
        assertTrue(assertThrows(
                        NodeRefusedException.class,
                        () -> NodeBackup.restore(
                                temporary.resolve("backup"), net.folder("carol"), List.of(), chosen, null, null))
                .getMessage()
                .contains("another base"));
        NodeBackup.restore(former, net.folder("carol"), List.of(), chosen, null, null);
        net.start("carol");
        net.awaitSwitch("carol");
        assertEquals(
                net.ask("bob", "status").path("base"),
                net.ask("carol", "status").path("base"));
        assertEquals(100 * CREDIT, net.balanceMicros("carol", "carol"));
    }

    @Test
    void theBaseCompletesGrantsAndAnAdmissionCreatesOnlyTheExcess() throws Exception {
        net.ask("ann", "supply", "reserve", "50", "grant", "130");
        net.await(
                "Bob and Carol have a portion",
                Duration.ofSeconds(20),
                () -> net.ask("ann", "migrate")
                                .path("reserves_left_out_credits")
                                .asInt()
                        == 10);
        JsonNode shown = net.migrate("ann");
        assertEquals(300 - 10 + 2 * 10, shown.path("total_credits").asInt());
        net.awaitSwitch("ann", "bob", "carol");
        net.await(
                "the grants are whole",
                () -> net.balanceMicros("bob", "bob") == 130 * CREDIT
                        && net.balanceMicros("bob", "carol") == 130 * CREDIT);
        assertEquals(50 * CREDIT - 2 * FEE, net.balanceMicros("bob", "ann"));

        net.ask("ann", "admit", "peer", net.id("bob").toHex());
        assertEquals(130 * CREDIT, net.balanceMicros("ann", "bob"));
        net.ask("ann", "supply", "grant", "150");
        net.await("the rise arrives", () -> net.balanceMicros("carol", "bob") == 150 * CREDIT);
    }

    @Test
    void aRunningRentalFinishesUnderV2AndIsPaidUnderV3() throws Exception {
        Payment payment = new MeteredPayment(net.node("bob").peer(), peer -> true);
        ByteString salt = ByteString.of(new byte[Hash.BYTES]);
        Hash session = SessionId.of(net.id("bob"), salt, new Sha256Hasher());
        payment.begin(new Payment.Purchase(session, salt, net.id("carol"), 2 * CREDIT, 10 * CREDIT, false));
        net.await("the VM runs", () -> payment.standing(session).stage() == Payment.Stage.RUNNING);

        net.migrate("ann");
        net.awaitSwitch("ann");
        for (String name : List.of("bob", "carol")) {
            net.await(name + " waits", () -> net.warnings(name).contains("when its running rentals have ended"));
        }
        assertEquals(Payment.Stage.RUNNING, payment.standing(session).stage());
        payment.end(session);
        TestNodes.await(() -> payment.standing(session).stage() == Payment.Stage.OVER);
        long paid = payment.standing(session).paidMicros();
        net.awaitSwitch("bob", "carol");

        assertTrue(paid > 0);
        net.await("the rent is paid", () -> net.balanceMicros("ann", "carol") == 100 * CREDIT + paid);
        assertEquals(100 * CREDIT - paid - FEE, net.balanceMicros("ann", "bob"));
    }

    @Test
    void aNewStewardTakesNoSecondBaseBesideAMemberThatHasSwitched() throws Exception {
        net.stop("carol");
        net.migrate("ann");
        net.awaitSwitch("ann", "bob");
        net.stop("ann", "bob");
        net.start("carol");
        net.ask("carol", "rekey");
        net.start("bob");
        net.await("they meet", () -> net.node("carol").isConnected(net.id("bob")));

        assertTrue(refusal("carol").contains("a second base would split the network"));

        String invite = net.invite("bob");
        net.ask("carol", "rekey", "key", "done");
        net.ask("carol", "rekey", "key", invite);
        net.awaitSwitch("carol");
        assertEquals(
                net.ask("bob", "status").path("base"),
                net.ask("carol", "status").path("base"));
    }

    private static final class InterruptedByCrash extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private void restoreAnn(boolean fromKeys) throws Exception {
        net.stop("ann");
        Files.move(temporary.resolve("ann"), temporary.resolve("lost"));
        for (String key : List.of("identity.key", "network.key")) {
            Files.copy(
                    temporary.resolve("lost/" + key),
                    Files.createDirectories(temporary.resolve("keys")).resolve(key),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Invite invite = fromKeys ? InviteLink.parse(net.invite("bob"), Instant.now()) : null;
        NodeBackup.restore(
                temporary.resolve(fromKeys ? "keys" : "backup"), net.folder("ann"), List.of(), invite, null, null);
        net.start("ann");
    }

    /** As a snapshot of the whole disk, which a node cannot tell from its original. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (var files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.delete(to.resolve(FolderOrigin.FILE));
    }

    private void crash(String name) throws Exception {
        net.halt(name);
        net.start(name);
        net.await(name + " is back", () -> net.node(name).troubles().isEmpty());
    }

    private static List<String> entries(Path journal) {
        return FileJournal.read(journal).stream().map(HexFormat.of()::formatHex).toList();
    }

    private String refusal(String name) {
        return assertThrows(NodeRefusedException.class, () -> net.ask(name, "migrate"))
                .getMessage();
    }
}
