package io.omerta.protocol.risk;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.SIGNATURE;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.session.NodeIdentity;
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
 * All present complaints of one member, signed together. A list replaces those with lower numbers, so a member takes a bounded space,
 * withdraws a complaint by leaving it out, and a replay changes nothing. See {@code docs/encoding.md}.
 *
 * @param complaints the oldest first; each about another provider, and none about the accuser
 */
public record ComplaintList(PeerId accuser, long number, List<Complaint> complaints, Signature signature) {
    public static final int COMPLAINTS_MAX = 16;

    /** Of numbers and times. Leaves room to add without overflow. */
    static final long NUMBER_MAX = 1L << 52;

    /** @param atSeconds when the provider last failed, by the accuser's clock */
    public record Complaint(PeerId provider, long atSeconds) {
        private static final StructShape SHAPE = StructShape.of("Complaint", "provider", "at");

        static final RecordCodec<Complaint> CODEC = new RecordCodec<>(
                new TypeDescriptor.StructOf(SHAPE, List.of(PEER_ID, UINT)),
                128,
                complaint -> Struct.of(SHAPE, complaint.provider, new Value.Int(complaint.atSeconds)),
                values -> new Complaint((PeerId) values.get(0), ((Value.Int) values.get(1)).value()));

        public Complaint {
            requireNumber("the time of a complaint", atSeconds);
        }
    }

    /** Port: signs one member's lists and checks everybody's, for one network. */
    public interface Keys {
        ComplaintList sign(long number, List<Complaint> complaints);

        boolean verify(ComplaintList list);

        /** @param network is signed but not sent, so the list of another network looks forged */
        static Keys of(NodeIdentity identity, Hash network) {
            return new NodeKeys(identity, network);
        }
    }

    private record NodeKeys(NodeIdentity identity, Hash network) implements Keys {
        private static final HashDomain DOMAIN = HashDomain.of("omerta.complaints");

        @Override
        public ComplaintList sign(long number, List<Complaint> complaints) {
            PeerId self = identity.peerId();
            return new ComplaintList(self, number, complaints, identity.signer().sign(hash(self, number, complaints)));
        }

        @Override
        public boolean verify(ComplaintList list) {
            return identity.verifier()
                    .verify(list.accuser, hash(list.accuser, list.number, list.complaints), list.signature);
        }

        private Hash hash(PeerId accuser, long number, List<Complaint> complaints) {
            return identity.hasher()
                    .hash(
                            DOMAIN,
                            ValueList.of(
                                    network,
                                    accuser,
                                    new Value.Int(number),
                                    ValueList.of(complaints, Complaint.CODEC::toStruct)));
        }
    }

    static final int ENCODED_BYTES_MAX = 2_048;

    private static final StructShape SHAPE =
            StructShape.of("ComplaintList", "accuser", "number", "complaints", "signature");

    public static final RecordCodec<ComplaintList> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE, List.of(PEER_ID, UINT, new TypeDescriptor.ListOf(Complaint.CODEC.type()), SIGNATURE)),
            ENCODED_BYTES_MAX,
            list -> Struct.of(
                    SHAPE,
                    list.accuser,
                    new Value.Int(list.number),
                    ValueList.of(list.complaints, Complaint.CODEC::toStruct),
                    list.signature),
            values -> new ComplaintList(
                    (PeerId) values.get(0),
                    ((Value.Int) values.get(1)).value(),
                    Complaint.CODEC.fromStructs(values.get(2)),
                    (Signature) values.get(3)));

    public ComplaintList {
        requireNumber("the number of a list of complaints", number);
        if (complaints.size() > COMPLAINTS_MAX) {
            throw new IllegalArgumentException(
                    "a list has at most " + COMPLAINTS_MAX + " complaints, not " + complaints.size());
        }
        complaints = List.copyOf(complaints);
        for (int i = 0; i < complaints.size(); i++) {
            PeerId provider = complaints.get(i).provider;
            if (provider.equals(accuser) || accuses(complaints.subList(0, i), provider)) {
                throw new IllegalArgumentException("a list names each provider once, and not its accuser");
            }
        }
    }

    static void requireNumber(String what, long number) {
        if (number < 0 || number > NUMBER_MAX) {
            throw new IllegalArgumentException(what + " is from 0 to " + NUMBER_MAX + ", not " + number);
        }
    }

    static boolean accuses(List<Complaint> complaints, PeerId provider) {
        for (int i = 0; i < complaints.size(); i++) {
            if (complaints.get(i).provider.equals(provider)) {
                return true;
            }
        }
        return false;
    }
}
