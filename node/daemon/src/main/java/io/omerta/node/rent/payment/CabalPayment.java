package io.omerta.node.rent.payment;

import io.omerta.node.peer.LivePeer;
import io.omerta.node.rent.RentException;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Pays as the first version of the transactions does: a cabal locks the funds, attests the session and divides them. */
public final class CabalPayment implements Payment {
    private static final String CONSUMER = "Consumer";
    private static final String LOCK = ShippedTransactions.ESCROW_LOCK.id();
    private static final String SESSION = ShippedTransactions.CABAL_ATTESTATION.id();
    private static final String SETTLEMENT = ShippedTransactions.SETTLEMENT.id();

    private static final Set<String> WANTED = Set.of("COMPLETED_NORMAL", "CONSUMER_REQUEST");

    private static final Map<String, String> REASONS = Map.of(
            "PROVIDER_VOLUNTARY", ProviderFaults.LEFT,
            "VM_DIED", "the VM has ended by itself, or its provider's node has stopped",
            "TIMEOUT", "the time was over",
            "CONSUMER_MISUSE", "the VM was misused",
            "ALLOCATION_FAILED", "the provider did not create the VM in time",
            "CONNECTIVITY_FAILED", ProviderFaults.UNWITNESSED);

    private final LivePeer peer;

    public CabalPayment(LivePeer peer) {
        this.peer = peer;
    }

    @Override
    public void begin(Purchase purchase) {
        trigger(
                new SessionKey(LOCK, purchase.session(), CONSUMER),
                "initiate_lock",
                purchase.salt(),
                purchase.provider(),
                new Value.Int(purchase.amountMicros()),
                new Value.Int(purchase.microsPerHour()));
    }

    private void trigger(SessionKey session, String trigger, Value... arguments) {
        if (!peer.command(new SessionCommand.Trigger(session, trigger, List.of(arguments)))) {
            throw new RentException("the node is too busy to take a command; try again in a moment");
        }
    }

    @Override
    public Standing standing(Hash session) {
        Configuration attestation = machine(SESSION, session);
        Configuration settlement = machine(SETTLEMENT, session);
        if (settlement != null && !settlement.state().initial()) {
            boolean over = settlement.state().terminal();
            long paid = settlement.variable("settlement") instanceof Struct bill
                    ? number(bill, "payment") + number(bill, "burn")
                    : 0;
            return new Standing(over ? Stage.OVER : Stage.SETTLING, reason(attestation), paid);
        }
        if (attestation != null && !attestation.state().initial()) {
            return switch (attestation.state().name()) {
                case "WAITING_FOR_VM" -> new Standing(Stage.LOCKED, "", 0);
                case "CONNECTED" -> new Standing(Stage.RUNNING, "", 0);
                case "RELEASED" -> new Standing(Stage.OVER, "the session never began, and the money is free again", 0);
                default -> new Standing(Stage.SETTLING, reason(attestation), 0);
            };
        }
        Configuration lock = machine(LOCK, session);
        if (lock != null && lock.state().terminal()) {
            String why = lock.variable("reject_reason") instanceof Text text ? text.text() : "";
            return new Standing(Stage.OVER, why.isEmpty() ? "the lock failed" : why, 0);
        }
        return new Standing(Stage.LOCKING, "", 0);
    }

    /** Why a session has ended, if not because its consumer wanted it. */
    private static String reason(@Nullable Configuration attestation) {
        Value reason = attestation == null ? null : attestation.variable("reason");
        return reason instanceof Value.EnumMember member && !WANTED.contains(member.name())
                ? REASONS.getOrDefault(member.name(), member.name())
                : "";
    }

    private static long number(Struct struct, String field) {
        return struct.get(field) instanceof Value.Int number ? number.value() : 0;
    }

    private @Nullable Configuration machine(String transaction, Hash session) {
        return peer.book()
                .machine(new SessionKey(transaction, session, CONSUMER))
                .orElse(null);
    }

    @Override
    public void end(Hash session) {
        if (standing(session).stage() == Stage.RUNNING) {
            trigger(
                    new SessionKey(SESSION, session, CONSUMER),
                    "request_cancel",
                    new Value.EnumMember("COMPLETED_NORMAL"));
        }
    }
}
