package io.omerta.protocol.members;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the owner of a node orders about the member list. Repeating a command changes nothing. */
public sealed interface MemberCommand {
    /** Follows a steward's lists, and drops those of any other appointment; null follows nobody. */
    record Follow(@Nullable Appointment appointment) implements MemberCommand {
        private static final String NAME = "members-follow";

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, appointment == null ? new byte[0] : Appointment.CODEC.encode(appointment));
        }
    }

    /** The steward signs a list that also has these peers. */
    record Admit(List<PeerId> peers) implements MemberCommand {
        private static final String NAME = "members-admit";

        public Admit {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, encode(peers));
        }
    }

    /** The steward signs a list without these peers. They keep the network key. */
    record Remove(List<PeerId> peers) implements MemberCommand {
        private static final String NAME = "members-remove";

        public Remove {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, encode(peers));
        }
    }

    /** As a host gives it to the peer. */
    Input.Command toInput();

    /** The command that an input is, or null if it is none of these. */
    static @Nullable MemberCommand of(Input.Command input) {
        byte[] argument = input.argument();
        boolean arePeers = argument.length % PeerId.BYTES == 0;
        return switch (input.name()) {
            case Follow.NAME -> follow(argument);
            case Admit.NAME -> arePeers ? new Admit(decode(argument)) : null;
            case Remove.NAME -> arePeers ? new Remove(decode(argument)) : null;
            default -> null;
        };
    }

    private static @Nullable Follow follow(byte[] argument) {
        if (argument.length == 0) {
            return new Follow(null);
        }
        return Appointment.CODEC.parse(argument) instanceof Parsed.Read<Appointment> read
                ? new Follow(read.record())
                : null;
    }

    private static byte[] encode(List<PeerId> peers) {
        ByteBuffer bytes = ByteBuffer.allocate(peers.size() * PeerId.BYTES);
        peers.forEach(peer -> bytes.put(peer.toByteArray()));
        return bytes.array();
    }

    private static List<PeerId> decode(byte[] bytes) {
        List<PeerId> peers = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += PeerId.BYTES) {
            peers.add(PeerId.of(Arrays.copyOfRange(bytes, at, at + PeerId.BYTES)));
        }
        return peers;
    }
}
