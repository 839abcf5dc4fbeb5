package io.omerta.protocol.risk;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * A request or an answer in the {@link ComplaintExchange}. See {@code docs/encoding.md}.
 *
 * @param epoch a number that the sender changes whenever it forgets what the receiver has announced
 * @param held lists that the sender announces; in a request only
 * @param wanted lists that the sender asks for; in a request only
 * @param lists in an answer only
 */
public record ComplaintMessage(long epoch, List<Head> held, List<Head> wanted, List<ComplaintList> lists) {
    static final int HELD_MAX = 256;
    static final int LISTS_MAX = 16;

    /** Names a list. */
    public record Head(PeerId accuser, long number) {
        private static final StructShape SHAPE = StructShape.of("ComplaintHead", "accuser", "number");

        private static final RecordCodec<Head> CODEC = new RecordCodec<>(
                new TypeDescriptor.StructOf(SHAPE, List.of(PEER_ID, UINT)),
                128,
                head -> Struct.of(SHAPE, head.accuser, new Value.Int(head.number)),
                values -> new Head((PeerId) values.get(0), ((Value.Int) values.get(1)).value()));

        public Head {
            ComplaintList.requireNumber("the number of a list of complaints", number);
        }
    }

    private static final StructShape SHAPE = StructShape.of("COMPLAINTS", "epoch", "held", "wanted", "lists");

    public static final RecordCodec<ComplaintMessage> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    SHAPE,
                    List.of(
                            UINT,
                            new TypeDescriptor.ListOf(Head.CODEC.type()),
                            new TypeDescriptor.ListOf(Head.CODEC.type()),
                            new TypeDescriptor.ListOf(ComplaintList.CODEC.type()))),
            LISTS_MAX * ComplaintList.ENCODED_BYTES_MAX,
            message -> Struct.of(
                    SHAPE,
                    new Value.Int(message.epoch),
                    ValueList.of(message.held, Head.CODEC::toStruct),
                    ValueList.of(message.wanted, Head.CODEC::toStruct),
                    ValueList.of(message.lists, ComplaintList.CODEC::toStruct)),
            values -> new ComplaintMessage(
                    ((Value.Int) values.get(0)).value(),
                    Head.CODEC.fromStructs(values.get(1)),
                    Head.CODEC.fromStructs(values.get(2)),
                    ComplaintList.CODEC.fromStructs(values.get(3))));

    public ComplaintMessage {
        if (held.size() > HELD_MAX || wanted.size() > LISTS_MAX || lists.size() > LISTS_MAX) {
            throw new IllegalArgumentException(
                    "a message announces at most " + HELD_MAX + " lists, and asks for or carries at most " + LISTS_MAX);
        }
        held = List.copyOf(held);
        wanted = List.copyOf(wanted);
        lists = List.copyOf(lists);
    }
}
