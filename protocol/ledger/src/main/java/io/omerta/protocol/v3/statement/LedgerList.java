package io.omerta.protocol.v3.statement;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The ledger's part of a member list. The list has its steward and grant already; the rest travels in its {@link #extension}.
 *
 * @param pinnedSigners the former steward of each pinned head.  Nothing depends on them.
 * @param heads of the steward's chain when the list was signed. Nothing waits for them, since they may be lost.
 * @param number one more than that of the list before it
 */
public record LedgerList(Members members, List<PeerId> pinnedSigners, List<Hash> heads, long number) {
    /** The first byte of an extension, so that any release can tell it whatever follows. */
    public static final int VERSION = 1;

    /** The first byte in a network with a base. The base's id and the plain extension follow. */
    private static final int ON_BASE = 'B';

    /** Of the pinned heads, and of the steward's own. */
    public static final int HEADS_MAX = 256;

    private static final StructShape PIN = StructShape.of("Pin", "steward", "head");
    private static final StructShape SHAPE = StructShape.of("LedgerList", "witnesses", "pinned", "heads", "number");
    private static final RecordCodec<List<Value>> CODEC = new RecordCodec<>(
            new StructOf(
                    SHAPE,
                    List.of(
                            new ListOf(PEER_ID),
                            new ListOf(new StructOf(PIN, List.of(PEER_ID, HASH))),
                            new ListOf(HASH),
                            UINT)),
            32 << 10,
            values -> Struct.of(SHAPE, values),
            values -> values);

    public LedgerList {
        pinnedSigners = List.copyOf(pinnedSigners);
        heads = List.copyOf(heads);
        if (pinnedSigners.size() != members.pinned().size()) {
            throw new IllegalArgumentException("a member list names one signer for each pinned head");
        }
        if (members.witnesses().indexOf(members.steward()) != 0) {
            throw new IllegalArgumentException("the first witness must be the steward, " + members.steward());
        }
        if (Math.max(heads.size(), members.pinned().size()) > HEADS_MAX) {
            throw new IllegalArgumentException(
                    "a member list names at most " + HEADS_MAX + " heads of stewards' chains");
        }
    }

    /** For a caller that does not know the former stewards. */
    public LedgerList(Members members, List<Hash> heads, long number) {
        this(members, Collections.nCopies(members.pinned().size(), members.steward()), heads, number);
    }

    /** A list with none before it. */
    public LedgerList(Members members, List<Hash> heads) {
        this(members, heads, 0);
    }

    /** What holds before a network's first list: no money, and the founder as the only witness. */
    public static LedgerList founding(PeerId steward) {
        return new LedgerList(new Members(steward, List.of(steward), 0, List.of()), List.of());
    }

    /** Reads the extension of a verified list. Never throws. */
    public static Parsed<LedgerList> read(PeerId steward, long grantMicros, ByteString extension) {
        byte[] bytes = extension.toByteArray();
        if (base(extension).isPresent()) {
            bytes = Arrays.copyOfRange(bytes, 1 + Hash.BYTES, bytes.length);
        }
        if (bytes.length == 0) {
            return new Parsed.Unreadable<>("the member list names no witnesses");
        }
        if (bytes[0] != VERSION) {
            return new Parsed.Unreadable<>("the ledger's part of the member list has format version "
                    + Byte.toUnsignedInt(bytes[0]) + ", and this release reads version " + VERSION
                    + "; upgrade this node");
        }
        Parsed<List<Value>> parsed = CODEC.parse(ByteString.ofOwned(Arrays.copyOfRange(bytes, 1, bytes.length)));
        if (parsed instanceof Parsed.Unreadable<List<Value>> unreadable) {
            return new Parsed.Unreadable<>(unreadable.message());
        }
        List<Value> fields = ((Parsed.Read<List<Value>>) parsed).record();
        List<ValueList> lists =
                fields.stream().limit(3).map(ValueList.class::cast).toList();
        List<Struct> pins = lists.get(1).elements(Struct.class);
        try {
            Members members = new Members(
                    steward,
                    lists.get(0).elements(PeerId.class),
                    grantMicros,
                    pins.stream().map(pin -> (Hash) pin.get(1)).toList());
            return new Parsed.Read<>(new LedgerList(
                    members,
                    pins.stream().map(pin -> (PeerId) pin.get(0)).toList(),
                    lists.get(2).elements(Hash.class),
                    ((Value.Int) fields.get(3)).value()));
        } catch (IllegalArgumentException broken) {
            return new Parsed.Unreadable<>(String.valueOf(broken.getMessage()));
        }
    }

    /** The id of the base that a list's extension names. */
    public static Optional<Hash> base(ByteString extension) {
        byte[] bytes = extension.toByteArray();
        return bytes.length > Hash.BYTES && bytes[0] == ON_BASE
                ? Optional.of(Hash.of(Arrays.copyOfRange(bytes, 1, 1 + Hash.BYTES)))
                : Optional.empty();
    }

    /** Every list of a network with a base names it, so that a member learns of it however late it returns. */
    public ByteString extension(Network network) {
        ByteString plain = extension();
        return network.baseId()
                .map(base -> ByteString.ofOwned(ByteBuffer.allocate(1 + Hash.BYTES + plain.length())
                        .put((byte) ON_BASE)
                        .put(base.toByteArray())
                        .put(plain.toByteArray())
                        .array()))
                .orElse(plain);
    }

    public ByteString extension() {
        byte[] fields = CODEC.encode(List.of(
                ValueList.of(members.witnesses()),
                ValueList.of(IntStream.range(0, pinnedSigners.size())
                        .mapToObj(i -> Struct.of(
                                PIN,
                                List.of(pinnedSigners.get(i), members.pinned().get(i))))
                        .toList()),
                ValueList.of(heads),
                new Value.Int(number)));
        return ByteString.ofOwned(ByteBuffer.allocate(1 + fields.length)
                .put((byte) VERSION)
                .put(fields)
                .array());
    }

    /** What a member list says to the nodes of a network, whoever has signed it. */
    public static Fact.Roster roster(MemberList list, Network network, Hasher hasher) {
        Members members = base(list.extension()).equals(network.baseId())
                        && read(list.steward(), list.grantMicros(), list.extension())
                                instanceof Parsed.Read<LedgerList> part
                ? part.record().members()
                : null;
        return new Fact.Roster(
                list.id(hasher),
                origin(list.appointment(), hasher),
                list.number(),
                members == null ? new Members(list.steward(), List.of(), list.grantMicros(), List.of()) : members,
                members != null,
                list.members(),
                list.withoutGrant(),
                list.expelled(),
                list.keyIds(),
                list.handovers(hasher),
                list.stewards());
    }

    public static Fact.Origin origin(Appointment appointment, Hasher hasher) {
        return new Fact.Origin(appointment.id(hasher), appointment.steward(), appointment.keyId());
    }
}
