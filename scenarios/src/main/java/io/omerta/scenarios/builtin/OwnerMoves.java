package io.omerta.scenarios.builtin;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.language.model.TriggerModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.sim.agents.node.OwnerTriggers;
import io.omerta.sim.network.workload.SessionProtocol;
import java.util.ArrayList;
import java.util.List;

/**
 * What the owner of a node can tell its machines, and what he can answer them, as the compiled transactions declare it; each
 * as YAML of a step of a script.
 */
final class OwnerMoves {
    private static final List<String> DELAYS = List.of("0 s", "20 s", "6 min");

    private static final List<String> USUAL = List.of(
            "{do: allocate_vm, in_state: 01.Provider.VM_PROVISIONING, times: 1000}",
            "{do: request_cancel, in_state: 01.Consumer.CONNECTED, with: {reason: COMPLETED_NORMAL}, after: 10 min,"
                    + " times: 1000}");

    private OwnerMoves() {}

    static List<String> in(SessionProtocol protocol) {
        List<String> moves = new ArrayList<>();
        OwnerTriggers owner = new OwnerTriggers(protocol);
        List<String> actions = owner.actionNames();
        for (TransactionSpec transaction : protocol.transactions()) {
            for (ActorModel actor : transaction.model().actors()) {
                for (TriggerModel trigger : actor.triggers()) {
                    for (int state : actions.contains(trigger.name()) ? trigger.states() : List.<Integer>of()) {
                        if (!actor.states().get(state).initial()) {
                            String at = "in_state: " + transaction.model().id() + "." + actor.name() + "."
                                    + actor.states().get(state).name();
                            add(moves, trigger, at);
                        }
                    }
                }
            }
        }
        return moves;
    }

    /** What honest owners do, so that sessions come as far as the moves. */
    static List<String> usual(SessionProtocol protocol) {
        return protocol.transactions().size() > 1 ? USUAL : List.of();
    }

    /** An answer that an owner gives whatever he sees: the name of the question, and the step of his script. */
    record FalseAnswer(String question, String step) {}

    /** False answers to all questions of the machines. */
    static List<FalseAnswer> answers(SessionProtocol protocol) {
        List<FalseAnswer> answers = new ArrayList<>();
        List<String> questions = new OwnerTriggers(protocol).questionNames();
        for (TransactionSpec transaction : protocol.transactions()) {
            for (NativeModel question : transaction.model().natives()) {
                if (questions.contains(question.name())) {
                    List<String> values =
                            question.result() == Type.Scalar.BOOL ? List.of("true", "false") : List.of("0", "1000 cr");
                    values.forEach(value -> answers.add(new FalseAnswer(
                            question.name(),
                            "{do: answer, asked: " + question.name() + ", with: {value: " + value
                                    + "}, times: 1000}")));
                }
            }
        }
        return answers;
    }

    private static void add(List<String> moves, TriggerModel trigger, String at) {
        List<String> arguments = new ArrayList<>(List.of(""));
        for (VariableModel parameter : trigger.parameters()) {
            List<String> longer = new ArrayList<>();
            for (String value : values(parameter.type())) {
                arguments.forEach(before ->
                        longer.add(before + (before.isEmpty() ? "" : ", ") + parameter.name() + ": " + value));
            }
            arguments = longer.isEmpty() ? arguments : longer;
        }
        for (String with : arguments) {
            for (String delay : DELAYS) {
                moves.add("{do: " + trigger.name() + ", " + at + (with.isEmpty() ? "" : ", with: {" + with + "}")
                        + ", after: " + delay + "}");
            }
        }
    }

    private static List<String> values(Type type) {
        if (type instanceof Type.EnumOf members) {
            return members.members();
        }
        if (type == Type.Scalar.UINT) {
            return List.of("1 cr", "50 cr");
        }
        return type == Type.Scalar.STRING
                ? List.of("mining")
                : type == Type.Scalar.HASH ? List.of("lock_hash") : List.of();
    }
}
