package io.omerta.sim.network.protocol;

import io.omerta.protocol.explore.setup.Cast;
import io.omerta.protocol.explore.setup.ValueReader;
import io.omerta.protocol.language.model.TriggerModel;
import io.omerta.protocol.language.source.Spelling;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineSpec;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.Collection;
import java.util.List;

/**
 * A call of a trigger, written as for the explorer: {@code Consumer.lock(Provider, 100)}.
 *
 * @param text as written
 * @param role whose trigger it is
 * @param member which of its members is called, from 1; 0 for each of them
 * @param trigger the trigger
 * @param afterNanos time from the beginning of the session to the first call
 * @param everyNanos mean time between calls; 0 for one call
 */
record HostCall(String text, String role, int member, TriggerModel trigger, long afterNanos, long everyNanos) {
    /** @throws IllegalArgumentException if the text is no call of a trigger that the transaction has */
    static HostCall of(TransactionSpec transaction, Cast cast, String text, long afterNanos, long everyNanos) {
        ValueReader reader = new ValueReader(cast, text);
        String caller = reader.next("the name of a role");
        int bracket = caller.indexOf('[');
        String role = bracket < 0 ? caller : caller.substring(0, bracket);
        int member = bracket < 0 ? 0 : Integer.parseInt(caller.substring(bracket + 1, caller.length() - 1));
        List<String> roles = transaction.machines().stream()
                .map(machine -> machine.model().name())
                .toList();
        if (!roles.contains(role)) {
            throw unknown("role", role, roles);
        }
        if (bracket >= 0 && cast.member(caller) == null) {
            throw new IllegalArgumentException("\"" + text + "\": there is no " + caller + "; the members are "
                    + String.join(", ", cast.members()));
        }
        MachineSpec machine = transaction.machine(role);
        reader.expect(".");
        String name = reader.next("the name of a trigger");
        TriggerModel trigger = machine.model().triggers().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(
                        "trigger of " + role,
                        name,
                        machine.model().triggers().stream()
                                .map(TriggerModel::name)
                                .toList()));
        HostCall call = new HostCall(text, role, member, trigger, afterNanos, everyNanos);
        call.input(cast);
        return call;
    }

    private static IllegalArgumentException unknown(String what, String name, Collection<String> known) {
        List<String> near = Spelling.suggest(name, known);
        return new IllegalArgumentException("there is no " + what + " " + name
                + (near.isEmpty()
                        ? known.isEmpty() ? "" : "; there are " + String.join(", ", known)
                        : "; did you mean " + String.join(" or ", near) + "?"));
    }

    boolean isFor(Member candidate) {
        return role.equals(candidate.role())
                && (member == 0 || candidate.session.of(role).indexOf(candidate) == member - 1);
    }

    /** The call with the values that its words have now. */
    MachineInput.Triggered input(Cast cast) {
        ValueReader reader = new ValueReader(cast, text);
        reader.next("the name of a role");
        reader.expect(".");
        reader.next("the name of a trigger");
        return new MachineInput.Triggered(trigger.name(), reader.arguments(trigger));
    }
}
