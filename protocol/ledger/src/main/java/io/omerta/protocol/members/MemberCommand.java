package io.omerta.protocol.members;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the owner of a node orders about members and offices. */
public sealed interface MemberCommand {
    /** Follows a steward. Of two choices the later one holds. */
    record Follow(Choice choice) implements MemberCommand {
        private static final String NAME = "members-follow";

        public Follow(Appointment appointment) {
            this(Choice.of(appointment));
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, Choice.CODEC.encode(choice));
        }
    }

    /** The steward admits these peers, and proposes more witnesses if there are members enough. */
    record Admit(List<PeerId> peers, boolean withGrant) implements MemberCommand {
        private static final String NAME = "members-admit";

        public Admit {
            peers = List.copyOf(peers);
        }

        public Admit(List<PeerId> peers) {
            this(peers, true);
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, peers, List.of(), withGrant, 0, "");
        }
    }

    /** The steward signs a decision of its monetary policy: an admission with this grant and note for each peer. */
    record Enact(List<PeerId> peers, long grantMicros, PolicyNote note) implements MemberCommand {
        private static final String NAME = "members-enact";

        public Enact {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return new Input.Command(
                    NAME,
                    CanonicalEncoder.encode(ValueList.of(
                            ValueList.of(peers),
                            new Value.Int(grantMicros),
                            new Value.Int(note.day()),
                            new Value.Bool(note.isRaise()),
                            new Value.Int(note.cause().ordinal()),
                            new Value.Int(note.medianMicros()))));
        }

        private static @Nullable Enact of(ValueList fields) {
            List<PeerId> peers = fields.size() == 6 ? peersOf(fields.get(0)) : null;
            return peers != null
                            && fields.get(1) instanceof Value.Int grant
                            && fields.get(2) instanceof Value.Int day
                            && fields.get(3) instanceof Value.Bool raises
                            && fields.get(4) instanceof Value.Int cause
                            && fields.get(5) instanceof Value.Int median
                            && PolicyNote.isWellFormed(day.value(), cause.value(), median.value())
                    ? new Enact(
                            peers,
                            grant.value(),
                            new PolicyNote(
                                    day.value(),
                                    raises.value(),
                                    PolicyNote.Cause.values()[(int) cause.value()],
                                    median.value()))
                    : null;
        }
    }

    /** The steward takes these peers off the list. They keep the network key. */
    record Remove(List<PeerId> peers) implements MemberCommand {
        private static final String NAME = "members-remove";

        public Remove {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, peers, List.of(), false, 0, "");
        }
    }

    /** The steward removes these peers, which need not be listed, and changes the network key. */
    record Expel(List<PeerId> peers) implements MemberCommand {
        private static final String NAME = "members-expel";

        public Expel {
            peers = List.copyOf(peers);
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, peers, List.of(), false, 0, "");
        }
    }

    /** The steward proposes a term with a listed member as the steward. */
    record HandOver(PeerId successor) implements MemberCommand {
        private static final String NAME = "members-hand-over";

        @Override
        public Input.Command toInput() {
            return input(NAME, List.of(successor), List.of(), false, 0, "");
        }
    }

    /** The steward raises the grant of the listed members. A founder without a member list signs that first, with this grant. */
    record SetGrant(long micros) implements MemberCommand {
        private static final String NAME = "members-grant";

        @Override
        public Input.Command toInput() {
            return input(NAME, List.of(), List.of(), false, micros, "");
        }
    }

    /**
     * The steward proposes a term with these witnesses, who must be listed. It is the first of them, whether named or not. Free places
     * are never filled with one that this removes.
     *
     * @param spares the exceptions: they leave only because the others are too few
     * @param isForced whether the term begins without sign-offs, which can undo firm payments
     */
    record SetWitnesses(List<PeerId> witnesses, List<PeerId> spares, boolean isForced) implements MemberCommand {
        private static final String NAME = "members-witnesses";

        public SetWitnesses {
            witnesses = List.copyOf(witnesses);
            spares = List.copyOf(spares);
        }

        public SetWitnesses(List<PeerId> witnesses) {
            this(witnesses, List.of(), false);
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, witnesses, spares, isForced, 0, "");
        }
    }

    /**
     * A member asks to be appointed under a new network key, and follows that term. It expels the steward.
     *
     * @param isForced as in {@link SetWitnesses}
     */
    record Appoint(String keyId, boolean isForced) implements MemberCommand {
        private static final String NAME = "members-appoint";

        @Override
        public Input.Command toInput() {
            return input(NAME, List.of(), List.of(), isForced, 0, keyId);
        }
    }

    /** The host passes on the statements of office that a peer has sent in place of a connection. */
    record Notice(PeerId from, ByteString statements) implements MemberCommand {
        private static final String NAME = "members-notice";

        @Override
        public Input.Command toInput() {
            return new Input.Command(NAME, CanonicalEncoder.encode(ValueList.of(from, statements)));
        }
    }

    /** As a host gives it to the peer. */
    Input.Command toInput();

    /** The command that an input is, or null if it is none of these. */
    static @Nullable MemberCommand of(Input.Command input) {
        if (input.name().equals(Follow.NAME)) {
            return Choice.CODEC.parse(input.argument()) instanceof Parsed.Read<Choice> read
                    ? new Follow(read.record())
                    : null;
        }
        if (!input.name().startsWith("members-")
                || !(new CanonicalDecoder().decode(input.argument()) instanceof Decoded.Accepted accepted)
                || !(accepted.value() instanceof ValueList fields)) {
            return null;
        }
        if (input.name().equals(Enact.NAME)) {
            return Enact.of(fields);
        }
        if (fields.size() == 2
                && fields.get(0) instanceof PeerId from
                && fields.get(1) instanceof ByteString statements) {
            return input.name().equals(Notice.NAME) ? new Notice(from, statements) : null;
        }
        List<PeerId> peers = fields.size() == 5 ? peersOf(fields.get(0)) : null;
        List<PeerId> others = peers == null ? null : peersOf(fields.get(1));
        if (peers == null
                || others == null
                || !(fields.get(2) instanceof Value.Bool flag
                        && fields.get(3) instanceof Value.Int micros
                        && fields.get(4) instanceof Text text)) {
            return null;
        }
        return switch (input.name()) {
            case Admit.NAME -> new Admit(peers, flag.value());
            case Remove.NAME -> new Remove(peers);
            case Expel.NAME -> new Expel(peers);
            case HandOver.NAME -> peers.size() == 1 ? new HandOver(peers.getFirst()) : null;
            case SetGrant.NAME -> new SetGrant(micros.value());
            case SetWitnesses.NAME -> new SetWitnesses(peers, others, flag.value());
            case Appoint.NAME -> new Appoint(text.text(), flag.value());
            default -> null;
        };
    }

    private static @Nullable List<PeerId> peersOf(Value field) {
        return field instanceof ValueList list && list.elements().stream().allMatch(PeerId.class::isInstance)
                ? list.elements(PeerId.class)
                : null;
    }

    private static Input.Command input(
            String name, List<PeerId> peers, List<PeerId> others, boolean flag, long micros, String text) {
        return new Input.Command(
                name,
                CanonicalEncoder.encode(ValueList.of(
                        ValueList.of(peers),
                        ValueList.of(others),
                        new Value.Bool(flag),
                        new Value.Int(micros),
                        new Text(text))));
    }
}
