package io.omerta.protocol.members;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.STRING;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.TypeDescriptor;
import java.util.List;

/**
 * Whose member lists a node follows. Only the node's owner chooses that, by founding a network or by taking an invite.
 *
 * @param keyId of the network key under which the steward was appointed; lists of an earlier appointment cannot be replayed
 */
public record Appointment(PeerId steward, String keyId) {
    private static final int KEY_ID_BYTES_MAX = 64;
    private static final StructShape SHAPE = StructShape.of("Appointment", "steward", "key_id");

    public static final RecordCodec<Appointment> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(SHAPE, List.of(PEER_ID, STRING)),
            256,
            appointment -> Struct.of(SHAPE, appointment.steward, new Text(appointment.keyId)),
            values -> new Appointment((PeerId) values.get(0), ((Text) values.get(1)).text()));

    private static final HashDomain ID = HashDomain.of("omerta.members.appointment");

    public Hash id(Hasher hasher) {
        return hasher.hash(ID, CODEC.toStruct(this));
    }

    public Appointment {
        if (new Text(keyId).utf8Bytes() > KEY_ID_BYTES_MAX) {
            throw new IllegalArgumentException("the id of a network key has at most " + KEY_ID_BYTES_MAX + " bytes");
        }
    }
}
