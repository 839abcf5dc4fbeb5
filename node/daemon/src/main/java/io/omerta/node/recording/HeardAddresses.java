package io.omerta.node.recording;

import io.omerta.protocol.peer.AddressBook;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An address book whose answers are recorded.
 *
 * @param book is not asked in a replay
 */
record HeardAddresses(Heard heard, AddressBook book) implements AddressBook {
    private static final byte[] NOBODY = {};

    @Override
    public OptionalInt address(PeerId peer) {
        byte[] answer = heard.hear(() -> {
            OptionalInt address = book.address(peer);
            return address.isEmpty()
                    ? NOBODY
                    : ByteBuffer.allocate(Integer.BYTES)
                            .putInt(address.getAsInt())
                            .array();
        });
        return answer.length == 0
                ? OptionalInt.empty()
                : OptionalInt.of(ByteBuffer.wrap(answer).getInt());
    }

    @Override
    public Optional<PeerId> peer(int address) {
        byte[] answer =
                heard.hear(() -> book.peer(address).map(PeerId::toByteArray).orElse(NOBODY));
        return answer.length == 0 ? Optional.empty() : Optional.of(PeerId.of(answer));
    }
}
