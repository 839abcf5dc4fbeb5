package io.omerta.protocol.v3.statement;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the statements of one network. The simulated nodes of one thread may share it. */
public final class Reader {
    /** Of one testimony or seal. */
    public static final int IDS_MAX = 1_024;

    /** Room for the longest testimony or seal. Only a member list may be longer. */
    public static final int STATEMENT_BYTES_MAX = 36 << 10;

    private static final HashDomain SIGNED = HashDomain.of("omerta.v3.statement");
    private static final HashDomain OUTCOME = HashDomain.of("omerta.v3.outcome");
    private static final HashDomain BEGINNING = HashDomain.of("omerta.v3.beginning");

    private final Network network;
    private final Hasher hasher;
    private final Verifier verifier;
    private final StatementReader sessions;
    private final CanonicalDecoder decoder = TypedCodec.decoderOf(
            Stream.of(Kind.values()).flatMap(kind -> kind.forms().stream()).toList());
    private final List<Form> forms = new ArrayList<>();

    private record Form(Kind kind, StructShape shape, TypedCodec codec) {}

    public Reader(Network network, Hasher hasher, Verifier verifier) {
        this.network = network;
        this.hasher = hasher;
        this.verifier = verifier;
        this.sessions = new StatementReader(hasher, verifier, network.locks().rules());
        for (Kind kind : Kind.values()) {
            kind.forms().forEach(form -> forms.add(new Form(kind, form.shape(), new TypedCodec("statement", form))));
        }
    }

    public Network network() {
        return network;
    }

    public Hasher hasher() {
        return hasher;
    }

    /** Checks the form, but no signature. Never throws: for anything else it names the reason and returns nothing. */
    public Optional<Statement> read(ByteString bytes, Consumer<Refusal> refused) {
        if (bytes.length() > STATEMENT_BYTES_MAX) {
            return MemberList.CODEC.parse(bytes) instanceof Parsed.Read<MemberList> list
                    ? read(MemberList.CODEC.toStruct(list.record()), refused)
                    : refuse(Refusal.OVERSIZED, refused);
        }
        return decoder.decode(bytes) instanceof Decoded.Accepted accepted && accepted.value() instanceof Struct struct
                ? read(struct, refused)
                : refuse(Refusal.MALFORMED, refused);
    }

    /** The same for a lock or closing as a session has it. */
    public Optional<Statement> read(Struct struct, Consumer<Refusal> refused) {
        for (Form form : forms) {
            if (form.shape().equals(struct.shape()) && form.codec().check(struct) == null) {
                if (isOversized(form.kind(), struct)) {
                    return refuse(Refusal.OVERSIZED, refused);
                } else if (struct.get("network") instanceof Hash id && !id.equals(network.id())) {
                    return refuse(Refusal.FOREIGN, refused);
                }
                try {
                    return Optional.of(new Statement(this, form.kind(), struct));
                } catch (IllegalArgumentException brokenList) {
                    break;
                }
            }
        }
        return refuse(Refusal.MALFORMED, refused);
    }

    /**
     * What the first statement of a chain names as the one before it. This binds locks, which have no other field for it, to the network.
     * An account of the base goes on from its last lock there, so its later locks of protocol v2 are entries like any other.
     */
    public Hash beginning(PeerId signer) {
        Base base = network.ledger().base();
        Base.Opening opening = base == null ? null : base.opening(signer);
        if (opening != null) {
            return opening.last();
        }
        return hasher.hash(
                BEGINNING,
                network.ledger().has(Rule.NETWORK_BINDING) ? ValueList.of(network.id(), signer) : ValueList.of(signer));
    }

    private static boolean isOversized(Kind kind, Struct struct) {
        return switch (kind) {
            case MEMBER_LIST -> false;
            case LOCK, CLOSING -> struct.encodedBytes() > StatementReader.ENCODED_BYTES_MAX;
            default ->
                struct.encodedBytes() > STATEMENT_BYTES_MAX
                        || (struct.get("ids") instanceof ValueList ids && ids.size() > IDS_MAX);
        };
    }

    private static Optional<Statement> refuse(Refusal reason, Consumer<Refusal> refused) {
        refused.accept(reason);
        return Optional.empty();
    }

    StatementReader sessions() {
        return sessions;
    }

    Verifier verifier() {
        return verifier;
    }

    /** What is signed: the kind, and all fields before the signature. */
    Hash signedHash(StructShape form, List<Value> fields) {
        return hasher.hash(SIGNED, ValueList.of(new Text(form.name()), ValueList.of(fields)));
    }

    /** A closing and a release that agree have one id, so they are no rivals. */
    Hash outcomeId(Hash lock, long totalMicros) {
        return hasher.hash(OUTCOME, ValueList.of(lock, new Value.Int(totalMicros)));
    }
}
