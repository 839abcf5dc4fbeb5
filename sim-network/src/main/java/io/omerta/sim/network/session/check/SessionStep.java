package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A machine of an honest node took an input. Not to be kept: the machine goes on, and {@link #outcome} is what stays.
 *
 * @param timeNanos virtual time
 * @param before the machine before the step, null if it had not begun
 * @param session gives the honest machines of its session and transaction, by role, this one included
 */
public record SessionStep(
        long timeNanos,
        int node,
        PeerId peer,
        SessionKey key,
        Step step,
        @Nullable MachineView before,
        Supplier<Map<String, List<Instance>>> session) {
    private static final int REASON_CHARACTERS_MAX = 100;

    /** The message in which witnesses tell what they have decided. */
    public static final String LOCK_RESULT = "LOCK_RESULT_FOR_SIGNATURE";

    /** Of a step from one configuration to another. */
    public SessionStep(
            long timeNanos,
            int node,
            PeerId peer,
            SessionKey key,
            MachineInput input,
            Outcome outcome,
            @Nullable Configuration before,
            Supplier<Map<String, List<Instance>>> session) {
        this(
                timeNanos,
                node,
                peer,
                key,
                Step.of(before == null ? outcome.next() : before, input, outcome),
                before,
                session);
    }

    public MachineInput input() {
        return step.input();
    }

    public List<MachineEffect> effects() {
        return step.effects();
    }

    /** The machine after the step. */
    public MachineView machine() {
        return step.after();
    }

    public String state() {
        return machine().state().name();
    }

    /** Whether the machine came into its state by this step. */
    public boolean isArrival() {
        return before == null || before.stateNumber() != machine().stateNumber();
    }

    /** Whether the machine of a role came into a state by this step. */
    public boolean enters(String role, String state) {
        return isArrival() && state().equals(state) && key.role().equals(role);
    }

    /** Whether a party of version 1 has recorded the settlement for good by this step, gladly or not. */
    public boolean settles(String role) {
        return isOf("02") && (enters(role, "SETTLED") || enters(role, "SETTLED_UNDER_PROTEST"));
    }

    /** Whether its consumer gives a lock up by this step: it was not made, came too late, or could not be released. */
    public boolean failsLock() {
        if (isOf("00@2")) {
            return enters("Consumer", "FAILED") || enters("Consumer", "ABANDONED") || enters("Consumer", "UNWANTED");
        }
        return isOf("00") && (enters("Consumer", "FAILED") || enters("Consumer", "UNRELEASED"));
    }

    /** Why it does, in words. */
    public String lockFailure() {
        if (!(Variables.of(machine(), isOf("00") ? "reject_reason" : "reason") instanceof Text reason)) {
            return switch (state()) {
                case "ABANDONED" -> "the witnesses did not sign";
                case "UNWANTED" -> "signed when the offer had expired";
                default -> state();
            };
        }
        return reason.text()
                .codePoints()
                .filter(character -> !Character.isISOControl(character))
                .limit(REASON_CHARACTERS_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    public boolean isOf(String transaction) {
        return key.transaction().equals(transaction);
    }

    /** Whether it is of transaction 02 in protocol v2 or v3. */
    public boolean isOfClosing() {
        return ShippedTransactions.isClosing(key.transaction());
    }

    /** Whether a witness tells that its cabal has refused a lock. */
    public boolean isRefusal() {
        List<MachineEffect> effects = effects();
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof MachineEffect.Send send
                    && send.message().name().equals(LOCK_RESULT)
                    && send.body().get("result") instanceof Struct result
                    && result.get("decision") instanceof Struct decision
                    && decision.get("status") instanceof Value.EnumMember status
                    && status.name().equals("REJECTED")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        String from = before == null ? "" : before.state().name();
        return "node " + node + ", " + key + ", " + from + " -> " + state();
    }
}
