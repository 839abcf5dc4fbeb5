package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.SIGNATURE;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * What a steward signs of a member list.
 *
 * @param origin the appointment with which this series of lists began
 * @param number from 1; the highest is in force
 * @param next the steward that signs the next list, and the network key from this list on
 * @param content the hash of the members and extensions
 */
record ListHeader(Appointment origin, long number, Appointment next, Hash content, Signature signature) {
    /** Leaves room to count on without overflow. */
    static final long NUMBER_MAX = 1L << 62;

    private static final HashDomain DOMAIN = HashDomain.of("omerta.members.header");
    private static final StructShape SHAPE =
            StructShape.of("ListHeader", "origin", "number", "next", "content", "signature");

    static final RecordCodec<ListHeader> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE, List.of(Appointment.CODEC.type(), UINT, Appointment.CODEC.type(), HASH, SIGNATURE)),
            1_024,
            header -> Struct.of(
                    SHAPE,
                    Appointment.CODEC.toStruct(header.origin),
                    new Value.Int(header.number),
                    Appointment.CODEC.toStruct(header.next),
                    header.content,
                    header.signature),
            values -> new ListHeader(
                    Appointment.CODEC.fromStruct(values.get(0)),
                    ((Value.Int) values.get(1)).value(),
                    Appointment.CODEC.fromStruct(values.get(2)),
                    (Hash) values.get(3),
                    (Signature) values.get(4)));

    ListHeader {
        if (number < 1 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("the number of a list is from 1 to " + NUMBER_MAX + ", not " + number);
        }
    }

    static ListHeader sign(
            Appointment origin, long number, Appointment next, Hash content, Signer steward, Hasher hasher) {
        return new ListHeader(origin, number, next, content, steward.sign(hash(origin, number, next, content, hasher)));
    }

    Hash hash(Hasher hasher) {
        return hash(origin, number, next, content, hasher);
    }

    private static Hash hash(Appointment origin, long number, Appointment next, Hash content, Hasher hasher) {
        return hasher.hash(
                DOMAIN,
                ValueList.of(
                        Appointment.CODEC.toStruct(origin),
                        new Value.Int(number),
                        Appointment.CODEC.toStruct(next),
                        content));
    }

    boolean isSignedBy(PeerId steward, Hasher hasher, Verifier verifier) {
        return verifier.verify(steward, hash(hasher), signature);
    }
}
