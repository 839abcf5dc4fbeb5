package io.omerta.node.peer;

import io.omerta.node.host.Carrier;
import io.omerta.node.link.Link;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries what a machine sends to a number to the peer that has it.
 *
 * @param link gives null while there is none: what is sent then is lost
 * @param sent sees each message that is given to the link
 */
record LinkCarrier(PeerNumbers numbers, Supplier<@Nullable Link> link, Consumer<byte[]> sent) implements Carrier {
    @Override
    public boolean isPeer(int to) {
        return numbers.peer(to).isPresent();
    }

    @Override
    public void send(int to, byte[] payload) {
        Link carrying = link.get();
        if (carrying != null) {
            numbers.peer(to).ifPresent(peer -> {
                sent.accept(payload);
                carrying.send(peer, payload);
            });
        }
    }
}
