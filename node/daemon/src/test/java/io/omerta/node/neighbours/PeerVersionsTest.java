package io.omerta.node.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerVersionsTest {
    @Test
    void aSilentPeerDoesNotHideTheOthers() {
        PeerId silent = PeerId.ofHex("01".repeat(32));
        PeerId newer = PeerId.ofHex("02".repeat(32));
        PeerId older = PeerId.ofHex("03".repeat(32));
        Map<PeerId, CompletableFuture<byte[]>> answers = Map.of(
                silent, new CompletableFuture<>(),
                newer, CompletableFuture.completedFuture("version 1.2.0-rc1".getBytes(UTF_8)),
                older, CompletableFuture.completedFuture(new byte[] {7, 0, -1}));

        assertEquals(
                Map.of(silent, "", newer, "1.2.0-rc1", older, "<0.4"),
                PeerVersions.collect(List.of(silent, newer, older), answers::get));
    }

    @Test
    void onlyAVersionNumberReachesTheTerminal() {
        for (String claim : List.of("", "1\033[2J", "1\n", "1 upgrade now", "1é", "1".repeat(1000))) {
            assertEquals("unknown", PeerVersions.text(("version " + claim).getBytes(UTF_8)), claim);
        }
    }
}
