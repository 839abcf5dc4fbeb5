package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.SessionHarness.CONSUMER;
import static io.omerta.protocol.transaction.SessionHarness.PROVIDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.audit.Discrepancy;
import io.omerta.protocol.audit.DiscrepancyKind;
import io.omerta.protocol.audit.DiscrepancyProofs;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v1.account.CabalDraw;
import io.omerta.protocol.v1.account.EscrowReader;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What audits find in the settlements that chains record. */
class SettlementAuditTest {
    private final SettlementSession session = SettlementSession.ended(41).settled();
    private final DiscrepancyProofs proofs = new DiscrepancyProofs(
            AuditSession.ESCROW,
            SettlementSession.SETTLEMENT,
            new TestNode.TestTrust(),
            session.harness().hasher,
            session.harness().verifier);

    private List<Block> blocks(int node) {
        Chain chain = session.node(node).host.chain();
        return chain.page(0, chain.height()).blocks();
    }

    private Block block(int node, String type) {
        return blocks(node).stream()
                .filter(block -> block.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    /** A party's record of the settlement, as if it were by another lock. */
    private Block byAnotherLock(int node, String type) {
        Block genuine = block(node, type);
        Struct settlement = (Struct) Forge.field(genuine.body(), "settlement");
        Struct other = Forge.changed(settlement, "lock_hash", session.forge().hash(new Text("another lock")));
        return AuditForge.block(
                session.identity(node),
                genuine.height(),
                genuine.previous(),
                genuine.timeMillis(),
                Forge.changed(genuine.body(), "settlement", other));
    }

    private boolean isFound(DiscrepancyKind kind, int culprit, Block... blocks) {
        Optional<Discrepancy> found = proofs.of(kind, List.of(blocks));
        found.ifPresent(discrepancy -> assertEquals(session.identity(culprit).peerId(), discrepancy.culprit()));
        return found.isPresent();
    }

    @Test
    void genuineBlocksOfASettledSessionAreNoProofOfAnything() {
        List<Block> all = new ArrayList<>(blocks(CONSUMER));
        all.addAll(blocks(PROVIDER));
        for (DiscrepancyKind kind : DiscrepancyKind.values()) {
            for (Block one : all) {
                assertEquals(Optional.empty(), proofs.of(kind, List.of(one)));
                for (Block other : all) {
                    assertEquals(Optional.empty(), proofs.of(kind, List.of(one, other)));
                }
            }
        }
    }

    @Test
    void aPaymentByAnotherLockIsRefutedByTheConsumersLock() {
        Block lock = block(CONSUMER, "BALANCE_LOCK");
        assertTrue(isFound(
                DiscrepancyKind.COUNTERPARTY_MISMATCH, PROVIDER, lock, byAnotherLock(PROVIDER, "PAYMENT_RECEIVED")));
    }

    /** A lock of the same session and provider, on which witnesses have agreed whom its owner has made up. */
    private Block madeUpLock(NodeIdentity owner) {
        Block genuine = block(CONSUMER, "BALANCE_LOCK");
        List<NodeIdentity> friends =
                IntStream.range(1, 4).mapToObj(session.harness()::stranger).toList();
        Struct result = (Struct) Forge.field(genuine.body(), "result");
        Struct decision = Forge.changed(
                Forge.changed((Struct) Forge.field(result, "decision"), "consumer", owner.peerId()),
                "witnesses",
                ValueList.of(friends, NodeIdentity::peerId));
        Forge forge = new Forge(session.harness(), AuditSession.ESCROW, session.id());
        ValueList votes = ValueList.of(
                friends,
                friend -> forge.make(
                        friend,
                        "WITNESS_FINAL_VOTE",
                        "witness",
                        friend.peerId(),
                        "vote",
                        new Value.EnumMember("ACCEPT"),
                        "observed_balance",
                        new Value.Int(1_000),
                        "decision_hash",
                        forge.hash(decision)));
        Struct body = Forge.changed(
                genuine.body(), "result", Forge.changed(Forge.changed(result, "decision", decision), "votes", votes));
        return AuditForge.block(owner, genuine.height(), genuine.previous(), genuine.timeMillis(), body);
    }

    @Test
    void aLockByAnotherCabalProvesNothingOfTheProvider() {
        EscrowReader escrows =
                new EscrowReader(AuditSession.ESCROW, session.harness().hasher, session.harness().verifier);
        for (NodeIdentity owner : List.of(session.harness().stranger(0), session.identity(CONSUMER))) {
            Block lock = madeUpLock(owner);
            assertTrue(escrows.isLockBacked(lock));
            for (String type : List.of("SESSION_OPENED", "PAYMENT_RECEIVED")) {
                assertFalse(
                        isFound(DiscrepancyKind.COUNTERPARTY_MISMATCH, PROVIDER, lock, block(PROVIDER, type)), type);
            }
        }
    }

    @Test
    void aPaymentByAnotherLockIsRefutedByTheProvidersOwnRecordOfTheSession() {
        Block opened = block(PROVIDER, "SESSION_OPENED");
        assertTrue(
                isFound(DiscrepancyKind.VALUE_MISMATCH, PROVIDER, opened, byAnotherLock(PROVIDER, "PAYMENT_RECEIVED")));
    }

    @Test
    void aSettlementThatNoQuorumSignedIsRefutedByItself() {
        assertTrue(isFound(DiscrepancyKind.VALUE_MISMATCH, PROVIDER, byAnotherLock(PROVIDER, "PAYMENT_RECEIVED")));
        assertTrue(isFound(DiscrepancyKind.VALUE_MISMATCH, CONSUMER, byAnotherLock(CONSUMER, "BALANCE_UNLOCK")));
    }

    private CabalDraw.Finding drawn(Struct settlement, int chain) {
        SessionHarness harness = session.harness();
        return new CabalDraw(SettlementSession.SETTLEMENT, new TestNode.TestTrust(), harness.hasher, harness.verifier)
                .judge(settlement, blocks(chain));
    }

    @Test
    void whoReadsASettlementAndTheProvidersChainRepeatsTheDrawOfItsWitnesses() {
        Struct paid = session.paid();
        ValueList witnesses = (ValueList) Forge.field(paid, "witnesses");
        List<Value> others = new ArrayList<>(witnesses.elements());
        others.set(4, session.harness().stranger(3).peerId());
        assertEquals(CabalDraw.Finding.DRAWN, drawn(paid, PROVIDER));
        assertEquals(CabalDraw.Finding.UNKNOWN, drawn(paid, CONSUMER));
        assertEquals(
                CabalDraw.Finding.NOT_DRAWN, drawn(Forge.changed(paid, "witnesses", ValueList.of(others)), PROVIDER));
        assertEquals(
                CabalDraw.Finding.NOT_DRAWN,
                drawn(
                        Forge.changed(
                                paid,
                                "witnesses",
                                ValueList.of(witnesses.elements().subList(0, 4))),
                        PROVIDER));
        assertEquals(CabalDraw.Finding.NOT_DRAWN, drawn(Forge.changed(paid, "draw_seed", session.id()), PROVIDER));
        assertEquals(
                CabalDraw.Finding.UNKNOWN, drawn(Forge.changed(paid, "provider_checkpoint", session.id()), PROVIDER));
    }

    /** The provider's chain up to its payment, which is settled by friends of both parties. */
    private List<Block> paidByFriends() {
        List<Block> chain = blocks(PROVIDER);
        Block genuine = block(PROVIDER, "PAYMENT_RECEIVED");
        List<NodeIdentity> friends = IntStream.range(0, 5)
                .mapToObj(number -> session.harness().stranger(number))
                .toList();
        Forge forge = session.forge();
        Struct settlement = Forge.changed(
                session.paid(),
                "witnesses",
                ValueList.of(friends.stream().map(NodeIdentity::peerId).toList()));
        List<Struct> signatures = friends.stream()
                .map(friend -> forge.make(
                        friend,
                        "SETTLEMENT_SHARE",
                        "witness",
                        friend.peerId(),
                        "settlement_hash",
                        forge.hash(settlement)))
                .toList();
        Struct body = Forge.changed(
                Forge.changed(genuine.body(), "settlement", settlement), "signatures", ValueList.of(signatures));
        List<Block> paid = new ArrayList<>(chain.subList(0, chain.indexOf(genuine)));
        paid.add(AuditForge.block(
                session.identity(PROVIDER), genuine.height(), genuine.previous(), genuine.timeMillis(), body));
        return paid;
    }

    @Test
    void aPaymentByWitnessesWhomTheProvidersChainDoesNotDrawIsRefutedByThatChain() {
        List<Block> chain = paidByFriends();
        assertTrue(isFound(DiscrepancyKind.VALUE_MISMATCH, PROVIDER, chain.toArray(Block[]::new)));
        assertFalse(isFound(
                DiscrepancyKind.VALUE_MISMATCH,
                PROVIDER,
                blocks(PROVIDER).subList(0, chain.size()).toArray(Block[]::new)));
    }
}
