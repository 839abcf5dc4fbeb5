package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.host.SetClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class NodeBackupTest {
    private static final char[] SEAL = "correct horse".toCharArray();

    private static final Map<PeerId, Long> MONEY = Map.of(PeerId.of(new byte[PeerId.BYTES]), 5_000_000L);

    @TempDir
    Path temporary;

    private NodeFolder made(String name) throws IOException {
        NodeFolder folder = TestNodes.made(temporary.resolve(name), "100 ms");
        AgreedTerms.give(folder, new TreeMap<>(MONEY));
        return folder;
    }

    private static Invite invite(RunningNode by) {
        JsonNode command =
                JsonNodeFactory.instance.objectNode().put("command", "invite").put("address", "127.0.0.1:" + by.port());
        return InviteLink.parse(new NodeAdmin(by).answer(command).path("invite").asText(), Instant.now());
    }

    private static void append(RunningNode node) {
        PeerHead head = new PeerHead(node.look(peer -> peer.chain().checkpoint()), 1);
        node.peer().command(new SessionCommand.Record(head.toBody()));
    }

    private static void awaitReady(RunningNode node) throws InterruptedException {
        long until = System.nanoTime() + 120_000_000_000L;
        while (!node.troubles().isEmpty()) {
            assertTrue(System.nanoTime() < until, () -> node.troubles().toString());
            Thread.sleep(20);
        }
    }

    private static void awaitKnown(RunningNode by, RunningNode of) throws InterruptedException {
        long until = System.nanoTime() + 60_000_000_000L;
        while (by.look(peer -> peer.knows(of.peerId())) < of.look(Peer::chain).height()) {
            assertTrue(System.nanoTime() < until, "the chain did not get there");
            Thread.sleep(20);
        }
    }

    /** A backup of the running node, and its keys alone: both come back with what was signed since. */
    @Test
    void aNodeComesBackFromItsBackupAndFromItsKeysAlone() throws Exception {
        NodeFolder witnessFolder = made("witness");
        NodeFolder folder = made("node");
        Path backup = temporary.resolve("backup");
        try (RunningNode witness = TestNodes.start(witnessFolder)) {
            BootstrapPeer asked = TestNodes.address(witness);
            folder.introduce(List.of(asked));
            long height;
            try (RunningNode node = TestNodes.start(folder)) {
                awaitReady(node);
                append(node);
                assertTrue(NodeBackup.write(folder, backup, null, SEAL) < 20_000);
                append(node);
                append(node);
                awaitKnown(witness, node);
                height = node.look(Peer::chain).height();
            }
            NodeFolder restored = new NodeFolder(temporary.resolve("restored"));
            assertThrows(
                    InvalidIdentityException.class,
                    () -> NodeBackup.restore(backup, restored, List.of(), null, null, "wrong".toCharArray()));
            NodeBackup.restore(backup, restored, List.of(), null, null, SEAL);
            try (RunningNode node = TestNodes.start(restored)) {
                awaitReady(node);
                assertTrue(node.look(Peer::chain).height() >= height);
                append(node);
                awaitKnown(witness, node);
                height = node.look(Peer::chain).height();
            }
            Path keys = Files.createDirectory(temporary.resolve("keys"));
            for (String key : List.of("identity.key", "machine.key", "network.key")) {
                Files.copy(folder.root().resolve(key), keys.resolve(key));
            }
            NodeFolder again = new NodeFolder(temporary.resolve("again"));
            NodeRefusedException refusal = assertThrows(
                    NodeRefusedException.class,
                    () -> NodeBackup.restore(keys, again, List.of(asked), null, null, null));
            assertTrue(refusal.getMessage().contains("there are no terms in it"), refusal.getMessage());
            NodeBackup.restore(keys, again, List.of(), invite(witness), null, null);
            assertEquals(MONEY, again.networkTerms().metered().accountsMicros());
            Files.copy(folder.config(), again.config(), StandardCopyOption.REPLACE_EXISTING);
            try (RunningNode node = TestNodes.start(again)) {
                awaitReady(node);
                assertTrue(node.look(Peer::chain).height() >= height);
            }
            assertEquals(0, witness.peer().book().proofs());
        }
    }

    @Test
    @Timeout(120)
    void aRestoredNodeWhoseClockIsBehindSignsNothingUntilItIsSet() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeFolder restored = new NodeFolder(temporary.resolve("restored"));
        NodeBackup.write(made("node"), backup, null, null);
        SetClock clock = new SetClock();
        try (RunningNode member = TestNodes.start(made("member"), new SetClock().move(Duration.ofHours(3)))) {
            NodeBackup.restore(backup, restored, List.of(TestNodes.address(member)), null, null, null);
            TestNodes.configure(restored, "10 ms");
            try (RunningNode node = TestNodes.start(restored, clock)) {
                TestNodes.await(() -> node.wrongClock().isPresent()
                        && node.peer().listening().equals(Optional.of(ChainRecovery.State.CLOCK_IN_DOUBT)));
                String why = assertThrows(NodeRefusedException.class, () -> NodeRestore.requireSigning(restored, null))
                        .getMessage();
                assertTrue(why.contains("behind"), why);

                clock.move(Duration.ofHours(3));

                TestNodes.await(() -> node.peer().listening().isEmpty());
            }
        }
    }

    @Test
    void theIdentityKeyAndAnInviteAreEnough() throws Exception {
        NodeFolder lost = made("node");
        Path keys = Files.createDirectory(temporary.resolve("keys"));
        Path key = Files.copy(lost.root().resolve("identity.key"), keys.resolve("identity.key"));
        Files.copy(lost.config(), keys.resolve("omerta.yaml")); // keeps it on loopback
        NodeFolder restored = new NodeFolder(temporary.resolve("restored"));
        Map.of(key, "name the folder", keys, "give --invite").forEach((from, advice) -> {
            String why = assertThrows(
                            NodeRefusedException.class,
                            () -> NodeBackup.restore(from, restored, List.of(), null, null, null))
                    .getMessage();
            assertTrue(why.contains(advice), why);
        });

        try (RunningNode member = TestNodes.start(made("member"))) {
            NodeBackup.restore(keys, restored, List.of(), invite(member), null, null);
        }

        assertEquals(lost.peerId(null), restored.peerId(null));
        assertEquals(lost.network().networkId(), restored.network().networkId());
        assertTrue(restored.origin().isCopy());
    }

    @Test
    void aTruncatedBackupIsRefusedWhereverItEnds() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeBackup.write(made("node"), backup, null, null);
        byte[] whole = Files.readAllBytes(backup);
        int lastFile = new String(whole, StandardCharsets.ISO_8859_1).indexOf("journal");
        NodeFolder restored = new NodeFolder(temporary.resolve("restored"));

        assertTrue(lastFile > 0);
        for (int length = lastFile + 10; length > 8; length -= 13) {
            Files.write(backup, Arrays.copyOf(whole, length));
            String why = assertThrows(
                            InvalidIdentityException.class,
                            () -> NodeBackup.restore(backup, restored, List.of(), null, null, null))
                    .getMessage();
            assertTrue(why.contains("damaged or incomplete"), why);
        }
        assertFalse(restored.hasIdentity());
    }

    @Test
    void aRestoreThatWasCutOffLeavesNoNodeAndCanBeRunAgain() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeBackup.write(made("node"), backup, null, null);
        NodeFolder restored = new NodeFolder(temporary.resolve("restored"));
        NodeBackup.restore(backup, restored, List.of(), null, null, null);
        restored.origin().beginRestoring();
        Files.delete(restored.journal());

        String refusal =
                assertThrows(NodeRefusedException.class, restored::requireNode).getMessage();
        NodeBackup.restore(backup, restored, List.of(), null, null, null);

        assertTrue(refusal.endsWith("run it again"), refusal);
        restored.requireNode();
        assertTrue(Files.exists(restored.journal()) && restored.origin().isCopy());
        String doctor = assertThrows(NodeRefusedException.class, () -> NodeRestore.requireSigning(restored, null))
                .getMessage();
        assertTrue(doctor.contains("signs nothing until it has asked its peers"), doctor);
    }

    @Test
    void aChangeOfTheKeyThatWasCutOffCanBeMadeAgain() throws Exception {
        NodeFolder node = made("node");
        NetworkKey next = new NetworkKey("k".repeat(NetworkKey.BYTES).getBytes(StandardCharsets.UTF_8));
        String before = node.network().networkId();
        Files.copy(node.networkKey(), node.root().resolve("network.key.former"), StandardCopyOption.COPY_ATTRIBUTES);

        node.networkKeys().change(next);

        assertEquals(
                List.of(next.networkId(), before),
                node.networkKeys().all().stream().map(NetworkKey::networkId).toList());
    }

    @Test
    void aNodeThatIsBeingMadeIsNotTakenForOneThatWasCutOff() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeBackup.write(made("node"), backup, null, null);
        NodeFolder folder = new NodeFolder(temporary.resolve("contested"));
        NetworkKey network = new NetworkKey(new byte[NetworkKey.BYTES]);
        List<Executable> others = List.of(
                () -> folder.make(network, null, List.of(), self -> NetworkTerms.usual()),
                () -> NodeBackup.restore(backup, folder, List.of(), null, null, null));

        folder.make(network, null, List.of(), self -> {
            for (Executable other : others) {
                String refusal = assertThrows(NodeRefusedException.class, other).getMessage();
                assertTrue(refusal.contains("another command is making a node"), refusal);
            }
            return NetworkTerms.usual();
        });

        folder.requireNode();
    }

    @Test
    void anInviteToAnotherNetworkIsRefusedAndLeavesNothing() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeBackup.write(made("node"), backup, null, null);
        NodeFolder stranger = made("stranger");
        stranger.networkKeys()
                .change(new NetworkKey("k".repeat(NetworkKey.BYTES).getBytes(StandardCharsets.UTF_8)));
        NodeFolder restored = new NodeFolder(temporary.resolve("restored"));
        try (RunningNode running = TestNodes.start(stranger)) {
            Invite invite = invite(running);
            NodeRefusedException refusal = assertThrows(
                    NodeRefusedException.class,
                    () -> NodeBackup.restore(backup, restored, List.of(), invite, null, null));
            assertTrue(refusal.getMessage().startsWith("the invite is to the network "), refusal.getMessage());
        }
        assertFalse(restored.hasIdentity());
    }

    @Test
    void aRestoreOverANodeChangesNothing() throws Exception {
        NodeFolder folder = made("node");
        Path backup = temporary.resolve("backup");
        NodeBackup.write(folder, backup, null, null);
        NodeFolder other = made("other");
        byte[] before = Files.readAllBytes(other.chain());
        try (RunningNode running = TestNodes.start(other)) {
            NodeRefusedException refusal = assertThrows(
                    NodeRefusedException.class, () -> NodeBackup.restore(backup, other, List.of(), null, null, null));
            assertTrue(refusal.getMessage().contains("there is a node already, and it runs"), refusal.getMessage());
            assertFalse(running.folder().root().resolve("origin").toFile().length() == 0);
        }
        assertEquals(before.length, Files.size(other.chain()));
    }
}
