package io.omerta.protocol.peer.v3;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the owner of a peer orders of its ledger. Commands about members and offices are {@link MemberCommand}s. */
public sealed interface LedgerCommand {
    /**
     * Pays without a session. The peer first reconciles with the payee, if that answers soon.
     *
     * @param request if given, all commands with this one pay once
     * @param isPayeeAway whether the host knows that the payee will not answer, so that the payment does not wait for it
     */
    record Pay(PeerId payee, long micros, @Nullable Hash request, boolean isPayeeAway) implements LedgerCommand {
        private static final String NAME = "ledger-pay";
        private static final String NAME_IF_AWAY = "ledger-pay-away";

        public Pay(PeerId payee, long micros) {
            this(payee, micros, null);
        }

        public Pay(PeerId payee, long micros, @Nullable Hash request) {
            this(payee, micros, request, false);
        }

        @Override
        public Input.Command toInput() {
            String name = isPayeeAway ? NAME_IF_AWAY : NAME;
            return request == null
                    ? input(name, payee, new Value.Int(micros))
                    : input(name, payee, new Value.Int(micros), request);
        }
    }

    /** The steward admits a peer with a grant of any size, and proposes no witnesses. */
    record Grant(PeerId member, long micros) implements LedgerCommand {
        private static final String NAME = "ledger-grant";

        @Override
        public Input.Command toInput() {
            return input(NAME, member, new Value.Int(micros));
        }
    }

    /** The steward raises what it has added to a member's balance in the base to a total. */
    record Add(PeerId member, long totalMicros) implements LedgerCommand {
        private static final String NAME = "ledger-add";

        @Override
        public Input.Command toInput() {
            return input(NAME, member, new Value.Int(totalMicros));
        }
    }

    /** The node takes locks, closings and its own receipts of protocol v2, each after what it names. Repeating this changes nothing. */
    record Carry(List<Struct> statements) implements LedgerCommand {
        private static final String NAME = "ledger-carry";

        public Carry {
            statements = List.copyOf(statements);
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, ValueList.of(statements));
        }
    }

    /**
     * The owner has changed the price, from which the node's limits follow. It is not stored.
     *
     * @param rateMicros in place of {@link LedgerSetup#rateMicros}, for the allowance
     * @param memberMicros in place of {@link LedgerSetup#memberMicros}
     */
    record Reprice(long rateMicros, long memberMicros) implements LedgerCommand {
        private static final String NAME = "ledger-reprice";

        @Override
        public Input.Command toInput() {
            return input(NAME, new Value.Int(rateMicros), new Value.Int(memberMicros));
        }
    }

    /** For experiments: the node signs nothing by itself in these roles, and does its duty again in the others. */
    record Abstain(Set<Role> roles) implements LedgerCommand {
        private static final String NAME = "ledger-abstain";

        public Abstain {
            roles = Collections.unmodifiableSortedSet(new TreeSet<>(roles));
        }

        @Override
        public Input.Command toInput() {
            return input(
                    NAME, new Value.Int(roles.stream().mapToLong(Abstain::mask).sum()));
        }

        private static long mask(Role role) {
            return 1L << List.of(Role.values()).indexOf(role);
        }

        private static Abstain of(long masks) {
            return new Abstain(new TreeSet<>(Stream.of(Role.values())
                    .filter(role -> (masks & mask(role)) != 0)
                    .toList()));
        }
    }

    /** The node takes an encoded statement as if it had signed it, and passes it on. */
    record Publish(ByteString statement) implements LedgerCommand {
        private static final String NAME = "ledger-publish";

        public static Publish of(Statement statement) {
            return new Publish(statement.bytes());
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, statement);
        }
    }

    /** For experiments: pushes any bytes as statements to one peer. The own node does not take them. */
    record Send(PeerId to, List<ByteString> statements) implements LedgerCommand {
        private static final String NAME = "ledger-send";

        public Send {
            statements = List.copyOf(statements);
        }

        public static Send of(PeerId to, List<Statement> statements) {
            return new Send(to, statements.stream().map(Statement::bytes).toList());
        }

        @Override
        public Input.Command toInput() {
            return input(NAME, to, ValueList.of(statements));
        }
    }

    /** As a host gives it to the peer. */
    Input.Command toInput();

    /** The command that an input is, or null if it is none of these. */
    static @Nullable LedgerCommand of(Input.Command input) {
        if (!input.name().startsWith("ledger-")
                || !(new CanonicalDecoder().decode(input.argument()) instanceof Decoded.Accepted accepted)
                || !(accepted.value() instanceof ValueList fields)) {
            return null;
        }
        Value first = fields.size() > 0 ? fields.get(0) : null;
        Value second = fields.size() > 1 ? fields.get(1) : null;
        return switch (input.name()) {
            case Pay.NAME, Pay.NAME_IF_AWAY ->
                first instanceof PeerId payee && second instanceof Value.Int micros
                        ? new Pay(
                                payee,
                                micros.value(),
                                fields.size() > 2 && fields.get(2) instanceof Hash request ? request : null,
                                input.name().equals(Pay.NAME_IF_AWAY))
                        : null;
            case Grant.NAME ->
                first instanceof PeerId member && second instanceof Value.Int micros
                        ? new Grant(member, micros.value())
                        : null;
            case Add.NAME ->
                first instanceof PeerId member && second instanceof Value.Int micros
                        ? new Add(member, micros.value())
                        : null;
            case Carry.NAME ->
                first instanceof ValueList statements
                                && statements.elements().stream().allMatch(Struct.class::isInstance)
                        ? new Carry(statements.elements(Struct.class))
                        : null;
            case Reprice.NAME ->
                first instanceof Value.Int rate && second instanceof Value.Int micros
                        ? new Reprice(rate.value(), micros.value())
                        : null;
            case Abstain.NAME -> first instanceof Value.Int masks ? Abstain.of(masks.value()) : null;
            case Publish.NAME -> first instanceof ByteString statement ? new Publish(statement) : null;
            case Send.NAME ->
                first instanceof PeerId to
                                && second instanceof ValueList statements
                                && statements.elements().stream().allMatch(ByteString.class::isInstance)
                        ? new Send(to, statements.elements(ByteString.class))
                        : null;
            default -> null;
        };
    }

    private static Input.Command input(String name, Value... fields) {
        return new Input.Command(name, CanonicalEncoder.encode(ValueList.of(fields)));
    }
}
