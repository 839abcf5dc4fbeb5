package io.omerta.node.service;

import static io.omerta.node.service.V3Network.GRANT_MICROS;
import static io.omerta.node.service.V3Network.isFirm;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.database.DiskStore;
import io.omerta.node.database.StoreDump;
import io.omerta.node.database.StoreFolders;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.ledger.NodeHistory;
import io.omerta.node.ledger.PeerSetup;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.maintenance.NodeExamination;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.GracePeriod;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes of protocol v3 that come back from a backup, from their keys, or on a disk that was put back. */
@Timeout(60)
class RestoreOnV3IT {
    private static final long CREDIT = 1_000_000;

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode bob;
    private PeerId annId;
    private PeerId bobId;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        bob = net.admitted("bob");
        annId = ann.peerId();
        bobId = bob.peerId();
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private Path backUp(String name) {
        Path file = root.resolve(name + ".backup");
        NodeBackup.write(net.folder(name), file, null, null, warning -> {
            throw new AssertionError(warning);
        });
        return file;
    }

    private RunningNode restore(Path from, String name) throws Exception {
        NodeBackup.restore(from, net.folder(name), List.of(), null, null, null);
        return net.start(name);
    }

    private static Hash pay(RunningNode payer, PeerId payee, long credits) {
        return payer.ledger().pay(payee, credits * CREDIT);
    }

    private static void assertRuns(RunningNode node) {
        assertFalse(node.troubles().contains("it is stopping"));
    }

    @Test
    void aMemberPaysAtOnceFromAnOldBackupAndBothPaymentsCount() throws Exception {
        Path backup = backUp("bob");
        pay(bob, annId, 30);
        net.awaitBalance(ann, annId, GRANT_MICROS + 30 * CREDIT);
        net.stop(bob);
        net.stop(ann);

        bob = restore(backup, "bob again");
        assertTrue(bob.look(peer -> peer.chain().firstHeight()) > ChainGap.SKIPPED);
        pay(bob, annId, 20);
        assertEquals(List.of(), net.warnings(bob, "restored"));
        ann = net.start("ann");

        net.awaitBalance(ann, annId, GRANT_MICROS + 50 * CREDIT);
        net.awaitBalance(bob, annId, GRANT_MICROS + 50 * CREDIT);
        assertRuns(bob);
    }

    @Test
    void theKeyAndAnInviteAreEnoughAlsoTwice() throws Exception {
        Path keys = Files.createDirectory(root.resolve("keys"));
        Files.copy(net.folder("bob").root().resolve("identity.key"), keys.resolve("identity.key"));
        pay(bob, annId, 30);
        for (int life = 1; life <= 2; life++) {
            net.awaitBalance(ann, annId, GRANT_MICROS + life * 30L * CREDIT);
            net.stop(bob);
            NodeFolder folder = net.folder("bob " + life);
            NodeBackup.restore(keys, folder, List.of(), InviteLink.parse(net.invite(ann), Instant.now()), null, null);
            TestNodes.configure(folder);

            bob = net.start("bob " + life);
            net.ask(bob, "pay", "peer", annId.toHex(), "amount", "30");
        }

        net.awaitBalance(ann, annId, GRANT_MICROS + 90 * CREDIT);
        assertRuns(bob);
    }

    /** Starts the steward from its key and an invite, while its only member is off. */
    private RunningNode stewardFromItsKey() throws Exception {
        Path keys = Files.createDirectory(root.resolve("keys"));
        Files.copy(net.folder("ann").root().resolve("identity.key"), keys.resolve("identity.key"));
        pay(ann, bobId, 30);
        net.awaitBalance(bob, bobId, GRANT_MICROS + 30 * CREDIT);
        String invite = net.invite(bob);
        net.stop(ann);
        net.stop(bob);
        NodeFolder folder = net.folder("ann again");
        NodeBackup.restore(keys, folder, List.of(), InviteLink.parse(invite, Instant.now()), null, null);
        TestNodes.configure(folder);

        RunningNode alone = net.start("ann again");

        assertEquals(1, net.warnings(alone, "this steward was restored").size());
        assertThrows(
                NodeRefusedException.class, () -> alone.admissions().admit(List.of(CrashScript.PAYEE), false, true));
        return alone;
    }

    @Test
    void aStewardThatKnowsOnlyAnAddressAdmitsNobodyUntilItHasMetAMember() throws Exception {
        Path keys = Files.createDirectory(root.resolve("keys"));
        for (String name : List.of("identity.key", "network.key", "terms")) {
            Files.copy(net.folder("ann").root().resolve(name), keys.resolve(name));
        }
        BootstrapPeer address = new BootstrapPeer("", "127.0.0.1", bob.port());
        net.stop(ann);
        net.stop(bob);
        NodeBackup.restore(keys, net.folder("ann again"), List.of(address), null, null, null);
        TestNodes.configure(net.folder("ann again"));

        RunningNode alone = net.start("ann again");

        assertEquals(1, net.warnings(alone, "this steward was restored").size());
        assertThrows(
                NodeRefusedException.class, () -> alone.admissions().admit(List.of(CrashScript.PAYEE), false, true));
        bob = net.start("bob");
        TestNodes.await(() -> net.warnings(alone, "restored").isEmpty());
        alone.admissions().admit(List.of(CrashScript.PAYEE), false, true);
        net.awaitBalance(bob, CrashScript.PAYEE, GRANT_MICROS);
    }

    @Test
    void keysAndTermsThatDoNotNameTheStewardAreRefused() throws Exception {
        Path keys = Files.createDirectory(root.resolve("keys"));
        Files.copy(net.folder("bob").root().resolve("identity.key"), keys.resolve("identity.key"));
        Files.copy(net.folder("bob").terms(), keys.resolve("terms"));
        net.folder("other").createNetwork(null, GRANT_MICROS, GracePeriod.DEFAULT);
        Files.copy(net.folder("other").networkKey(), keys.resolve("network.key"));

        NodeRefusedException refusal = assertThrows(
                NodeRefusedException.class,
                () -> NodeBackup.restore(keys, net.folder("new"), List.of(TestNodes.address(ann)), null, null, null));

        assertTrue(refusal.getMessage().contains("who the steward is"), refusal::getMessage);
    }

    @Test
    void aFounderThatWasRestoredBeforeItsFirstStartAdmitsItsFirstMember() throws Exception {
        try (V3Network other = new V3Network(Files.createDirectory(root.resolve("other")))) {
            other.folder("first").createNetwork(null, GRANT_MICROS, GracePeriod.DEFAULT);
            TestNodes.configure(other.folder("first"));
            Path backup = root.resolve("first.backup");
            NodeBackup.write(other.folder("first"), backup, null, null, warning -> {});
            NodeBackup.restore(backup, other.folder("founder"), List.of(), null, null, null);
            RunningNode founder = other.start("founder");
            assertEquals(1, net.warnings(founder, "this steward was restored").size());

            RunningNode member = other.join("member");
            TestNodes.await(() -> founder.admissions().obstacle().isEmpty());
            founder.admissions().admit(List.of(member.peerId()), false, true);

            other.awaitBalance(member, member.peerId(), GRANT_MICROS);
            other.awaitBalance(member, founder.peerId(), GRANT_MICROS);
            // It cannot know that it has forgotten nobody.
            assertEquals(1, net.warnings(founder, "witnesses --force").size());
            other.ask(founder, "witnesses", "force", true);
            assertEquals(List.of(), net.warnings(founder, "restored"));
        }
    }

    @Test
    void aStewardThatHasOnlyItsKeyGoesOnAloneOnlyByForce() throws Exception {
        RunningNode alone = stewardFromItsKey();
        Hash payment = pay(alone, CrashScript.PAYEE, 5);
        assertFalse(isFirm(alone, payment));

        net.ask(alone, "witnesses", "force", true);

        assertTrue(isFirm(alone, payment));
        assertEquals(List.of(), net.warnings(alone, "restored"));
        alone.admissions().admit(List.of(CrashScript.PAYEE), false, true);
        bob = net.start("bob");
        for (RunningNode each : List.of(alone, bob)) {
            net.awaitBalance(each, bobId, GRANT_MICROS + 30 * CREDIT);
            net.awaitBalance(each, CrashScript.PAYEE, GRANT_MICROS + 5 * CREDIT);
        }
    }

    @Test
    void aStewardThatHasOnlyItsKeyAdmitsNobodyUntilItsInviterHasAnswered() throws Exception {
        RunningNode alone = stewardFromItsKey();

        bob = net.start("bob");
        net.awaitBalance(alone, bobId, GRANT_MICROS + 30 * CREDIT);
        TestNodes.await(() -> net.warnings(alone, "restored").isEmpty());
        alone.admissions().admit(List.of(CrashScript.PAYEE), false, true);
        net.awaitBalance(bob, CrashScript.PAYEE, GRANT_MICROS);
    }

    @Test
    void aRestoredStewardPaysWhileItsDutiesWaitForMembersOrItsOwner() throws Exception {
        Path backup = backUp("ann");
        net.stop(ann);
        net.stop(bob);
        RunningNode alone = restore(backup, "ann again");

        Hash payment = pay(alone, bobId, 5);

        assertEquals(1, net.warnings(alone, "this steward was restored").size());
        assertFalse(isFirm(alone, payment));
        assertTrue(assertThrows(
                        NodeRefusedException.class,
                        () -> alone.admissions().admit(List.of(CrashScript.PAYEE), false, true))
                .getMessage()
                .contains("was restored"));
        assertTrue(net.warnings(alone, "restored").getFirst().contains("omerta node witnesses --force"));
        net.ask(alone, "witnesses", "force", true);
        assertTrue(isFirm(alone, payment));
        assertEquals(List.of(), net.warnings(alone, "restored"));

        net.stop(alone);
        RunningNode heard = restore(backup, "ann once more");
        net.start("bob");
        TestNodes.await(() -> net.warnings(heard, "restored").isEmpty());
        assertTrue(isFirm(heard, pay(heard, bobId, 5)));
    }

    @Test
    void anOriginalThatReturnsAfterItsCopyGoesOnAndCatchesUp() throws Exception {
        Path backup = backUp("bob");
        net.stop(bob);
        RunningNode copy = restore(backup, "copy");
        pay(copy, annId, 7);
        net.awaitBalance(ann, annId, GRANT_MICROS + 7 * CREDIT);
        net.stop(copy);

        bob = net.start("bob");
        pay(bob, annId, 11);

        net.awaitBalance(ann, annId, GRANT_MICROS + 18 * CREDIT);
        assertRuns(bob);
    }

    @Test
    void backupsOfANodeThatIsPayingAreConsistent() throws Exception {
        AtomicBoolean goesOn = new AtomicBoolean(true);
        CompletableFuture<Void> paying = CompletableFuture.runAsync(() -> {
            while (goesOn.get()) {
                ann.ledger().pay(bobId, 1);
            }
        });
        for (int i = 0; i < 3; i++) {
            long before = net.balanceMicros(ann, bobId);
            TestNodes.await(() -> net.balanceMicros(ann, bobId) > before);
            NodeBackup.write(net.folder("ann"), root.resolve("backup " + i), null, null);
        }
        goesOn.set(false);
        paying.join();

        for (int i = 0; i < 3; i++) {
            NodeFolder folder = net.folder("ann " + i);
            NodeBackup.restore(root.resolve("backup " + i), folder, List.of(), null, null, null);
            assertTrue(NodeExamination.of(folder, null, step -> {})
                    .contains(new NodeExamination.Finding("ledger", NodeExamination.Verdict.USED, "")));
        }
    }

    @Test
    void aBackupThatIsTooLongKeepsTheStatementsOrElseTheOwnersLimits() throws Exception {
        for (int i = 0; i < 10; i++) {
            pay(bob, annId, 1);
        }
        bob.peer().command(new PeerCommand.Trust(annId, 0).toInput());
        pay(bob, annId, 1);
        NodeFolder folder = net.folder("bob");
        NodeHistory history =
                new NodeHistory(folder, PeerSetup.self(folder, bob.identity(), NodeConfig.read(folder.config())));
        net.stop(bob);
        net.stop(ann);
        List<String> warnings = new ArrayList<>();
        byte[] whole = history.dump(Integer.MAX_VALUE, warnings::add).orElseThrow();
        byte[] statements = history.dump(whole.length - 100, warnings::add).orElseThrow();
        assertEquals(List.of(), warnings);
        byte[] notes = history.dump(statements.length - 100, warnings::add).orElseThrow();
        assertEquals(1, warnings.size());

        for (byte[] dump : List.of(statements, notes)) {
            new StoreFolders(folder.root()).removeAll();
            StoreDump.restore(dump, folder.root());
            assertFalse(DiskStore.existsIn(folder.root()));
            bob = net.start("bob");

            assertEquals(Arrays.equals(dump, notes) ? 0 : GRANT_MICROS + 11 * CREDIT, net.balanceMicros(bob, annId));
            assertTrue(bob.ledger().<Boolean>read(ledger -> ledger.readings().hasOwnLimit(annId)));
            assertEquals(List.of(), net.warnings(bob, "damaged"));
            net.stop(bob);
        }
    }

    @Test
    void aRepeatedRequestSaysThatItsPaymentWaitsUntilItCounts() throws Exception {
        Path backup = backUp("bob");
        pay(bob, annId, 300);
        net.awaitBalance(ann, annId, GRANT_MICROS + 300 * CREDIT);
        net.stop(bob);
        net.stop(ann);
        bob = restore(backup, "bob again");
        Supplier<JsonNode> request = () -> net.ask(bob, "pay", "peer", annId.toHex(), "amount", "200", "id", "rent");
        String session = request.get().path("session").asText();
        ann = net.start("ann");
        TestNodes.await(() -> net.ask(bob, "status").toString().contains("in debt"));

        for (JsonNode answer : List.of(request.get(), net.ask(bob, "payment", "session", session))) {
            assertEquals("waiting", answer.path("state").asText());
            assertTrue(answer.path("why").asText().contains("lacks the money"), answer::toString);
        }

        pay(ann, bobId, 250);
        net.awaitBalance(bob, annId, GRANT_MICROS + 250 * CREDIT - 1_000);
        assertEquals("paid", request.get().path("state").asText());
    }
}
