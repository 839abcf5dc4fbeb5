package io.omerta.sim.network.protocol;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.language.model.VariableModel;
import io.omerta.protocol.language.source.Spelling;
import io.omerta.protocol.machine.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Something of a protocol that is counted. */
sealed interface Count {
    /** Of its metrics, which begin with {@code protocol.}. */
    String name();

    /** As people write it. */
    String what();

    /**
     * Machines that come into a state: how many, when, and for how long.
     *
     * @param isLast whether they stay there for ever
     */
    record Arrivals(String name, String role, String state, boolean isLast) implements Count {
        static Arrivals of(String name, ActorModel actor, StateModel state) {
            return new Arrivals(name, actor.name(), state.name(), state.terminal());
        }

        @Override
        public String what() {
            return role + "." + state;
        }

        boolean concerns(Member member, String in) {
            return state.equals(in) && role.equals(member.role());
        }
    }

    /** Messages that are sent. */
    record Messages(String name, String what) implements Count {}

    /** A number that machines keep, as it is when their session or the run ends. */
    record Variable(String name, String role, String what, String variable, boolean isDuration) implements Count {}

    /** Without a choice: every state in which a machine ends. */
    static List<Count> ends(TransactionSpec transaction) {
        List<Count> ends = new ArrayList<>();
        for (ActorModel actor : transaction.model().actors()) {
            for (StateModel state : actor.states()) {
                if (state.terminal()) {
                    ends.add(Arrivals.of((actor.name() + "." + state.name()).toLowerCase(Locale.ROOT), actor, state));
                }
            }
        }
        return ends;
    }

    /**
     * What a text names: {@code Role.STATE}, {@code Role.variable} or {@code MESSAGE}.
     *
     * @throws IllegalArgumentException if there is no such thing
     */
    static Count of(TransactionSpec transaction, String name, String text) {
        if (transaction.message(text) != null) {
            return new Messages(name, text);
        }
        List<String> known = new ArrayList<>();
        for (ActorModel actor : transaction.model().actors()) {
            for (StateModel state : actor.states()) {
                known.add(actor.name() + "." + state.name());
                if (text.equals(known.get(known.size() - 1))) {
                    return Arrivals.of(name, actor, state);
                }
            }
            for (VariableModel variable : actor.variables()) {
                if (isNumber(variable.type())) {
                    known.add(actor.name() + "." + variable.name());
                    if (text.equals(known.get(known.size() - 1))) {
                        return new Variable(
                                name, actor.name(), text, variable.name(), variable.type() == Type.Scalar.DURATION);
                    }
                }
            }
        }
        transaction.model().messages().forEach(message -> known.add(message.name()));
        List<String> near = Spelling.suggest(text, known);
        throw new IllegalArgumentException("\"" + text + "\" is not a state, number or message of the protocol; "
                + (near.isEmpty()
                        ? "there are " + String.join(", ", known)
                        : "did you mean " + String.join(" or ", near) + "?"));
    }

    private static boolean isNumber(Type type) {
        return type == Type.Scalar.INT
                || type == Type.Scalar.UINT
                || type == Type.Scalar.FIXED
                || type == Type.Scalar.DURATION;
    }
}
