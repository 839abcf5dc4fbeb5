package io.omerta.protocol.session;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;

/** A journal does not name its node, but a {@link SessionHost} writes down only messages that are addressed to it. */
public final class JournalRecipient {
    private JournalRecipient() {}

    /** Empty unless the bytes are an entry with a message. */
    public static Optional<PeerId> of(byte[] entry) {
        try {
            return JournalEntry.decode(entry).input() instanceof Input.MessageReceived message
                    ? Optional.ofNullable(Envelope.parse(message.payload()))
                            .map(envelope -> envelope.header().recipient())
                    : Optional.empty();
        } catch (IllegalArgumentException otherKind) {
            return Optional.empty();
        }
    }
}
