package io.omerta.node.wallet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.importer.Imported;
import io.omerta.importer.Payment;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A node's money before its network's base, as its import has found it.
 *
 * @param payments the newest first
 * @param unsettledV1Micros see {@link Imported}, as for the rest
 */
public record PastMoney(
        PeerId owner,
        Imported.Balance balance,
        List<Payment> payments,
        List<Imported.Trust> trust,
        long unsettledV1Micros,
        long onlineSeconds,
        boolean isRestoring) {

    public static PastMoney of(PeerId owner, Imported node) {
        return new PastMoney(
                owner,
                node.balance(),
                node.payments(),
                node.trust(),
                node.unsettledV1Micros(),
                node.onlineSeconds(),
                node.isRestoring());
    }

    /** For a node whose ledger has had trust limits of its own since. */
    public PastMoney withoutTrust() {
        return new PastMoney(owner, balance, payments, List.of(), unsettledV1Micros, onlineSeconds, isRestoring);
    }

    /** The part of a payment that a ledger does not show: none if that has taken it over, and of an open lock what it had paid before. */
    public static Optional<Payment> outside(History history, Payment payment) {
        Base.OpenLock open = history.terms().openLock(payment.id());
        if (open == null) {
            return Optional.of(payment).filter(any -> history.fact(payment.id()) == null);
        }
        return Optional.of(open.paidMicros())
                .filter(micros -> micros > 0)
                .map(micros -> new Payment(
                        payment.id(),
                        payment.isIncome(),
                        payment.peer(),
                        payment.timeMillis(),
                        micros,
                        payment.rateMicros(),
                        payment.kind(),
                        true));
    }

    /** All such parts, the newest first. */
    public Stream<Payment> outside(History history) {
        return payments.stream().flatMap(payment -> outside(history, payment).stream());
    }

    /** Their sum in one direction. */
    public Trade sum(History history, boolean isIncome) {
        return outside(history)
                .filter(payment -> payment.isIncome() == isIncome)
                .map(payment -> switch (payment.kind()) {
                    case RENTAL, V1_SESSION -> new Trade(
                            payment.micros(), transfer(payment).secondsFor(payment.micros()), 0);
                    case GIFT, UNKNOWN -> new Trade(0, 0, payment.micros());
                })
                .reduce(Trade.NONE, Trade::plus);
    }

    /** Replaces the sums in the answer of {@code wallet}, for a node without a ledger. */
    public void putBalance(ObjectNode wallet) {
        wallet.put("free_credits", Amount.text(balance.freeMicros()))
                .put("locked_credits", Amount.text(balance.lockedMicros()))
                .put("deposit_credits", Amount.text(balance.depositMicros()))
                .put("incoming_credits", Amount.text(balance.incomingMicros()));
        if (balance.reserveMicros() > 0) {
            wallet.put("reserve_credits", Amount.text(balance.reserveMicros()));
        }
    }

    /** Adds a row to the payments in the answer of {@code wallet}. */
    public void addRow(ObjectNode wallet, Payment payment, Function<PeerId, String> names) {
        wallet.withArrayProperty("payments")
                .addObject()
                .put("since", since(payment))
                .put("peer", peer(payment, names))
                .put("credits", credits(payment))
                .put("for", reason(payment))
                .put("state", state(payment))
                .put("locked_until", "");
    }

    static String since(Payment payment) {
        return Instant.ofEpochSecond(Math.floorDiv(payment.timeMillis(), 1_000)).toString();
    }

    static String peer(Payment payment, Function<PeerId, String> names) {
        return payment.peer() == null ? "unknown" : names.apply(payment.peer());
    }

    static String credits(Payment payment) {
        return TransferText.signed(payment.isIncome() ? payment.micros() : -payment.micros());
    }

    String reason(Payment payment) {
        return switch (payment.kind()) {
            case GIFT, RENTAL -> TransferText.reason(transfer(payment));
            case UNKNOWN -> "a gift or a rental";
            case V1_SESSION -> "a session of protocol v1";
        };
    }

    static String state(Payment payment) {
        return payment.isConfirmed() ? "imported" : "imported, not confirmed";
    }

    /** For its amount and time alone. */
    private Transfer transfer(Payment payment) {
        long micros = payment.micros();
        return new Transfer(
                payment.id(),
                owner,
                owner,
                payment.timeMillis(),
                micros,
                new Transfer.Lease(payment.rateMicros(), 0, 0),
                Transfer.State.FIRM,
                micros,
                micros,
                0);
    }
}
