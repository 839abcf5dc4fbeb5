package io.omerta.node.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.Commands;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.InvalidIdentityException;
import io.omerta.node.identity.Invite;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.identity.NetworkKey;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.rent.provider.OfferPause;
import io.omerta.node.service.RunningNode;
import io.omerta.node.service.TestNodes;
import io.omerta.node.service.V3Network;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class NodeBackupTest {
    private static final char[] SEAL = "correct horse".toCharArray();

    @TempDir
    Path temporary;

    private NodeFolder made(String name) throws IOException {
        return TestNodes.made(temporary.resolve(name));
    }

    private static Invite invite(RunningNode by) {
        JsonNode command =
                JsonNodeFactory.instance.objectNode().put("command", "invite").put("address", "127.0.0.1:" + by.port());
        return InviteLink.parse(
                new NodeAdmin(by).answer(Commands.read(command)).path("invite").asText(), Instant.now());
    }

    /** A sealed backup of the running node, and its keys alone: both come back with what was signed since. */
    @Test
    @Timeout(180)
    void aNodeComesBackFromItsBackupAndFromItsKeysAlone() throws Exception {
        Path backup = temporary.resolve("backup");
        try (V3Network net = new V3Network(temporary)) {
            RunningNode steward = net.create("steward");
            RunningNode node = net.admitted("node");
            PeerId payee = steward.peerId();
            long expected = V3Network.GRANT_MICROS + 3;
            node.ledger().pay(payee, 1);
            assertTrue(NodeBackup.write(node.folder(), backup, null, SEAL) < 20_000);
            node.ledger().pay(payee, 2);
            net.awaitBalance(steward, payee, expected);
            net.stop(node);

            NodeFolder restored = net.folder("restored");
            assertThrows(
                    InvalidIdentityException.class,
                    () -> NodeBackup.restore(backup, restored, List.of(), null, null, "wrong".toCharArray()));
            NodeBackup.restore(backup, restored, List.of(), null, null, SEAL);
            node = net.start("restored");
            net.awaitBalance(node, payee, expected);
            net.stop(node);

            Path keys = Files.createDirectory(temporary.resolve("keys"));
            for (String key : List.of("identity.key", "machine.key", "network.key")) {
                Files.copy(restored.root().resolve(key), keys.resolve(key));
            }
            NodeFolder again = net.folder("again");
            NodeRefusedException refusal = assertThrows(
                    NodeRefusedException.class,
                    () -> NodeBackup.restore(keys, again, List.of(TestNodes.address(steward)), null, null, null));
            assertTrue(refusal.getMessage().contains("there are no terms in it"), refusal.getMessage());
            NodeBackup.restore(keys, again, List.of(), invite(steward), null, null);
            assertEquals(
                    restored.networkTerms().network().id(),
                    again.networkTerms().network().id());
            TestNodes.configure(again);
            net.awaitBalance(net.start("again"), payee, expected);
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
    void anOfferIsPausedAfterARestoreOnlyIfItWasAtTheBackup() throws Exception {
        NodeFolder node = made("node");
        for (boolean isPaused : List.of(true, false)) {
            new OfferPause(node.root()).set(isPaused);
            Path backup = temporary.resolve("backup-" + isPaused);
            NodeBackup.write(node, backup, null, null);
            NodeFolder restored = new NodeFolder(temporary.resolve("restored-" + isPaused));

            NodeBackup.restore(backup, restored, List.of(), null, null, null);

            assertEquals(isPaused, new OfferPause(restored.root()).isOn());
        }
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
                () -> folder.make(network, null, List.of(), self -> TestNodes.TERMS),
                () -> NodeBackup.restore(backup, folder, List.of(), null, null, null));

        folder.make(network, null, List.of(), self -> {
            for (Executable other : others) {
                String refusal = assertThrows(NodeRefusedException.class, other).getMessage();
                assertTrue(refusal.contains("another command is making a node"), refusal);
            }
            return TestNodes.TERMS;
        });

        folder.requireNode();
    }

    @Test
    void anInviteToAnotherNetworkIsRefusedAndLeavesNothing() throws Exception {
        Path backup = temporary.resolve("backup");
        NodeBackup.write(made("node"), backup, null, null);
        NodeFolder stranger = new NodeFolder(temporary.resolve("stranger"));
        stranger.createNetwork(null, 1_000_000, GracePeriod.DEFAULT);
        TestNodes.configure(stranger);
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
