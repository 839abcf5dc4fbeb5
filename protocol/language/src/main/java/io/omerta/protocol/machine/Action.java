package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.BlockModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.jspecify.annotations.Nullable;

/** A compiled action of a transition. */
abstract class Action {
    abstract void run(Frame frame);

    static final class Assign extends Action {
        private final int slot;
        private final Node value;

        Assign(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        void run(Frame frame) {
            frame.assign(slot, value.value(frame));
        }
    }

    static final class AppendValue extends Action {
        private final int slot;
        private final Node value;

        AppendValue(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        void run(Frame frame) {
            frame.assign(slot, appended(frame.variable(slot), value, value.present(frame)));
        }
    }

    /** A list with one more element; {@code null} counts as the empty list. */
    static ValueList appended(Value list, Node at, Value element) {
        return list instanceof ValueList elements
                ? ListBuiltins.append(at, elements, element)
                : CompositeNode.list(at, new Value[] {element});
    }

    /** A payload as it is sent: signed if the message is. */
    static final class Payload {
        final MessageModel message;
        private final CompositeNode.RecordLiteral literal;
        private final @Nullable SignedBody signed;

        private final TypedCodec codec;

        /** Places after the fields of the literal. */
        private final int spare;

        /** @param signed null if the message is not */
        Payload(
                MessageModel message,
                CompositeNode.RecordLiteral literal,
                @Nullable SignedBody signed,
                TypedCodec codec) {
            this.message = message;
            this.literal = literal;
            this.signed = signed;
            this.codec = codec;
            this.spare = signed == null ? 0 : 1;
        }

        Value[] fields(Frame frame) {
            return literal.values(frame, spare);
        }

        /** What goes to one peer after the other is signed once. */
        @SuppressWarnings("ReferenceEquality")
        private boolean isRepeated(MachineEffect.Send last, Value[] fields) {
            boolean isSame = last.message() == message;
            for (int i = 0; isSame && i < fields.length - spare; i++) {
                isSame = Value.areEqual(fields[i], last.body().get(i));
            }
            return isSame;
        }

        /** The checker has made sure that the fields are of their types. */
        Struct body(Frame frame, Value[] fields) {
            if (frame.results != null
                    && frame.effect(frame.effectCount() - 1) instanceof MachineEffect.Send last
                    && isRepeated(last, fields)) {
                return last.body();
            }
            try {
                if (signed != null) {
                    signed.sign(fields, frame.surroundings);
                }
                return codec.ofTyped(fields);
            } catch (UnanswerableException refusal) {
                throw AnswerType.unanswerable(literal, refusal);
            } catch (IllegalArgumentException refusal) {
                throw literal.tooLarge(refusal);
            }
        }
    }

    static final class Send extends Action {
        private final Node target;
        private final Payload payload;

        Send(Node target, Payload payload) {
            this.target = target;
            this.payload = payload;
        }

        @Override
        void run(Frame frame) {
            send(frame, target.present(frame), payload.fields(frame));
        }

        void send(Frame frame, Value to, Value[] content) {
            frame.add(new MachineEffect.Send((PeerId) to, payload.message, payload.body(frame, content)));
        }
    }

    static final class Broadcast extends Action {
        private final Node recipients;
        private final Payload payload;

        Broadcast(Node recipients, Payload payload) {
            this.recipients = recipients;
            this.payload = payload;
        }

        @Override
        void run(Frame frame) {
            send(frame, (ValueList) recipients.present(frame), payload.fields(frame));
        }

        void send(Frame frame, ValueList to, Value[] content) {
            ValueList peers = ListBuiltins.firsts(to);
            Struct body = payload.body(frame, content);
            Value self = frame.surroundings.self();
            for (int i = 0; i < peers.size(); i++) {
                PeerId peer = (PeerId) peers.get(i);
                if (!peer.equals(self)) {
                    frame.add(new MachineEffect.Send(peer, payload.message, body));
                }
            }
        }
    }

    static final class AppendBlock extends Action {
        private final BlockModel block;
        private final CompositeNode.RecordLiteral payload;

        AppendBlock(BlockModel block, CompositeNode.RecordLiteral payload) {
            this.block = block;
            this.payload = payload;
        }

        @Override
        void run(Frame frame) {
            append(frame, payload.value(frame));
        }

        void append(Frame frame, Struct body) {
            frame.mayAppendOrFault = true;
            frame.add(new MachineEffect.Append(block, body));
        }
    }
}
