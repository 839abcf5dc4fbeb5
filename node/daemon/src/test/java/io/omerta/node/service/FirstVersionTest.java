package io.omerta.node.service;

import static io.omerta.node.service.StoredFolders.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.account.V3Wallet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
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
                assertEquals(
                        i == 0 ? 0 : 1,
                        new V3Wallet(node).answer().path("payments").size(),
                        "node-" + i);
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
}
