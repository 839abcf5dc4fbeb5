package io.omerta.sim.agents.adversary;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Header;
import io.omerta.protocol.envelope.Sealing;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.SignedBody;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import io.omerta.sim.network.session.behaviour.NodeParts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Does what another machine does, but says something else: fields of its messages are altered, and signed by the node as if
 * they were meant. What others have signed within a message it can leave out, repeat or put elsewhere, but not sign.
 */
public final class AlteringMachine implements Machine {
    private record Said(TransactionSpec transaction, MessageModel message, Hash session, Struct body) {}

    private final SeenStatements seen = new SeenStatements();
    private final boolean carries;
    private final Machine machine;
    private final List<Departure.Alter> lies;
    private final NodeParts parts;
    private final NodeIdentity liar;
    private final IntPredicate fellows;
    private final ObjIntConsumer<Envelope> altered;

    /** @param altered is told of each message that says something else, as it was meant, and of the peer that it goes to */
    public AlteringMachine(
            Machine machine,
            List<Departure.Alter> lies,
            NodeParts parts,
            IntPredicate fellows,
            ObjIntConsumer<Envelope> altered) {
        this.altered = altered;
        this.machine = machine;
        this.lies = List.copyOf(lies);
        this.carries = lies.stream().anyMatch(lie -> lie.twist() == Twist.CARRIED);
        this.parts = parts;
        this.liar = parts.identity();
        this.fellows = fellows;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (carries && input instanceof Input.MessageReceived received) {
            remember(parts.envelope(received.payload()));
        }
        machine.on(nowNanos, input, new ForwardedEffects(effects) {
            @Override
            public void send(int to, byte[] payload) {
                super.send(to, altered(to, payload));
            }
        });
    }

    private void remember(@Nullable Envelope envelope) {
        Said said = envelope == null ? null : read(envelope);
        if (said != null) {
            seen.see(said.session, said.body);
        }
    }

    /** Null for what is no message of the node's transactions. */
    private @Nullable Said read(Envelope envelope) {
        Header header = envelope.header();
        for (TransactionSpec transaction : parts.transactions()) {
            MessageModel message = transaction.message(header.message());
            if (transaction.model().id().equals(header.transaction())
                    && message != null
                    && transaction.codec(message.name()).decode(envelope.body()) instanceof Decoded.Accepted accepted
                    && accepted.value() instanceof Struct body) {
                return new Said(transaction, message, header.session(), body);
            }
        }
        return null;
    }

    private byte[] altered(int to, byte[] payload) {
        Envelope envelope = parts.envelope(payload);
        if (envelope == null) {
            return payload;
        }
        if (carries) {
            remember(envelope);
        }
        List<Departure.Alter> told = lies.stream()
                .filter(lie -> lie.selection().means(envelope, to, fellows))
                .toList();
        Said honest = told.isEmpty() ? null : read(envelope);
        Struct body = honest == null ? null : body(honest, told);
        if (honest == null || body == null) {
            return payload;
        }
        altered.accept(envelope, to);
        Header header = envelope.header();
        return parts.payload(new Sealing(header.transaction(), header.session(), liar.hasher(), liar.signer())
                .seal(
                        new MachineEffect.Send(header.recipient(), honest.message, body),
                        header.recipientRole(),
                        header.sequence()));
    }

    /** What is said instead, or null if that is the same, or nothing that the message can say. */
    private @Nullable Struct body(Said honest, List<Departure.Alter> told) {
        Struct body = honest.body;
        for (Departure.Alter lie : told) {
            String[] path = lie.field().split("\\.");
            Struct message = body;
            Value other = put(
                    body,
                    path,
                    0,
                    value -> lie.twist() == Twist.CARRIED
                            ? seen.instead(honest.session, path[path.length - 1], value)
                            : lie.twist().of(value, message, liar.hasher()));
            body = other instanceof Struct struct
                            && honest.transaction.codec(honest.message.name()).check(struct) == null
                    ? struct
                    : body;
        }
        return body.equals(honest.body) ? null : honest.message.signed() ? signed(body) : body;
    }

    /** A part of a message with a field altered; of a list, in its first element. */
    private static Value put(Value part, String[] path, int depth, UnaryOperator<Value> lie) {
        if (depth == path.length) {
            return lie.apply(part);
        }
        if (part instanceof ValueList list && list.size() > 0) {
            List<Value> elements = new ArrayList<>(list.elements());
            elements.set(0, put(elements.get(0), path, depth, lie));
            return ValueList.of(elements);
        }
        int field = part instanceof Struct struct ? struct.shape().indexOf(path[depth]) : -1;
        if (!(part instanceof Struct struct) || field < 0) {
            return part;
        }
        List<Value> values = new ArrayList<>(struct.values());
        values.set(field, put(values.get(field), path, depth + 1, lie));
        return Struct.of(struct.shape(), values);
    }

    private Struct signed(Struct body) {
        int declared = body.values().size() - 1;
        List<Value> values = new ArrayList<>(body.values().subList(0, declared));
        Struct content = Struct.of(
                StructShape.of(body.shape().name(), body.shape().fields().subList(0, declared)), values);
        values.add(liar.signer().sign(liar.hasher().hash(SignedBody.DOMAIN, content)));
        return Struct.of(body.shape(), values);
    }
}
