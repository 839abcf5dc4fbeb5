package io.omerta.protocol.members;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.Objects;

/** The blocks in which a steward records its lists. A restored chain can thus name a list that the backup lacks. */
final class ListBlocks {
    private static final StructShape SHAPE = StructShape.of("MEMBER_LIST", "key_id", "number", "list_hash");

    private ListBlocks() {}

    static Struct of(ListHeader header, Hasher hasher) {
        return Struct.of(SHAPE, new Text(header.origin().keyId()), new Value.Int(header.number()), header.hash(hasher));
    }

    /** The last number that a chain records under an appointment, or 0. */
    static long lastNumber(Chain chain, Appointment appointment) {
        return chain.heldFrom(0).stream()
                .filter(block -> block.type().equals(SHAPE.name())
                        && Objects.equals(
                                new Text(appointment.keyId()), block.body().get("key_id")))
                .mapToLong(block -> block.body().get("number") instanceof Value.Int number ? number.value() : 0)
                .max()
                .orElse(0);
    }
}
