package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.Builtin;
import io.omerta.protocol.language.model.EventModel;
import io.omerta.protocol.language.model.NativeModel;
import io.omerta.protocol.language.model.ParameterModel;
import io.omerta.protocol.language.model.Term;
import io.omerta.protocol.language.model.TransitionModel;
import io.omerta.protocol.language.tree.BinaryOperator;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says why a machine stays where it is: which guards are not true, part by part. For people who look at a run; no step needs
 * it. What only the node's host could answer, such as what its chain holds, is not asked again and stays open.
 */
public final class Reasons {
    private static final int TEXT_MAX = 160;

    private final Map<String, Value> parameters = new LinkedHashMap<>();
    private final Map<String, Integer> actors = new LinkedHashMap<>();

    /** Whether a part of a guard is true; open if only the host could tell. */
    public enum Truth {
        TRUE,
        FALSE,
        OPEN
    }

    /**
     * A part of a guard: all parts have to be true.
     *
     * @param text as it stands in the source
     * @param values what it compares, such as {@code amount = 5}; "" if there is nothing to tell
     */
    public record Part(String text, Truth truth, String values) {}

    /**
     * A transition that was not taken.
     *
     * @param line where it stands in the source
     * @param event what it waits for, such as the name of a message; "" if only for its guard
     * @param parts of its guard
     */
    public record Held(int line, String event, List<Part> parts) {
        public Held {
            parts = List.copyOf(parts);
        }

        /** A line for the transition, and one for each part of its guard with a sign before it. */
        public List<String> lines() {
            List<String> lines = new ArrayList<>();
            lines.add("line " + line + (event.isEmpty() ? "" : ", " + event) + " needs");
            for (Part part : parts) {
                String sign =
                        switch (part.truth()) {
                            case TRUE -> "✓ ";
                            case FALSE -> "✗ ";
                            case OPEN -> "? ";
                        };
                lines.add("  " + sign + part.text() + (part.values().isEmpty() ? "" : "   (" + part.values() + ")"));
            }
            return lines;
        }
    }

    public Reasons(TransactionSpec transaction) {
        for (ParameterModel parameter : transaction.model().parameters()) {
            parameters.put(parameter.name(), transaction.parameter(parameter.name()));
        }
        transaction.machines().forEach(machine -> actors.put(machine.model().name(), actors.size()));
    }

    /**
     * The transitions that an input could have led to, and those that wait for their guard alone.
     *
     * @param at the machine after the input, at rest
     * @param isRefused whether the input came to nothing because no guard was true
     * @param nowMillis the time of its host
     */
    public List<Held> of(Configuration at, MachineInput input, boolean isRefused, PeerId self, long nowMillis) {
        List<Held> held = new ArrayList<>();
        ActorModel actor = at.actor();
        for (TransitionModel transition : actor.transitions()) {
            boolean isHere = actor.states().get(transition.from()).equals(at.state());
            boolean isAsked = isRefused && isOn(transition.event(), input);
            if (isHere && (isAsked || transition.event() instanceof EventModel.Auto)) {
                held.add(held(transition, isAsked ? input : null, at, self, nowMillis));
            } else if (isHere && transition.event() instanceof EventModel.OnCollect collect) {
                held.add(gathered(transition, collect, at, self, nowMillis));
            }
        }
        return held;
    }

    private static boolean isOn(EventModel event, MachineInput input) {
        return event instanceof EventModel.OnMessage on
                        && input instanceof MachineInput.Received received
                        && on.message().equals(received.message())
                || event instanceof EventModel.OnTrigger trigger
                        && input instanceof MachineInput.Triggered triggered
                        && trigger.trigger().name().equals(triggered.trigger());
    }

    private Held held(
            TransitionModel transition, @Nullable MachineInput input, Configuration at, PeerId self, long nowMillis) {
        Frame frame = frame(transition, at, self, nowMillis);
        String event = "";
        if (input instanceof MachineInput.Received received) {
            event = received.message().name();
            frame.locals[0] = received.body();
            frame.sender = received.sender();
        } else if (input instanceof MachineInput.Triggered triggered) {
            event = triggered.trigger();
            for (int i = 0; i < triggered.arguments().size(); i++) {
                frame.locals[i] = triggered.arguments().get(i);
            }
        }
        List<Part> parts = new ArrayList<>();
        if (transition.guard() != null) {
            split(transition.guard(), frame, parts);
        }
        return new Held(transition.span().startPosition().line(), event, parts);
    }

    private Held gathered(
            TransitionModel transition, EventModel.OnCollect collect, Configuration at, PeerId self, long nowMillis) {
        Frame frame = frame(transition, at, self, nowMillis);
        int votes = at.variable(collect.votes()) instanceof ValueList list ? list.size() : 0;
        String needed = text(collect.threshold(), frame);
        Truth enough = needed.isEmpty() ? Truth.OPEN : votes >= Long.parseLong(needed) ? Truth.TRUE : Truth.FALSE;
        List<Part> parts = new ArrayList<>();
        parts.add(new Part("gathered " + votes + (needed.isEmpty() ? "" : " of " + needed), enough, ""));
        if (transition.guard() != null) {
            split(transition.guard(), frame, parts);
        }
        return new Held(
                transition.span().startPosition().line(), collect.message().name(), parts);
    }

    private static Frame frame(TransitionModel transition, Configuration at, PeerId self, long nowMillis) {
        Value[] locals = new Value[transition.locals()];
        Arrays.fill(locals, Value.Absent.INSTANCE);
        return new Frame(new Outsider(self, nowMillis), at.store, locals, List.of());
    }

    private void split(Term guard, Frame frame, List<Part> parts) {
        if (guard instanceof Term.Binary both && both.operator() == BinaryOperator.AND) {
            split(both.left(), frame, parts);
            split(both.right(), frame, parts);
            return;
        }
        String text = written(guard);
        Truth truth;
        try {
            truth = compiled(guard).truth(frame) ? Truth.TRUE : Truth.FALSE;
        } catch (EvaluationFault | UnanswerableException unknown) {
            truth = Truth.OPEN;
        }
        parts.add(new Part(text, truth, truth == Truth.OPEN ? "" : values(guard, frame)));
    }

    private String values(Term guard, Frame frame) {
        if (!(guard instanceof Term.Binary comparison) || !comparison.operator().isComparison()) {
            return "";
        }
        List<String> values = new ArrayList<>();
        for (Term side : List.of(comparison.left(), comparison.right())) {
            String value = side instanceof Term.Constant ? "" : text(side, frame);
            if (!value.isEmpty()) {
                values.add(written(side) + " = " + shortened(value));
            }
        }
        return String.join(", ", values);
    }

    private static String written(Term term) {
        return shortened(term.span().text().strip().replaceAll("\\s+", " "));
    }

    private static String shortened(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + " ...";
    }

    /** A value as text; "" if only the host could tell. */
    private String text(Term term, Frame frame) {
        try {
            return compiled(term).value(frame).toString();
        } catch (EvaluationFault | UnanswerableException unknown) {
            return "";
        }
    }

    private Node compiled(Term term) {
        return new TermCompiler(parameters, actors).compile(term);
    }

    /** Somebody who sees a machine from outside: knows the time, and nothing that its host is asked for. */
    private record Outsider(PeerId self, long nowMillis) implements Surroundings {
        private static UnanswerableException unknown() {
            return new UnanswerableException("only the host of the machine knows");
        }

        @Override
        public Hash session() {
            throw unknown();
        }

        @Override
        public ByteString randomBytes(int count) {
            throw unknown();
        }

        @Override
        public Hash hash(HashDomain domain, Value value) {
            throw unknown();
        }

        @Override
        public Signature sign(Hash hash) {
            throw unknown();
        }

        @Override
        public boolean verify(PeerId signer, Hash hash, Signature signature) {
            throw unknown();
        }

        @Override
        public Value ask(Builtin builtin, List<Value> arguments) {
            throw unknown();
        }

        @Override
        public Value call(NativeModel function, List<Value> arguments) {
            throw unknown();
        }
    }
}
