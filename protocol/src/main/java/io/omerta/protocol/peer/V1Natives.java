package io.omerta.protocol.peer;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.audit.EvidenceSink;
import io.omerta.protocol.audit.SeenChains;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.Sighting;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.health.BeaconPort;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeCall;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.RequestRates;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v1.AuditNatives;
import io.omerta.protocol.v1.BeaconNatives;
import io.omerta.protocol.v1.EscrowNatives;
import io.omerta.protocol.v1.HealthNatives;
import io.omerta.protocol.v1.QueryNatives;
import io.omerta.protocol.v1.account.Incomes;
import io.omerta.protocol.wire.ByteString;
import java.util.List;
import java.util.Optional;

/**
 * What a peer answers to the native functions of its transactions.
 *
 * @param seen takes note of chains that come with messages
 * @param evidence takes proofs
 */
record V1Natives(
        Peer.Setup setup,
        BeaconPort beacons,
        PeerKnowledge knowledge,
        SeenChains seen,
        ChainTrust trust,
        Incomes incomes,
        EvidenceSink evidence) {
    NativeLibrary library() {
        List<TransactionSpec> transactions = setup.transactions();
        TransactionSpec escrow = ShippedTransactions.ESCROW_LOCK.among(transactions);
        TransactionSpec settlement = ShippedTransactions.SETTLEMENT.among(transactions);
        NodeIdentity identity = setup.identity();
        SessionLimits limits = setup.limits().sessions();
        NativeLibrary library = ComputeNatives.added(
                EscrowNatives.library(escrow, settlement, identity, knowledge, incomes, limits), setup.compute());
        library = library.changed("omerta.ledger", "balance_at", balance -> (at, arguments) -> {
            note(at, (ByteString) arguments.get(0));
            return balance.call(at, arguments);
        });
        library = QueryNatives.added(
                RequestRates.added(library),
                escrow,
                settlement,
                identity,
                limits,
                new QueryNatives.Ports(knowledge, seen, trust, incomes, evidence, List.of()));
        // No chain is pruned yet: nothing is final but what is kept from its first block on.
        library = AuditNatives.added(
                library,
                escrow,
                settlement,
                identity,
                new AuditNatives.Ports(knowledge, trust, Optional::empty, evidence));
        library = BeaconNatives.added(library, beacons);
        for (TransactionSpec transaction : transactions) {
            if (ShippedTransactions.HEALTH_CHECK.is(transaction)) {
                library = HealthNatives.added(library, transaction, identity);
            }
        }
        return library;
    }

    /** Who keeps two chains shows one of them to witnesses alone: they are the first who can tell. */
    private void note(NativeCall at, ByteString chain) {
        if (ChainReference.of(chain) == null
                && at.segments()
                                .read(chain)
                                .map(segment -> seen.observe(segment, at.nowMillis()))
                                .orElse(null)
                        instanceof Sighting.Forked forked) {
            evidence.conflict(new ConflictProof.Fork(forked.evidence()));
        }
    }
}
