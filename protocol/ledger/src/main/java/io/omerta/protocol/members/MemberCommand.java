package io.omerta.protocol.members;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the owner of a node orders about the member list. Only {@link Expel} and {@link SetWitnesses} sign a list when it is repeated. */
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
    record Admit(List<PeerId> peers, boolean withGrant) implements MemberCommand {
        private static final String NAME = "members-admit";
        private static final String WITHOUT_GRANT = "members-admit-no-grant";

        public Admit {
            peers = List.copyOf(peers);
        }

        public Admit(List<PeerId> peers) {
            this(peers, true);
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(withGrant ? NAME : WITHOUT_GRANT, encode(peers));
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

    /** The steward signs a list without these peers and with a new network key. They need not be listed. */
    record Expel(List<PeerId> peers) implements MemberCommand {
        private static final String NAME = "members-expel";

        public Expel {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, encode(peers));
        }
    }

    /** The steward names a listed member as the signer of the next list. */
    record HandOver(PeerId successor) implements MemberCommand {
        private static final String NAME = "members-hand-over";

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, successor.toByteArray());
        }
    }

    /** The steward sets the amount of a grant, and names further peers that get none. */
    record SetGrant(long micros, List<PeerId> except) implements MemberCommand {
        private static final String NAME = "members-grant";

        public SetGrant {
            except = List.copyOf(except);
        }

        public SetGrant(long micros) {
            this(micros, List.of());
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(
                    NAME,
                    ByteBuffer.allocate(Long.BYTES + except.size() * PeerId.BYTES)
                            .putLong(micros)
                            .put(encode(except))
                            .array());
        }
    }

    /**
     * The steward names the witnesses, who must be listed. It is the first of them, whether named or not. Free places are
     * never filled with one that this removes.
     *
     * @param spares the exceptions: they leave only because the others are too few
     */
    record SetWitnesses(List<PeerId> witnesses, List<PeerId> spares) implements MemberCommand {
        private static final String NAME = "members-witnesses";

        public SetWitnesses {
            witnesses = List.copyOf(witnesses);
            spares = List.copyOf(spares);
        }

        public SetWitnesses(List<PeerId> witnesses) {
            this(witnesses, List.of());
        }

        /** Spares are followed by one byte with their number. */
        private static @Nullable SetWitnesses of(byte[] argument) {
            int rest = argument.length % PeerId.BYTES;
            List<PeerId> peers = decode(Arrays.copyOf(argument, argument.length - rest));
            int count = peers.size() - (rest == 0 ? 0 : Byte.toUnsignedInt(argument[argument.length - 1]));
            return rest > 1 || count < 0
                    ? null
                    : new SetWitnesses(peers.subList(0, count), peers.subList(count, peers.size()));
        }

        @Override
        public Input.Command toInput() {
            ByteBuffer argument = ByteBuffer.allocate(
                            (witnesses.size() + spares.size()) * PeerId.BYTES + (spares.isEmpty() ? 0 : 1))
                    .put(encode(witnesses))
                    .put(encode(spares));
            return new Input.Command(NAME, (spares.isEmpty() ? argument : argument.put((byte) spares.size())).array());
        }
    }

    /** The host passes on the {@link Membership#notice} of a peer that is no neighbour. */
    record Notice(ByteString list) implements MemberCommand {
        private static final String NAME = "members-notice";

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, list.toByteArray());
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
            case Admit.WITHOUT_GRANT -> arePeers ? new Admit(decode(argument), false) : null;
            case Expel.NAME -> arePeers ? new Expel(decode(argument)) : null;
            case SetWitnesses.NAME -> SetWitnesses.of(argument);
            case HandOver.NAME -> argument.length == PeerId.BYTES ? new HandOver(PeerId.of(argument)) : null;
            case SetGrant.NAME -> argument.length % PeerId.BYTES == Long.BYTES
                    ? new SetGrant(
                            ByteBuffer.wrap(argument).getLong(),
                            decode(Arrays.copyOfRange(argument, Long.BYTES, argument.length)))
                    : null;
            case Notice.NAME -> new Notice(ByteString.of(argument));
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
