package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.BlockModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import org.jspecify.annotations.Nullable;

/** A compiled action of a transition. */
abstract class Action {
    abstract void run(Frame frame);

    /** Writes what does the same. */
    abstract void write(Code code);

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

        @Override
        void write(Code code) {
            code.frame().push(slot).value(value).call(Frame.class, "assign");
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

        @Override
        void write(Code code) {
            code.frame().push(slot).frame().push(slot).call(Frame.class, "variable");
            code.constant(value).present(value).call(Action.class, "appended").call(Frame.class, "assign");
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

        /** @param signed null if the message is not */
        Payload(MessageModel message, CompositeNode.RecordLiteral literal, @Nullable SignedBody signed) {
            this.message = message;
            this.literal = literal;
            this.signed = signed;
        }

        Struct body(Frame frame, Struct content) {
            if (signed == null) {
                return content;
            }
            Surroundings surroundings = frame.surroundings;
            try {
                Signature signature = surroundings.sign(surroundings.hash(SignedBody.DOMAIN, content));
                return signed.sign(content, signature, literal);
            } catch (UnanswerableException refusal) {
                throw AnswerType.unanswerable(literal, refusal);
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
            send(frame, target.present(frame), payload.literal.value(frame));
        }

        @Override
        void write(Code code) {
            code.constant(this).frame().present(target).value(payload.literal).call(Send.class, "send");
        }

        void send(Frame frame, Value to, Struct content) {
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
            send(frame, (ValueList) recipients.present(frame), payload.literal.value(frame));
        }

        @Override
        void write(Code code) {
            code.constant(this).frame().list(recipients).value(payload.literal).call(Broadcast.class, "send");
        }

        void send(Frame frame, ValueList to, Struct content) {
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

        @Override
        void write(Code code) {
            code.constant(this).frame().value(payload).call(AppendBlock.class, "append");
        }

        void append(Frame frame, Struct body) {
            frame.add(new MachineEffect.Append(block, body));
        }
    }
}
