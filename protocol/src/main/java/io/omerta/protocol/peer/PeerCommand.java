package io.omerta.protocol.peer;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What the host of a {@link Peer} tells it beside the commands of its sessions. After a restart it tells of the neighbours again. */
public sealed interface PeerCommand {
    /** There is a connection to a peer from now on. How many there are, and to whom, is for the host to bound. */
    record NeighbourJoined(PeerId peer) implements PeerCommand {
        @Override
        public Input.Command toInput() {
            return new Input.Command("neighbour-joined", peer.toByteArray());
        }
    }

    /** There is no connection to a peer any more. */
    record NeighbourLeft(PeerId peer) implements PeerCommand {
        @Override
        public Input.Command toInput() {
            return new Input.Command("neighbour-left", peer.toByteArray());
        }
    }

    /** The owner says for how much a peer is believed, in place of what was dealt with it; 0 for nothing. */
    record Trust(PeerId peer, long micros) implements PeerCommand {
        private static final String NAME = "trust";

        @Override
        public Input.Command toInput() {
            return new Input.Command(
                    NAME,
                    ByteBuffer.allocate(PeerId.BYTES + Long.BYTES)
                            .put(peer.toByteArray())
                            .putLong(micros)
                            .array());
        }
    }

    /** As a host gives it to the machine. */
    Input.Command toInput();

    /** The command that an input is, or null if it is none of these. */
    static @Nullable PeerCommand of(Input.Command input) {
        byte[] argument = input.argument();
        if (input.name().equals(Trust.NAME) && argument.length == PeerId.BYTES + Long.BYTES) {
            return new Trust(
                    PeerId.of(Arrays.copyOf(argument, PeerId.BYTES)),
                    ByteBuffer.wrap(argument).getLong(PeerId.BYTES));
        }

        if (argument.length != PeerId.BYTES) {
            return null;
        }
        return switch (input.name()) {
            case "neighbour-joined" -> new NeighbourJoined(PeerId.of(argument));
            case "neighbour-left" -> new NeighbourLeft(PeerId.of(argument));
            default -> null;
        };
    }
}
