package io.omerta.sim.agents.node;

import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.language.model.Type;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.agents.decision.Argument;
import io.omerta.sim.agents.decision.Decision;
import io.omerta.sim.agents.decision.Domain;
import io.omerta.sim.agents.decision.LegalAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Lets an agent answer what its machines ask of the node. Who is asked the same again in one session, and sees the same,
 * says the same: a machine asks more often than it tells.
 */
final class Answers implements UnaryOperator<NativeLibrary> {
    /** The action of answering a question. */
    static final String ACTION = "answer";

    /** Names what the machine is told. */
    static final String VALUE = "value";

    /** Of what this question gives, an agent says how much its account can lock. */
    static final String NEXT_LOCK = "next_lock";

    /** Decides what a machine is told. */
    @FunctionalInterface
    interface Respondent {
        Value answer(Hash session, String function, List<PeerId> about, Value seen, LegalAction answer);
    }

    private final List<NativeModel> questions;
    private final Respondent respondent;
    private final Map<String, Value> said = new TreeMap<>();

    Answers(List<NativeModel> questions, Respondent respondent) {
        this.questions = List.copyOf(questions);
        this.respondent = respondent;
    }

    @Override
    public NativeLibrary apply(NativeLibrary senses) {
        NativeLibrary changed = senses;
        for (NativeModel question : questions) {
            changed = changed.changed(question.library(), question.name(), honest -> (at, arguments) -> {
                Value seen = honest.call(at, arguments);
                if (seen instanceof Struct next) {
                    List<Value> fields = new ArrayList<>(next.values());
                    int free = next.shape().indexOf("free");
                    fields.set(free, answer(at.session(), question, arguments, fields.get(free)));
                    return Struct.of(next.shape(), fields);
                }
                return seen instanceof Value.Absent ? seen : answer(at.session(), question, arguments, seen);
            });
        }
        return changed;
    }

    private Value answer(Hash session, NativeModel question, List<Value> arguments, Value seen) {
        String key = session + " " + question.name() + " " + seen;
        Value known = said.get(key);
        if (known == null) {
            List<PeerId> about = arguments.stream()
                    .filter(PeerId.class::isInstance)
                    .map(PeerId.class::cast)
                    .toList();
            known = respondent.answer(session, question.name(), about, seen, action(question, seen));
            said.put(key, known);
        }
        return known;
    }

    private static LegalAction action(NativeModel question, Value seen) {
        Domain domain =
                question.result() == Type.Scalar.BOOL ? new Domain.YesOrNo() : new Domain.Range(0, Long.MAX_VALUE / 4);
        return new LegalAction(
                ACTION,
                "Tell the machine what to believe; without a value, what the node sees",
                List.of(new LegalAction.Parameter(VALUE, domain, argument(seen))));
    }

    static Argument argument(Value seen) {
        return seen instanceof Value.Bool truth
                ? new Argument.Truth(truth.value())
                : new Argument.Whole(seen instanceof Value.Int number ? number.value() : 0);
    }

    /** What a decision tells the machine. */
    static Value said(Decision decision, Value seen) {
        Argument given = decision.arguments().get(VALUE);
        if (given instanceof Argument.Truth truth) {
            return new Value.Bool(truth.value());
        }
        return given instanceof Argument.Whole number ? new Value.Int(number.value()) : seen;
    }
}
