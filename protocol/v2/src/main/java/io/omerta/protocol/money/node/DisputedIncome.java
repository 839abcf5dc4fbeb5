package io.omerta.protocol.money.node;

import io.omerta.protocol.money.catchup.Disputes;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.OptionalLong;

/**
 * Income that this node confirms while a fifth of its jury confirms a conflicting lock: the payer spent the money on both sides of a
 * partition. Those jurors will never accept it, nor a payment that needs it.
 *
 * @param payments the disputed payments, oldest first
 * @param heldMicros the part of the balance that is spent only after {@link MoneyNode#releaseDisputed}
 * @param shortfallMicros the part that is spent already. Once anybody pays this node that much, both sides confirm its payments
 * @param deadlineSeconds the earliest deadline of the locks that need the shortfall, leaving out those that have passed. A payee whose
 *     deadline passes stays unpaid on the other side
 */
public record DisputedIncome(
        List<Payment> payments, long heldMicros, long shortfallMicros, OptionalLong deadlineSeconds) {
    /**
     * One disputed payment.
     *
     * @param jurors those who confirm a conflicting lock
     * @param isReleased whether the owner has allowed it to be spent
     */
    public record Payment(Hash lock, PeerId payer, long micros, List<PeerId> jurors, boolean isReleased) {
        public Payment {
            jurors = List.copyOf(jurors);
        }
    }

    public DisputedIncome {
        payments = List.copyOf(payments);
    }

    public static DisputedIncome of(MoneyNode node) {
        Disputes disputes = node.catchUp().disputes();
        List<Payment> payments = disputes.current().stream()
                .map(one -> new Payment(one.lock(), one.payer(), one.micros(), one.jurors(), one.isReleased()))
                .toList();
        return new DisputedIncome(
                payments, disputes.heldMicros(), disputes.shortfallMicros(), disputes.deadlineSeconds());
    }

    /** The sum of the disputed payments. */
    public long micros() {
        return payments.stream().mapToLong(Payment::micros).sum();
    }
}
