package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.account.V3Wallet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Folders of each release open with the same money and chain before and after a compaction. */
@Timeout(180)
class CompactedFoldersIT {
    /** The amounts are those that the release itself showed. */
    @ParameterizedTest
    @CsvSource({
        "version1, session/node-1, 2027-01-01T00:00:00Z, free_credits, 1000",
        "open-session, consumer, 2027-01-01T22:00:55Z, free_credits, 488.88",
        "steward, provider, 2027-01-02T12:36:51Z, incoming_credits, 27.53"
    })
    void aCompactionChangesNothing(
            String release, String name, Instant now, String field, String credits, @TempDir Path temporary)
            throws IOException {
        StoredFolders.unpack(release, temporary);
        NodeFolder folder = new NodeFolder(temporary.resolve(name));
        SetClock clock = new SetClock().move(Duration.between(Instant.now(), now));
        List<Block> blocks;
        try (RunningNode node = StoredFolders.resume(folder, clock)) {
            blocks = node.look(Peer::chain).history().toList();
            assertTrue(node.journalCare().compact(node.peer()));
        }

        try (RunningNode node = StoredFolders.resume(folder, clock)) {
            assertEquals(blocks, node.look(Peer::chain).history().toList());
            assertEquals(credits, new V3Wallet(node).answer().path(field).asText());
        }
    }
}
