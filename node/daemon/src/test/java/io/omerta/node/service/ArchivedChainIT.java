package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whoever needs a node's old blocks gets the same answers after they are archived. */
@Timeout(120)
class ArchivedChainIT {
    private NodeFolder folder;
    private RunningNode node;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        folder = TestNodes.steward(temporary.resolve("node"));
        node = TestNodes.start(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    static Struct routine(int number) {
        return Struct.of(StructShape.of("AUDIT_RECORD", "answered"), new Value.Int(number));
    }

    private void record(Struct body) {
        node.command(new SessionCommand.Record(body).toInput());
        node.peer().lookWhenSynced(synced -> true).join();
    }

    private void compactAndRestart() {
        Chain before = node.look(Peer::chain);
        List<Block> blocks = before.history().toList();
        assertTrue(node.journalCare().compact(node.peer()));
        node.close();
        node = TestNodes.start(folder);
        Chain after = node.look(Peer::chain);
        assertEquals(before, after);
        assertEquals(before.beforeGap(), after.beforeGap());
        assertEquals(blocks, after.history().toList());
        Chain loaded = after.loaded(new Sha256Hasher());
        assertEquals(after.firstHeight(), loaded.linkedHeight());
        for (long height = after.firstHeight(); height <= after.height(); height++) {
            assertEquals(loaded.hashAt(height), after.hashAt(height));
        }
    }

    @Test
    void aJournalOfSeveralBatchesIsArchived() {
        Struct large = Struct.of(StructShape.of("AUDIT_RECORD", "answered"), ByteString.of(new byte[60_000]));
        IntStream.range(0, 170).forEach(i -> record(large));

        compactAndRestart();

        assertTrue(node.journalCare().journal().bytes() < 100_000);
    }

    @Test
    void drawnChainsWithGapsStayTheSame() {
        Random random = new Random(1);
        for (int step = 0; step < 20; step++) {
            switch (random.nextInt(3)) {
                case 0 ->
                    record(new ChainGap(
                                    node.look(Peer::chain).height(),
                                    node.look(Peer::chain).headHash())
                            .toBody());
                case 1 -> IntStream.range(0, random.nextInt(40)).forEach(i -> record(routine(i)));
                default -> compactAndRestart();
            }
        }
        compactAndRestart();

        Chain chain = node.look(Peer::chain);
        assertTrue(chain.heldFrom(0).size() < chain.history().count() / 2);
    }
}
