package io.omerta.node.recording;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.Fingerprint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * One input of a machine and what became of it.
 *
 * @param nowNanos the clock that the machine was told
 * @param heard what its ports told it, in order
 * @param effects hash of its effects, see {@link EffectsDigest}
 * @param state that it came to
 */
record Step(long nowNanos, Input input, List<byte[]> heard, byte[] effects, Fingerprint state) {
    private static final int DIGEST_BYTES = 32;

    private static final byte START = 1;
    private static final byte MESSAGE = 2;
    private static final byte TIMER = 3;
    private static final byte COMMAND = 4;

    Step {
        heard = List.copyOf(heard);
    }

    /** The encoding; of a start without its journal, which the recording holds before it. */
    byte[] encode() {
        byte[] name =
                input instanceof Input.Command command ? command.name().getBytes(StandardCharsets.UTF_8) : new byte[0];
        byte[] content = content();
        int bytes = 1 + 5 * Long.BYTES + DIGEST_BYTES + 3 * Integer.BYTES + name.length + content.length;
        for (byte[] answer : heard) {
            bytes += Integer.BYTES + answer.length;
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes).put(kind()).putLong(nowNanos);
        buffer.put(effects).putLong(state.high()).putLong(state.low()).putLong(number());
        put(buffer, name);
        put(buffer, content);
        buffer.putInt(heard.size());
        heard.forEach(answer -> put(buffer, answer));
        byte[] encoded = new byte[buffer.position()];
        buffer.flip().get(encoded);
        return encoded;
    }

    private byte kind() {
        if (input instanceof Input.Start) {
            return START;
        } else if (input instanceof Input.MessageReceived) {
            return MESSAGE;
        }
        return input instanceof Input.TimerFired ? TIMER : COMMAND;
    }

    private long number() {
        if (input instanceof Input.MessageReceived message) {
            return message.from();
        }
        return input instanceof Input.TimerFired timer ? timer.timer() : 0;
    }

    private byte[] content() {
        if (input instanceof Input.MessageReceived message) {
            return message.payload();
        }
        return input instanceof Input.Command command ? command.argument() : new byte[0];
    }

    /**
     * @param journal of a start
     * @throws java.nio.BufferUnderflowException if bytes are missing
     */
    static Step decode(byte[] bytes, List<byte[]> journal) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        byte kind = buffer.get();
        long nowNanos = buffer.getLong();
        byte[] effects = new byte[DIGEST_BYTES];
        buffer.get(effects);
        Fingerprint state = new Fingerprint(buffer.getLong(), buffer.getLong());
        long number = buffer.getLong();
        String name = new String(get(buffer), StandardCharsets.UTF_8);
        byte[] content = get(buffer);
        List<byte[]> heard = new ArrayList<>();
        for (int left = buffer.getInt(); left > 0; left--) {
            heard.add(get(buffer));
        }
        Input input =
                switch (kind) {
                    case START -> new Input.Start(journal);
                    case MESSAGE -> new Input.MessageReceived((int) number, content);
                    case TIMER -> new Input.TimerFired(number);
                    case COMMAND -> new Input.Command(name, content);
                    default -> throw new IllegalArgumentException("there is no input of kind " + kind);
                };
        return new Step(nowNanos, input, heard, effects, state);
    }

    private static void put(ByteBuffer buffer, byte[] bytes) {
        buffer.putInt(bytes.length).put(bytes);
    }

    private static byte[] get(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.getInt()];
        buffer.get(bytes);
        return bytes;
    }

    /** In the words of a report. */
    String inWords() {
        if (input instanceof Input.Start start) {
            return "start with " + start.journal().size() + " journal entries";
        } else if (input instanceof Input.MessageReceived message) {
            return "message of " + message.payload().length + " bytes from " + message.from();
        } else if (input instanceof Input.TimerFired timer) {
            return "timer " + timer.timer();
        }
        return "command " + ((Input.Command) input).name();
    }
}
