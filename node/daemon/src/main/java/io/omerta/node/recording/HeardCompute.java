package io.omerta.node.recording;

import io.omerta.protocol.transaction.ComputePort;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Machines whose answers are recorded.
 *
 * @param port is not asked in a replay
 */
record HeardCompute(Heard heard, ComputePort port) implements ComputePort {
    @Override
    public Optional<Signature> answer(Hash session, ByteString nonce) {
        byte[] answer = heard.hear(
                () -> port.answer(session, nonce).map(Signature::toByteArray).orElse(new byte[0]));
        return answer.length == 0 ? Optional.empty() : Optional.of(Signature.of(answer));
    }

    @Override
    public boolean isConnected(Hash session, PeerId provider) {
        return truth(() -> port.isConnected(session, provider));
    }

    @Override
    public boolean hasRoom(Hash session, PeerId consumer, long untilMillis) {
        return truth(() -> port.hasRoom(session, consumer, untilMillis));
    }

    @Override
    public OptionalLong hourlyMicros(Hash session, PeerId consumer) {
        byte[] answer = heard.hear(() -> {
            OptionalLong price = port.hourlyMicros(session, consumer);
            return price.isEmpty()
                    ? new byte[0]
                    : ByteBuffer.allocate(Long.BYTES).putLong(price.getAsLong()).array();
        });
        return answer.length == 0
                ? OptionalLong.empty()
                : OptionalLong.of(ByteBuffer.wrap(answer).getLong());
    }

    private boolean truth(BooleanSupplier question) {
        return heard.hear(() -> new byte[] {(byte) (question.getAsBoolean() ? 1 : 0)})[0] != 0;
    }
}
