package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Anchor;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.SegmentVerdict;
import io.omerta.protocol.chain.SegmentVerifier;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Chains that have outgrown what a neighbour keeps of one. */
class ChainsOfYearsTest {
    private static final int OWNER = 5;
    private static final int CHAIN_BYTES_MAX = 100_000;

    private static PeerMesh mesh(long memoryMax) {
        PeerLimits usual = PeerMesh.every(15_000, 0);
        return new PeerMesh(
                1,
                new PeerLimits(
                        usual.sessions(),
                        usual.gossip(),
                        usual.keepaliveMillis(),
                        usual.comparisonMillis(),
                        usual.requestMillis(),
                        usual.headMillis(),
                        usual.headsPerHour(),
                        usual.peersMax(),
                        usual.chainsMax(),
                        CHAIN_BYTES_MAX,
                        usual.fetchesMax(),
                        true,
                        memoryMax),
                0);
    }

    private static void write(PeerMesh mesh, int blocks) {
        for (int i = 0; i < blocks; i++) {
            mesh.nodes.get(OWNER).take(new SessionCommand.Record(PeerMesh.note(i)).toInput());
            mesh.runSeconds(1);
        }
        mesh.runSeconds(60);
    }

    /** Gives the node, which had a chain of three times the bound when its backup was made. */
    private static PeerNode restored(PeerMesh mesh, int blocksSince) {
        PeerNode owner = mesh.nodes.get(OWNER);
        write(mesh, 250);
        List<byte[]> backup = owner.journal.readAll();
        write(mesh, blocksSince);
        owner.restore(backup, 10, true);
        mesh.runSeconds(900);
        return owner;
    }

    @Test
    void aBackupIsRestoredFromTheEndThatNeighboursKeep() {
        PeerMesh mesh = mesh(1 << 20);
        PeerNode owner = restored(mesh, 40);

        assertNull(owner.recollection);
        assertEquals(owner.chain.height() + 290, owner.peer.chain().height());
    }

    /** The control. */
    @Test
    void neighboursThatKeepTheBeginningCannotGiveItBack() {
        assertEquals(
                ChainRecovery.State.BLOCKS_MISSING,
                restored(mesh(0), 40).recollection.state());
    }

    @Test
    void aBackupThatIsOlderThanWhatTheyKeepSignsNothing() {
        assertEquals(
                ChainRecovery.State.BLOCKS_MISSING,
                restored(mesh(1 << 20), 150).recollection.state());
    }

    @Test
    void chainsOfManyShortValuesGiveWayAndAShortOneStaysWhole() {
        PeerMesh mesh = mesh(0);
        KnownChains chains = new KnownChains(64, 4 << 20, 1 << 20);
        Struct padded =
                Struct.of(StructShape.of("NOTE", "values"), ValueList.of(Collections.nCopies(2_000, new Value.Int(1))));
        for (PeerNode node : mesh.nodes) {
            for (int i = 0; i < 9 && node.index > 0; i++) {
                node.append(padded, node.chain.head().timeMillis());
            }
            SegmentVerdict verdict = new SegmentVerifier(mesh.hasher, node.identity.verifier())
                    .verify(node.chain.page(0, node.chain.height()), new Anchor.Genesis(node.chain.owner()));
            chains.add(((SegmentVerdict.Valid) verdict).segment());
        }

        assertNotNull(chains.chain(mesh.peer(0)));
        long kept = 0;
        for (PeerNode node : mesh.nodes.subList(1, PeerMesh.SIZE)) {
            Chain end = chains.end(node.chain.owner());
            assertNull(chains.chain(node.chain.owner()), "a part is not taken for the whole");
            assertEquals(
                    -1,
                    chains.height(node.chain.owner(), node.chain.checkpoint().hash()));
            kept += end == null ? 0 : end.height() - end.firstHeight() + 1;
        }
        assertTrue(kept >= 5 && kept <= 10, kept + " blocks of some 100 kB of memory each");
    }
}
