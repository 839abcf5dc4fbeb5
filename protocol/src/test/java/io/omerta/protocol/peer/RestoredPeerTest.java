package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Header;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random histories in virtual time: a backup of a peer's disk at some moment of a session's life, and a restore at a later one.
 * Whatever others have heard of the peer must still be true, and the peer must come back.
 *
 * <p>A build tries some histories; {@code -Domerta.restores=200} tries so many, {@code -Domerta.restore=SEED} one.
 */
class RestoredPeerTest {
    private static final int HISTORIES = Integer.getInteger("omerta.restores", 6);
    private static final int LIFE_SECONDS = 1_200;
    private static final int AWAY_SECONDS_MAX = 300;

    /** What a peer says once in a session. */
    private static final List<String> ONCE =
            List.of("WITNESS_PRELIMINARY", "WITNESS_FINAL_VOTE", "ATTESTATION_SHARE", "SETTLEMENT_SHARE");

    private static final class History implements PeerMesh.Delivery {
        final PeerMesh mesh;
        final Map<String, TreeSet<String>> said = new TreeMap<>();
        final String name;
        final PeerNode restored;

        History(long seed, boolean recollects) {
            SplittableRandom random = new SplittableRandom(seed);
            mesh = new PeerMesh(seed, PeerMesh.every(30_000, 64), 0);
            mesh.delivery = this;
            // Half of the time one of the parties, else somebody who may be a witness.
            int index = random.nextBoolean() ? random.nextInt(3) : random.nextInt(PeerMesh.SIZE);
            int backup = random.nextInt(LIFE_SECONDS);
            int restore = backup + random.nextInt(LIFE_SECONDS - backup) + 1;
            int away = random.nextInt(AWAY_SECONDS_MAX);
            // Between two keepalives, too.
            long backupMillis = backup * 1_000L + random.nextInt(1_000);
            long restoreMillis = Math.max(backupMillis, restore * 1_000L + random.nextInt(1_000));
            name = "seed " + seed + ", node " + index + ", backup at " + backupMillis + " ms, restore at "
                    + restoreMillis + " ms, away for " + away + " s";
            restored = mesh.nodes.get(index);
            List<byte[]> disk = new ArrayList<>();
            mesh.after(backupMillis * 1_000_000, () -> disk.addAll(restored.journal.readAll()));
            mesh.after(restoreMillis * 1_000_000, () -> restored.restore(disk, away, recollects));
            mesh.runSeconds(90);
            mesh.lock(PeerMesh.PROVIDER, 300);
            mesh.runSeconds(600);
            mesh.lock(PeerMesh.OTHER_PROVIDER, 300);
            mesh.runSeconds(LIFE_SECONDS + AWAY_SECONDS_MAX);
        }

        @Override
        public void before(PeerNode to, int from, byte[] frame) {
            Envelope envelope = Frame.envelope(frame);
            if (envelope != null && ONCE.contains(envelope.header().message())) {
                Header header = envelope.header();
                said.computeIfAbsent(
                                header.message() + " of " + header.sender() + " in " + header.session(),
                                key -> new TreeSet<>())
                        .add(ByteString.of(envelope.body().toByteArray()).toHex());
            }
        }

        @Override
        public void after(PeerNode to, byte[] frame, boolean refused) {}

        /** What is wrong; empty if nothing is. */
        List<String> faults() {
            List<String> faults = new ArrayList<>();
            ChainRecovery listening = restored.recollection;
            if (listening != null) {
                faults.add("it has not come back: " + listening.state());
            }
            said.forEach((what, bodies) -> {
                if (bodies.size() > 1) {
                    faults.add("said twice: " + what);
                }
            });
            PeerId peer = restored.identity.peerId();
            for (PeerNode node : mesh.nodes) {
                if (!node.proofs.isEmpty()) {
                    faults.add("node " + node.index + " has a proof");
                }
                node.peer
                        .knowledge()
                        .view(peer)
                        .filter(view ->
                                node != restored && !restored.peer.chain().contains(view.checkpoint()))
                        .ifPresent(view -> faults.add("node " + node.index + " was told of block "
                                + view.checkpoint().height() + ", which is gone"));
            }
            return faults;
        }
    }

    /** Protocol v1 reads money from chains, so it allows no gap. */
    @ParameterizedTest
    @CsvSource({"false, BLOCKS_MISSING", "true, FORKED"})
    void aPeerWhoseBlocksAreLostOrDifferSignsNothing(boolean differs, ChainRecovery.State expected) {
        PeerMesh mesh = new PeerMesh(1, PeerMesh.QUIET, 0);
        PeerNode node = mesh.nodes.get(PeerMesh.CONSUMER);
        Chain lost = node.chain.append(PeerMesh.note(1), 0, node.identity.signer(), mesh.hasher);
        if (differs) {
            node.append(PeerMesh.note(2), 0);
        }
        node.restore(List.of(), 0, true);
        mesh.runSeconds(1);

        node.receive(1, new Recall.Answer(lost.head().signedHeader(mesh.hasher), List.of()).toFrame());
        mesh.runSeconds(702);

        assertEquals(expected, node.recollection.state());
    }

    /** The control: a node that just goes on contradicts itself before long. */
    @Test
    void aPeerThatAsksNobodyContradictsItself() {
        assertTrue(LongStream.rangeClosed(1, 12)
                .anyMatch(seed -> !new History(seed, false).faults().isEmpty()));
    }

    @Test
    void aBackupOfAnyMomentCanBePutBackAtAnyLaterOne() {
        Long one = Long.getLong("omerta.restore");
        List<String> faults = new ArrayList<>();
        for (long seed = one == null ? 1 : one; seed <= (one == null ? HISTORIES : one); seed++) {
            History history = new History(seed, true);
            List<String> found = history.faults();
            if (!found.isEmpty()) {
                faults.add(history.name + ": " + found);
            }
        }
        assertEquals(List.of(), faults);
    }
}
