package io.omerta.protocol.money.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.catchup.DifferingJurors.Disagreement;
import io.omerta.protocol.money.journal.CatchUpEntry.LateClaim;
import io.omerta.protocol.money.ledger.WaitingChains;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * Why a node's balances may be wrong, for its owner.
 *
 * @param staleUntilSeconds until when it reports no balances after a long absence; 0 if it does not wait
 * @param deductedMicros what the jury has lately taken from its own account
 * @param excessMicros how far its ledger exceeds the money supply
 * @param blocked jurors and members whose locks are hours old, and wait for earlier ones that this node's jury does not report
 */
public record LedgerDoubts(
        long staleUntilSeconds,
        List<Disagreement> disagreements,
        long deductedMicros,
        long excessMicros,
        List<PeerId> blocked,
        Optional<LateClaim> lateClaim) {
    private static final long BLOCKED_SECONDS = 5L * MoneyTerms.HOUR;

    public static LedgerDoubts of(MoneyNode node) {
        long until = node.catchUp().staleUntilSeconds();
        return new LedgerDoubts(
                until > node.clockSeconds() ? until : 0,
                node.catchUp().disagreements(),
                node.catchUp().deductedMicros(),
                node.catchUp().excessMicros(),
                blocked(node),
                node.catchUp().lateClaims().largest());
    }

    private static List<PeerId> blocked(MoneyNode node) {
        WaitingChains waiting = node.ledger().waiting();
        List<PeerId> jurors = node.jurors();
        return waiting.locks().stream()
                .map(Statement::lock)
                .filter(lock -> lock.before() != null
                        && !node.books().isKnown(lock.before())
                        && !waiting.contains(lock.before()))
                .filter(lock -> node.clockSeconds() - lock.startSeconds() > BLOCKED_SECONDS)
                .filter(lock -> node.books().lastLock(lock.account()).stream()
                        .allMatch(last -> last.startSeconds() < lock.startSeconds()))
                .map(MoneyLock::account)
                .distinct()
                .filter(account -> node.risk().known().isListed(account) || jurors.contains(account))
                .filter(account -> !node.catchUp().isUnverified(account))
                .toList();
    }
}
