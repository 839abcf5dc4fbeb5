package io.omerta.protocol.session;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * An input that changed a node, with what the node was told meanwhile: taken again in order, they lead to the same state.
 *
 * @param nowNanos the clock when it was taken
 * @param input other than a start
 * @param answers see {@link Answers#heard}
 */
record JournalEntry(long nowNanos, Input input, List<Value> answers) implements Parcel {
    private static final StructShape MESSAGE = StructShape.of("MESSAGE", "now", "answers", "from", "payload");
    private static final StructShape TIMER = StructShape.of("TIMER", "now", "answers", "timer");
    private static final StructShape COMMAND = StructShape.of("COMMAND", "now", "answers", "name", "argument");

    @Override
    public int length() {
        int without = toStruct(ByteString.EMPTY).encodedBytes();
        return input instanceof Input.MessageReceived message
                ? without
                        - ByteString.EMPTY.encodedBytes()
                        + ByteString.encodedBytes(message.parcel().length())
                : without;
    }

    @Override
    public byte[] bytes() {
        return CanonicalEncoder.encode(toStruct(
                input instanceof Input.MessageReceived message
                        ? ByteString.ofOwned(message.payload())
                        : ByteString.EMPTY));
    }

    private Struct toStruct(ByteString payload) {
        Value now = new Value.Int(nowNanos);
        Value heard = ValueList.of(answers);
        if (input instanceof Input.MessageReceived message) {
            return Struct.ofOwned(MESSAGE, now, heard, new Value.Int(message.from()), payload);
        }
        if (input instanceof Input.TimerFired timer) {
            return Struct.ofOwned(TIMER, now, heard, new Value.Int(timer.timer()));
        }
        if (input instanceof Input.Command command) {
            return Struct.ofOwned(
                    COMMAND, now, heard, new Text(command.name()), ByteString.ofOwned(command.argument()));
        }
        throw new IllegalArgumentException("a start is no input to be taken again");
    }

    /** @throws IllegalArgumentException if the bytes are no entry */
    static JournalEntry decode(byte[] bytes) {
        if (new CanonicalDecoder().decode(bytes) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof Struct struct
                && struct.get("now") instanceof Value.Int now
                && struct.get("answers") instanceof ValueList heard) {
            return new JournalEntry(now.value(), input(struct), heard.elements());
        }
        throw new IllegalArgumentException("the journal has an entry that is not of this version of the program");
    }

    private static Input input(Struct struct) {
        if (struct.shape().equals(MESSAGE)
                && struct.get(2) instanceof Value.Int from
                && struct.get(3) instanceof ByteString payload) {
            return new Input.MessageReceived((int) from.value(), payload.toByteArray());
        }
        if (struct.shape().equals(TIMER) && struct.get(2) instanceof Value.Int timer) {
            return new Input.TimerFired(timer.value());
        }
        if (struct.shape().equals(COMMAND)
                && struct.get(2) instanceof Text name
                && struct.get(3) instanceof ByteString argument) {
            return new Input.Command(name.text(), argument.toByteArray());
        }
        throw new IllegalArgumentException("the journal has an entry of unknown kind " + struct.shape());
    }
}
