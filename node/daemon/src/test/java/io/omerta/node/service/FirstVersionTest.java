package io.omerta.node.service;

import static io.omerta.node.service.StoredFolders.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders and invites of format version 1, as nodes have them on their disks: see the page beside them. */
class FirstVersionTest {
    @TempDir
    Path temporary;

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("version1", temporary);
    }

    @Test
    void twoNodesThatHaveMetFindEachOtherAgainAndGoOn() throws Exception {
        NodeFolder a = new NodeFolder(temporary.resolve("pair/a"));
        NodeFolder b = new NodeFolder(temporary.resolve("pair/b"));
        try (RunningNode founder = start(a)) {
            assertEquals(1, founder.look(Peer::chain).height());
            b.introduce(List.of(new BootstrapPeer(founder.peerId().toHex(), "127.0.0.1", founder.port())));
            try (RunningNode member = start(b)) {
                assertEquals(1, member.look(Peer::chain).height());
                long until = System.nanoTime() + 60_000_000_000L;
                while (!founder.troubles().isEmpty() || !member.troubles().isEmpty()) {
                    assertTrue(System.nanoTime() < until, () -> founder.troubles() + " " + member.troubles());
                    Thread.sleep(20);
                }
            }
        }
    }

    @Test
    void membersOfASessionKeepTheirChainsAndWhatWasPaid() {
        long[] heights = {24, 22, 22};
        for (int i = 0; i < heights.length; i++) {
            try (RunningNode node = start(new NodeFolder(temporary.resolve("session/node-" + i)))) {
                assertEquals(heights[i], node.look(Peer::chain).height(), "node-" + i);
                assertTrue(node.look(peer -> peer.incomeMicros(node.peerId())) > 0, "node-" + i);
            }
        }
    }

    @Test
    void anInviteIsReadAndIsOfTheSameNetwork() throws IOException {
        String link = Files.readString(temporary.resolve("invite.txt")).strip();
        assertEquals(
                new NodeFolder(temporary.resolve("pair/a")).network().networkId(),
                InviteLink.parse(link, Instant.parse("2026-12-24T00:00:00Z"))
                        .key()
                        .networkId());
    }

    @Test
    void whatWasEarnedAndSpentIsCarriedOverByOneMemberAndTakenByAnother() {
        NodeFolder consumer = new NodeFolder(temporary.resolve("session/node-1"));
        NodeFolder provider = new NodeFolder(temporary.resolve("session/node-2"));
        Struct settlement;
        try (RunningNode node = start(consumer)) {
            Chain chain = node.look(Peer::chain);
            settlement = chain.blocks(chain.height()).stream()
                    .filter(block -> block.type().equals("BALANCE_UNLOCK"))
                    .map(block -> (Struct) field(block.body(), "settlement"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(new NodeMoney(node).wallet().has("version_1"));
            String refusal = String.valueOf(
                    assertThrows(NodeRefusedException.class, () -> FirstBalances.list(node, 0, false, false))
                            .getMessage());
            assertTrue(refusal.startsWith("this node lacks the chains of "), refusal);
            FirstBalances.list(node, 0, true, false);
        }
        NetworkTerms.Metered before =
                Objects.requireNonNull(provider.networkTerms().metered());
        AgreedTerms.carry(
                provider, Objects.requireNonNull(consumer.networkTerms().metered()));
        assertThrows(NodeRefusedException.class, () -> AgreedTerms.carry(provider, before));

        long paid = ((Value.Int) field(settlement, "payment")).value();
        long burnt = ((Value.Int) field(settlement, "burn")).value();
        assertTrue(paid + burnt > 0);
        for (NodeFolder folder : List.of(consumer, provider, provider)) {
            try (RunningNode node = start(folder)) {
                assertEquals(paid, change(node, (PeerId) field(settlement, "provider")));
                assertEquals(-paid - burnt, change(node, (PeerId) field(settlement, "consumer")));
            }
        }
    }

    /** The consumer's folder as it was in the middle of its session. */
    @Test
    void noListIsMadeWhileASessionIsUnsettledUnlessTheOperatorSaysSo() throws IOException {
        Path consumer = temporary.resolve("session/node-1");
        byte[] journal = Files.readAllBytes(consumer.resolve("journal"));
        int settling = new String(journal, StandardCharsets.ISO_8859_1).indexOf("SETTLEMENT_RESULT");
        Files.write(consumer.resolve("journal"), Arrays.copyOf(journal, settling));
        NodeFolder folder = new NodeFolder(consumer);

        try (RunningNode node = start(folder)) {
            String refusal = String.valueOf(
                    assertThrows(NodeRefusedException.class, () -> FirstBalances.list(node, 0, true, false))
                            .getMessage());
            assertTrue(refusal.startsWith("sessions of protocol v1 are not settled yet ("), refusal);
            assertEquals(CarriedBalances.NONE, AgreedTerms.carried(folder));

            assertTrue(FirstBalances.list(node, 0, true, true)
                            .path("escrows_micros")
                            .asLong()
                    > 0);
            assertNotEquals(CarriedBalances.NONE, AgreedTerms.carried(folder));
        }
    }

    private static Value field(Struct struct, String name) {
        return Objects.requireNonNull(struct.get(name));
    }

    private static long change(RunningNode node, PeerId account) {
        return node.look(peer -> peer.money().orElseThrow().counted().freeMicros(account))
                - node.folder().networkTerms().grantsMicros().getOrDefault(account, 0L);
    }
}
