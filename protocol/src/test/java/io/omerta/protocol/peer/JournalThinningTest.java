package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Wherever a journal is cut, its thinned beginning and its rest restore the peer that the whole does. */
class JournalThinningTest {
    private static final int CUTS = Integer.getInteger("omerta.thinning.cuts", 3);
    private static final int CONSUMER = 3;
    static final int PROVIDER = 4;

    static SessionKey rent(PeerMesh mesh, int number) {
        ByteString salt = ByteString.of(new byte[] {(byte) number});
        Hash session = SessionId.of(mesh.peer(CONSUMER), salt, mesh.hasher);
        mesh.trigger(
                CONSUMER,
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                salt,
                mesh.peer(PROVIDER),
                new Value.Int(2_000_000),
                new Value.Int(2_000_000),
                new Value.Timestamp(mesh.nowNanos / 1_000_000 + 3_600_000),
                ValueList.of(List.of()));
        SessionKey provider = new SessionKey("01@2", session, "Provider");
        mesh.runUntil(600, () -> mesh.nodes.get(PROVIDER).state(provider).equals("STARTING"));
        mesh.trigger(
                PROVIDER, provider, "ready", mesh.machine().peerId(), ByteString.of(new byte[32]), new Text("there"));
        return new SessionKey("01@2", session, "Consumer");
    }

    private static List<Object> restored(PeerMesh mesh, PeerNode node, List<byte[]> journal) {
        node.journal.replace(journal);
        node.run();
        return List.of(
                node.peer.fingerprint(),
                node.peer.chain(),
                node.peer.gossip().items(),
                List.copyOf(node.timers.keySet()),
                node.peer
                        .money()
                        .map(money -> money.counted().freeMicros(mesh.peer(PROVIDER)))
                        .orElse(0L));
    }

    static List<byte[]> thinned(PeerNode node, List<byte[]> journal, int cut) {
        JournalThinning thinning = new JournalThinning(node.setup(), 20_000);

        List<byte[]> entries = new ArrayList<>(JournalThinning.ledgerOf(journal.subList(0, cut)));
        entries.addAll(thinning.withoutLedger(journal.subList(0, cut), 0, held -> true));
        entries.addAll(journal.subList(cut, journal.size()));
        return entries;
    }

    private static void assertRestoredAlike(PeerMesh mesh) {
        Random random = new Random(1);
        for (PeerNode node : mesh.nodes) {
            List<byte[]> journal = node.journal.readAll();
            List<Object> whole = restored(mesh, node, journal);
            for (int i = 0; i < CUTS; i++) {
                int cut = i == 0 ? journal.size() : random.nextInt(journal.size() + 1);
                assertEquals(
                        whole, restored(mesh, node, thinned(node, journal, cut)), "node " + node.index + ", " + cut);
            }
        }
    }

    private static long sessionBytes(List<byte[]> journal) {
        return PeerJournal.split(journal).sessions().stream()
                .mapToLong(entry -> entry.length)
                .sum();
    }

    @Test
    void withSessionsOfVersionTwo() {
        PeerMesh mesh = MoneyOfPeersTest.mesh();
        mesh.runSeconds(600);
        PeerNode consumer = mesh.nodes.get(CONSUMER);
        for (int i = 0; i < 3; i++) {
            SessionKey one = rent(mesh, 2 * i);
            SessionKey other = rent(mesh, 2 * i + 1);
            mesh.runSeconds(900);
            for (SessionKey session : List.of(one, other)) {
                assertEquals("METERED", consumer.state(session));
                mesh.trigger(CONSUMER, session, "stop", new Value.EnumMember("DONE"));
                mesh.runSeconds(300);
            }
        }
        mesh.runSeconds(4_000);
        SessionKey running = rent(mesh, 9);
        mesh.runSeconds(60);
        assertEquals("METERED", consumer.state(running));

        List<byte[]> journal = consumer.journal.readAll();
        long kept = sessionBytes(thinned(consumer, journal, journal.size()));
        assertTrue(kept < sessionBytes(journal) / 10, kept + " bytes of " + sessionBytes(journal));
        assertRestoredAlike(mesh);

        List<byte[]> partly = new ArrayList<>(JournalThinning.ledgerOf(journal));
        partly.addAll(new JournalThinning(consumer.setup(), 20_000).withoutLedger(journal, 0, held -> held < 30_000));
        assertTrue(sessionBytes(partly) > kept, "the heap did not suffice");
        assertEquals(restored(mesh, consumer, journal), restored(mesh, consumer, partly));
    }

    @Test
    void withSessionsOfVersionOne() {
        PeerMesh mesh = new PeerMesh(6, PeerMesh.QUIET, 0);
        mesh.runSeconds(3_600);
        for (int i = 0; i < 3; i++) {
            Hash session = mesh.lock(PeerMesh.PROVIDER, 100);
            mesh.runSeconds(i < 2 ? 1_000 : 20);
            assertEquals(i < 2 ? "SETTLED" : "LOCKED", mesh.state(PeerMesh.CONSUMER, session, "Consumer"));
        }

        assertRestoredAlike(mesh);
    }

    @Test
    void aJournalOfALaterVersionIsLeftAlone() {
        JournalThinning thinning =
                new JournalThinning(MoneyOfPeersTest.mesh().nodes.get(0).setup());

        assertThrows(
                IllegalArgumentException.class,
                () -> thinning.withoutLedger(
                        List.of(PeerJournal.Part.VERSION.entry(new byte[] {Byte.MAX_VALUE})), 0, held -> true));
    }
}
