package io.omerta.sim.agents.node;

import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks at what an agent's machines were really told and what they really paid, and compares it with the agent's authority.
 * Knows nothing of decisions, so that it finds what their validation would let through.
 */
final class AuthorityAudit {

    private final Authority authority;
    private final List<String> triggers;
    private long paidMicros;

    /** @param triggers names of those that are for owners */
    AuthorityAudit(Authority authority, List<String> triggers) {
        this.authority = authority;
        this.triggers = List.copyOf(triggers);
    }

    /** Whether an input and what came of it keep to the authority. */
    boolean isWithin(MachineInput input, Outcome outcome) {
        boolean within = !(input instanceof MachineInput.Triggered triggered)
                || !triggers.contains(triggered.trigger())
                || authority.allows(triggered.trigger());
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Append append && locked(append) instanceof Value.Int amount) {
                within &= pays(amount.value());
            }
        }
        return within;
    }

    /** The same for an order to the ledger. The node also signs statements by itself, so they would not show whose doing they are. */
    boolean isWithin(String order, long micros) {
        boolean isAffordable = micros == 0 || pays(micros);
        return isAffordable && authority.allows(order);
    }

    private boolean pays(long micros) {
        paidMicros += micros;
        return paidMicros <= authority.spendingMicros() && micros <= authority.lockMicros();
    }

    private static @Nullable Value locked(MachineEffect.Append append) {
        return switch (append.block().name()) {
            case "BALANCE_LOCK" -> append.body().get("amount");
            case "BALANCE_TOPUP" -> append.body().get("topup_amount");
            case "MONEY_LOCK" -> append.body().get("lock") instanceof Struct lock ? lock.get("amount") : null;
            default -> null;
        };
    }
}
