package io.omerta.protocol.money.journal;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BOOL;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/** The stored form of an {@link Opening}. */
final class OpeningForm {
    static final RecordCodec<Opening> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    StructShape.of(
                            "Opening", "name", "last", "own", "firm", "ended", "firm_ended", "own_days", "firm_days"),
                    List.of(
                            PEER_ID,
                            new TypeDescriptor.OptionalOf(HASH),
                            INT,
                            INT,
                            BOOL,
                            BOOL,
                            new TypeDescriptor.ListOf(INT),
                            new TypeDescriptor.ListOf(INT))),
            1 << 19,
            OpeningForm::toStruct,
            OpeningForm::read);

    private OpeningForm() {}

    private static Struct toStruct(Opening opening) {
        Hash last = opening.last();
        return Struct.of(
                CODEC.type().shape(),
                opening.name(),
                last == null ? Value.Absent.INSTANCE : last,
                new Value.Int(opening.ownMicros()),
                new Value.Int(opening.firmMicros()),
                new Value.Bool(opening.isEnded()),
                new Value.Bool(opening.isFirmEnded()),
                days(opening.ownStampDays()),
                days(opening.firmStampDays()));
    }

    private static Opening read(List<Value> values) {
        return new Opening(
                (PeerId) values.get(0),
                values.get(1) instanceof Hash last ? last : null,
                ((Value.Int) values.get(2)).value(),
                ((Value.Int) values.get(3)).value(),
                ((Value.Bool) values.get(4)).value(),
                ((Value.Bool) values.get(5)).value(),
                days(values.get(6)),
                days(values.get(7)));
    }

    private static ValueList days(List<Long> days) {
        return ValueList.of(days, Value.Int::new);
    }

    private static List<Long> days(Value days) {
        return ((ValueList) days)
                .elements().stream().map(day -> ((Value.Int) day).value()).toList();
    }
}
