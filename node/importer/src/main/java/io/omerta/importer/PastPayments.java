package io.omerta.importer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what a node has paid and earned, from its ledger and its chain. */
final class PastPayments {
    /** Bounds the signatures that are tried for one closing. */
    private static final int PAYERS_MAX = 256;

    /** A lock starts so long before it is signed. */
    private static final long BACKDATED_SECONDS = 60;

    private final OldLedger ledger;
    private final Statements statements;
    private final PeerId self;
    private final Map<Hash, Payment> payments = new LinkedHashMap<>();

    /** Who may have paid a lock that is pruned, the last one found first. */
    private final List<PeerId> payers;

    PastPayments(OldLedger ledger, Statements statements, Chain chain) {
        this.ledger = ledger;
        this.statements = statements;
        this.self = ledger.self().peerId();
        this.payers = new ArrayList<>(Stream.concat(ledger.trust().peers().stream(), ledger.books().accounts().stream())
                .distinct()
                .limit(PAYERS_MAX)
                .toList());
        Settlements settlements = new Settlements(ledger.self());
        OldSessions.forEachBlock(chain, block -> settlements.in(block).ifPresent(this::add));
        ledger.held().prunedDeals().forEach(this::addPruned);
        statements.ownDeals().forEach(this::add);
        statements.recorded().stream()
                .filter(block -> !payments.containsKey(block.lock()))
                .forEachOrdered(this::add);
    }

    private void add(Settlements.Settlement settled) {
        boolean isIncome = settled.provider().equals(self);
        payments.putIfAbsent(
                settled.session(),
                new Payment(
                        settled.session(),
                        isIncome,
                        isIncome ? settled.consumer() : settled.provider(),
                        settled.timeMillis(),
                        settled.paymentMicros() + (isIncome ? 0 : settled.burnMicros()),
                        0,
                        Payment.Kind.V1_SESSION,
                        true));
    }

    private void addPruned(HeldStatements.Held pruned) {
        HeardLock heard = pruned.heard;
        add(pruned.lock, heard != null && heard.confirmed.counts ? heard.confirmed.paidMicros : 0, true);
    }

    private void add(Lock lock) {
        HeardLock heard = ledger.books().lock(lock.id());
        if (heard == null) {
            boolean isOver = lock.keptUntilSeconds() < ledger.books().nowSeconds();
            add(
                    lock,
                    statements.signedMicros(lock),
                    isOver || !statements.closings(lock.id()).isEmpty());
            return;
        }
        long micros = statements.owedMicros(heard);
        HeardLock.Standing standing = heard.confirmed;
        add(
                lock,
                micros,
                standing.counts && standing.paidMicros >= micros && (standing.capMicros <= micros || standing.isOver));
    }

    private void add(Lock lock, long micros, boolean isConfirmed) {
        boolean isIncome = !lock.account().equals(self);
        payments.put(
                lock.id(),
                new Payment(
                        lock.id(),
                        isIncome,
                        isIncome ? lock.account() : lock.provider(),
                        1_000 * (lock.startSeconds() + BACKDATED_SECONDS),
                        micros,
                        lock.isGift() ? 0 : lock.rateMicros(),
                        lock.isGift() ? Payment.Kind.GIFT : Payment.Kind.RENTAL,
                        isConfirmed));
    }

    private void add(Statements.Recorded block) {
        Lock lock = statements.lock(block.lock());
        if (lock != null) {
            add(lock);
            return;
        }
        long micros = statements.closedMicros(block.lock()).orElse(0);
        PeerId peer = block.isIncome() ? payer(statements.closings(block.lock()).get(0)) : null;
        payments.put(
                block.lock(),
                new Payment(
                        block.lock(),
                        block.isIncome(),
                        peer,
                        block.timeMillis(),
                        micros,
                        0,
                        Payment.Kind.UNKNOWN,
                        true));
    }

    private @Nullable PeerId payer(Struct closing) {
        Signatures signatures = new Signatures(ledger.self());
        for (int i = 0; i < payers.size(); i++) {
            if (signatures.isPaidBy(payers.get(i), closing)) {
                Collections.rotate(payers.subList(0, i + 1), 1);
                return payers.get(0);
            }
        }
        return null;
    }

    /** The newest first. */
    List<Payment> all() {
        List<Payment> all = new ArrayList<>(payments.values());
        Collections.reverse(all);
        all.sort(Comparator.comparingLong(Payment::timeMillis).reversed());
        return List.copyOf(all);
    }

    /** What the node has earned less what it has spent in protocol v1. */
    long v1Micros() {
        return payments.values().stream()
                .filter(payment -> payment.kind() == Payment.Kind.V1_SESSION)
                .mapToLong(payment -> payment.isIncome() ? payment.micros() : -payment.micros())
                .sum();
    }
}
