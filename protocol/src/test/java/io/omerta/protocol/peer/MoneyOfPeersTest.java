package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.session.SessionId;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole peers have money of version 2 beside that of version 1. */
class MoneyOfPeersTest {
    private static final int OWNER = 3;
    private static final int WATCHED = 4;

    static PeerMesh mesh() {
        PeerMesh mesh = new PeerMesh(3, PeerMesh.QUIET, 0);
        mesh.transactions = new ArrayList<>(mesh.transactions);
        for (ShippedTransactions ofVersion2 : ShippedTransactions.ofVersion(2)) {
            mesh.transactions.add(ofVersion2.compile());
        }
        TreeMap<PeerId, Long> introduced = new TreeMap<>();
        for (int node = 0; node < PeerMesh.SIZE; node++) {
            introduced.put(mesh.peer(node), Anchors.INTRODUCED_MICROS);
        }
        MoneyTerms terms = MoneyTerms.of(new TreeMap<>(introduced));
        mesh.money = new MoneySetup(terms, introduced, MoneySetup.COMPANIONS, 2_000_000);
        mesh.nodes.forEach(PeerNode::run);
        return mesh;
    }

    private static MoneyNode money(PeerMesh mesh, int node) {
        return ProtocolV2.money(mesh.nodes.get(node).peer).orElseThrow();
    }

    @Test
    void everyHourAPeerChecksItsWitnessesAndAuditsSomebodyItBelieves() {
        PeerMesh mesh = mesh();
        mesh.runSeconds(3 * 3_600);
        assertTrue(money(mesh, WATCHED).isAwake());
        List<String> ended = mesh.nodes.get(WATCHED).last.entrySet().stream()
                .filter(machine ->
                        List.of("Owner", "Auditor").contains(machine.getKey().role()))
                .map(machine -> machine.getKey().transaction() + " "
                        + machine.getValue().state().name())
                .sorted()
                .distinct()
                .toList();
        assertEquals(List.of("04@2 CLEAN", "05@2 DONE"), ended);
    }

    @Test
    void afterAnUpgradeCleanAuditsAppendNoBlockAndEarlierOnesKeepTheirs() {
        PeerMesh mesh = mesh();
        PeerNode node = mesh.nodes.get(WATCHED);
        mesh.runSeconds(3_600);
        Chain before = node.peer.chain();
        assertEquals("AUDIT_RECORD", before.head().body().shape().name());

        mesh.limits = mesh.limits.offering(Set.of(Feature.QUIET_CHAINS));
        node.run();
        mesh.runSeconds(3_600);
        node.run();

        assertEquals(
                2,
                node.last.keySet().stream()
                        .filter(key -> key.role().equals("Auditor"))
                        .count());
        assertEquals(before.checkpoint(), node.peer.chain().checkpoint());
    }

    @Test
    void aPeerWhoseCompanionIsGoneWakesOnlyWhenItsOwnerTrustsAnother() {
        PeerMesh mesh = mesh();
        PeerNode node = mesh.nodes.get(WATCHED);
        List<PeerId> neighbours = node.connections.stream()
                .map(joined -> ((PeerCommand.NeighbourJoined) joined).peer())
                .toList();
        for (int other = 0; other < PeerMesh.SIZE; other++) {
            node.take(new PeerCommand.Trust(mesh.peer(other), 0).toInput());
        }
        node.take(new PeerCommand.Trust(PeerId.of(new byte[PeerId.BYTES]), 1).toInput());
        mesh.runSeconds(900);
        assertFalse(money(mesh, WATCHED).isAwake());

        node.take(new PeerCommand.Trust(neighbours.get(2), 7).toInput());
        mesh.runSeconds(1);
        node.run();
        mesh.runSeconds(180);

        assertTrue(money(mesh, WATCHED).isAwake());
        assertEquals(
                List.of(7L, 1L),
                money(mesh, WATCHED).wallet().trusted().stream()
                        .map(Wallet.Trusted::believedMicros)
                        .toList());
    }

    @Test
    void anAdmittedNeighbourKeepsAPeerOnlineWithoutTrustUntilItIsRemoved() {
        PeerMesh mesh = mesh();
        mesh.limits = mesh.limits.offering(Set.of(Feature.MEMBER_LISTS));
        PeerNode node = mesh.nodes.get(WATCHED);
        PeerNode steward = mesh.nodes.get(WATCHED + 12);
        List<PeerId> neighbour = List.of(mesh.peer(OWNER));
        for (PeerNode each : mesh.nodes) {
            each.run();
            each.take(new MemberCommand.Follow(new Appointment(steward.identity.peerId(), "test")).toInput());
            node.take(new PeerCommand.Trust(each.identity.peerId(), each == steward ? 1 : 0).toInput());
        }
        mesh.runSeconds(400);
        assertFalse(money(mesh, WATCHED).isAwake());

        steward.take(new MemberCommand.Admit(neighbour).toInput());
        mesh.runSeconds(5);
        List<byte[]> journal = node.journal.readAll();
        for (List<byte[]> shorter : List.of(
                Peer.compacted(node.setup(), mesh.nowNanos, journal),
                JournalThinningTest.thinned(node, journal, journal.size()))) {
            assertEquals(1, PeerJournal.split(shorter).members().size());
            node.journal.replace(shorter);
            node.run();
            assertTrue(node.peer.members().isListed(mesh.peer(OWNER)));
        }
        mesh.runSeconds(180);
        assertTrue(money(mesh, WATCHED).isAwake());
        assertEquals(List.of(steward.identity.peerId()), money(mesh, WATCHED).jurors());

        steward.take(new MemberCommand.Remove(neighbour).toInput());
        mesh.runSeconds(400);
        assertFalse(money(mesh, WATCHED).isAwake());
    }

    @Test
    void aCompactedJournalGivesTheSameMoney() {
        PeerMesh mesh = mesh();
        mesh.runSeconds(4_000);
        PeerNode node = mesh.nodes.get(WATCHED);
        long believed = money(mesh, WATCHED).belief().believedMicros(mesh.peer(0), mesh.nowNanos / 1_000_000_000);
        node.journal.replace(Peer.compacted(node.setup(), mesh.nowNanos, node.journal.readAll()));
        node.run();
        assertEquals(Anchors.INTRODUCED_MICROS, believed);
        assertEquals(
                believed, money(mesh, WATCHED).belief().believedMicros(mesh.peer(0), mesh.nowNanos / 1_000_000_000));
        assertEquals(
                Anchors.INTRODUCED_MICROS, money(mesh, WATCHED).books().own().freeMicros(mesh.peer(WATCHED)));
    }

    @Test
    void whatCountedBeforeARestartCountsAtOnceAfterIt() {
        PeerMesh mesh = mesh();
        ByteString salt = ByteString.of(new byte[] {1});
        SessionKey gift = new SessionKey("00@2", SessionId.of(mesh.peer(OWNER), salt, mesh.hasher), "Consumer");
        mesh.trigger(OWNER, gift, "pay", salt, mesh.peer(WATCHED), new Value.Int(5_000_000));
        mesh.runSeconds(4_000);
        long free = money(mesh, WATCHED).books().own().freeMicros(mesh.peer(WATCHED));
        assertTrue(free >= Anchors.INTRODUCED_MICROS + 5_000_000);
        PeerNode node = mesh.nodes.get(WATCHED);
        for (String from : List.of("its journal", "a compacted one")) {
            node.run();
            assertEquals(free, money(mesh, WATCHED).books().own().freeMicros(mesh.peer(WATCHED)), from);
            node.journal.replace(Peer.compacted(node.setup(), mesh.nowNanos, node.journal.readAll()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNeighbourThatSaysNothingOfMoneyIsNoticedUntilItDoes(boolean connectsAnew) {
        PeerMesh mesh = mesh();
        LedgerSetup money = mesh.money;
        int neighbour = WATCHED + 1;
        mesh.money = null;
        mesh.nodes.get(neighbour).run();
        mesh.nodes.get(WATCHED).take(new PeerCommand.NeighbourJoined(mesh.peer(neighbour)).toInput());
        mesh.runSeconds(300);
        assertEquals(Set.of(mesh.peer(neighbour)), mesh.nodes.get(WATCHED).ofVersion1);
        mesh.money = money;
        mesh.nodes.get(neighbour).run();
        if (connectsAnew) {
            mesh.nodes.get(WATCHED).take(new PeerCommand.NeighbourJoined(mesh.peer(neighbour)).toInput());
        }
        mesh.runSeconds(120);
        assertEquals(Set.of(), mesh.nodes.get(WATCHED).ofVersion1);
    }

    @Test
    void aPeerWithMoneyBeginsNoLockOfVersionOne() {
        PeerMesh mesh = mesh();
        Hash session = mesh.lock(PeerMesh.PROVIDER, 10);
        mesh.runSeconds(30);
        assertEquals("", mesh.state(PeerMesh.CONSUMER, session, "Consumer"));
        assertTrue(mesh.nodes.get(PeerMesh.CONSUMER).sessionRefusals.contains(SessionRefusal.OVER));
    }

    /**
     * A provider whose folder was put back to a time before its consumer's last receipts would close the lock again, for less, and
     * two closings that differ prove a lie. Only those who have heard the first one can tell it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredBackupMakesALiarOfItsOwnerOnlyIfItAsksNobody(boolean asks) {
        PeerMesh mesh = mesh();
        PeerNode provider = mesh.nodes.get(PeerMesh.PROVIDER);
        Hash session = lock(mesh);
        SessionKey machine = new SessionKey("01@2", session, "Provider");
        mesh.runUntil(30, () -> provider.state(machine).equals("STARTING"));
        mesh.trigger(
                PeerMesh.PROVIDER,
                machine,
                "ready",
                mesh.machine().peerId(),
                ByteString.of(new byte[32]),
                new Text("198.51.100.1:1"));
        mesh.runSeconds(45);
        List<byte[]> backup = List.copyOf(provider.journal.readAll());
        mesh.runSeconds(20);
        mesh.trigger(OWNER, new SessionKey("01@2", session, "Consumer"), "stop", new Value.EnumMember("DONE"));
        mesh.runUntil(60, () -> provider.state(new SessionKey("02@2", session, "Provider"))
                .equals("CLOSED"));
        mesh.runSeconds(5);
        provider.restore(backup, 5, asks);
        mesh.runSeconds(asks ? 100 : 6);
        mesh.trigger(PeerMesh.PROVIDER, machine, "stop", new Value.EnumMember("PROVIDER_LEAVES"));
        mesh.runSeconds(100);
        assertEquals(!asks, money(mesh, WATCHED).belief().isExcluded(mesh.peer(PeerMesh.PROVIDER)));
    }

    /** Money is set aside for a provider. */
    private static Hash lock(PeerMesh mesh) {
        ByteString salt = ByteString.of(new byte[] {1});
        Hash session = SessionId.of(mesh.peer(OWNER), salt, mesh.hasher);
        mesh.trigger(
                OWNER,
                new SessionKey("00@2", session, "Consumer"),
                "lock",
                salt,
                mesh.peer(PeerMesh.PROVIDER),
                new Value.Int(5_000_000),
                new Value.Int(2_000_000),
                new Value.Timestamp(mesh.nowNanos / 1_000_000 + 3_600_000),
                ValueList.of());
        return session;
    }
}
