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
import io.omerta.protocol.wire.Text;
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

    /** Whether its consumer gives a lock up by this step. */
    public boolean failsLock() {
        return isOf("00@2") && enters("Consumer", "FAILED");
    }

    /** Why it does, in words. */
    public String lockFailure() {
        if (!(Variables.of(machine(), "reason") instanceof Text reason)) {
            return state();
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

    /** Whether it is of transaction 02. */
    public boolean isOfClosing() {
        return isOf(ShippedTransactions.CLOSING_V3.id());
    }

    @Override
    public String toString() {
        String from = before == null ? "" : before.state().name();
        return "node " + node + ", " + key + ", " + from + " -> " + state();
    }
}
