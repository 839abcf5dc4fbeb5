package io.omerta.protocol.v3.exchange;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BOOL;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.HASH;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.UINT;

import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.TypeDescriptor.OptionalOf;
import io.omerta.protocol.wire.TypeDescriptor.StructOf;
import io.omerta.protocol.wire.TypedCodec;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The bytes of messages. A simulation can do without them, and hand a {@link Message} over as it is. */
public final class MessageCodec {
    public static final int MESSAGE_BYTES_MAX = 704 << 10;

    /** The first byte of a message, so that any release can tell it whatever follows. */
    public static final int VERSION = 2;

    private static final ListOf HASHES = new ListOf(HASH);
    private static final ListOf STATEMENTS = new ListOf(BYTES);
    private static final StructOf NEWS = form("News", List.of("statements", "announced"), STATEMENTS, HASHES);
    private static final StructOf WANT = form("Want", List.of("ids"), HASHES);
    private static final StructOf RANGE = form("Range", List.of("high", "low", "digits"), INT, INT, UINT);
    private static final StructOf ASK = form(
            "Ask",
            List.of("number", "digest", "wanted", "ranges"),
            UINT,
            new OptionalOf(HASH),
            HASHES,
            new ListOf(RANGE));
    private static final StructOf DESCRIPTION =
            form("Description", List.of("range", "leaf", "hashes"), RANGE, BOOL, HASHES);
    private static final StructOf ANSWER = form(
            "Answer",
            List.of("number", "served", "statements", "descriptions"),
            UINT,
            UINT,
            STATEMENTS,
            new ListOf(DESCRIPTION));
    private static final List<StructOf> BODIES = List.of(NEWS, WANT, ASK, ANSWER);

    /** One form for each kind of body. */
    private static final List<StructOf> MESSAGES = BODIES.stream()
            .map(body -> form(
                    body.shape().name() + "Message",
                    List.of("generation", "root", "depth", "to_parent", "body"),
                    UINT,
                    PEER_ID,
                    UINT,
                    BOOL,
                    body))
            .toList();

    private final Reader reader;
    private final CanonicalDecoder decoder = TypedCodec.decoderOf(MESSAGES);
    private final List<TypedCodec> codecs =
            MESSAGES.stream().map(form -> new TypedCodec("message", form)).toList();

    public MessageCodec(Reader reader) {
        this.reader = reader;
    }

    public static byte[] encode(Message message) {
        return encode(write(message));
    }

    /** @param message from {@link #write(Message)} */
    public static byte[] encode(Struct message) {
        return ByteBuffer.allocate(encodedBytes(message))
                .put((byte) VERSION)
                .put(CanonicalEncoder.encode(message))
                .array();
    }

    /** The length of an encoding, without making it. */
    public static int encodedBytes(Struct message) {
        return 1 + message.encodedBytes();
    }

    public static Struct write(Message message) {
        return write(message.place(), message.isToParent(), write(message.body()));
    }

    /** A push of any bytes as statements. */
    public static byte[] encodeNews(Place place, boolean isToParent, List<ByteString> statements) {
        return encode(write(place, isToParent, Struct.of(NEWS.shape(), ValueList.of(statements), ValueList.EMPTY)));
    }

    private static Struct write(Place place, boolean isToParent, Struct body) {
        int kind = 0;
        while (!BODIES.get(kind).shape().equals(body.shape())) {
            kind++;
        }
        return Struct.of(
                MESSAGES.get(kind).shape(),
                new Value.Int(place.generation()),
                place.root(),
                new Value.Int(place.depth()),
                new Value.Bool(isToParent),
                body);
    }

    /** Never throws. It reports each statement that it leaves out, or the whole message if it returns nothing. */
    public Optional<Message> decode(byte[] bytes, Consumer<Refusal> refused) {
        if (bytes.length > MESSAGE_BYTES_MAX) {
            refused.accept(Refusal.OVERSIZED);
            return Optional.empty();
        }
        if (bytes.length == 0 || bytes[0] != VERSION) {
            refused.accept(bytes.length == 0 ? Refusal.MALFORMED : Refusal.OTHER_VERSION);
            return Optional.empty();
        }
        if (decoder.decode(Arrays.copyOfRange(bytes, 1, bytes.length)) instanceof Decoded.Accepted accepted
                && accepted.value() instanceof Struct struct
                && codecs.stream().anyMatch(codec -> codec.check(struct) == null)) {
            try {
                Place place = new Place(number(struct, 0), (PeerId) struct.get(1), number(struct, 2));
                return Optional.of(new Message(place, flag(struct, 3), read((Struct) struct.get(4), refused)));
            } catch (IllegalArgumentException | ArithmeticException pastALimit) {
                // Counted below, like any other malformed message.
            }
        }
        refused.accept(Refusal.MALFORMED);
        return Optional.empty();
    }

    private static Struct write(Message.Body body) {
        ValueList statements = ValueList.of(body.statements(), Statement::bytes);
        if (body instanceof Message.News news) {
            return Struct.of(NEWS.shape(), statements, ValueList.of(news.announced()));
        }
        if (body instanceof Message.Want want) {
            return Struct.of(WANT.shape(), ValueList.of(want.ids()));
        }
        if (body instanceof Message.Ask ask) {
            return Struct.of(
                    ASK.shape(),
                    new Value.Int(ask.number()),
                    ask.digest() == null ? Value.Absent.INSTANCE : ask.digest(),
                    ValueList.of(ask.wanted()),
                    ValueList.of(ask.ranges(), MessageCodec::writeRange));
        }
        Message.Answer answer = (Message.Answer) body;
        return Struct.of(
                ANSWER.shape(),
                new Value.Int(answer.number()),
                new Value.Int(answer.served()),
                statements,
                ValueList.of(
                        answer.descriptions(),
                        part -> Struct.of(
                                DESCRIPTION.shape(),
                                writeRange(part.range()),
                                new Value.Bool(part.isLeaf()),
                                ValueList.of(part.hashes()))));
    }

    private Message.Body read(Struct body, Consumer<Refusal> refused) {
        if (body.shape().equals(NEWS.shape())) {
            return new Message.News(statements(body, 0, refused), list(body, 1, Hash.class));
        }
        if (body.shape().equals(WANT.shape())) {
            return new Message.Want(list(body, 0, Hash.class));
        }
        if (body.shape().equals(ASK.shape())) {
            return new Message.Ask(
                    number(body, 0),
                    body.get(1) instanceof Hash digest ? digest : null,
                    list(body, 2, Hash.class),
                    list(body, 3, Struct.class).stream()
                            .map(MessageCodec::readRange)
                            .toList());
        }
        return new Message.Answer(
                number(body, 0),
                number(body, 1),
                statements(body, 2, refused),
                list(body, 3, Struct.class).stream()
                        .map(part -> new Message.Description(
                                readRange((Struct) part.get(0)), flag(part, 1), list(part, 2, Hash.class)))
                        .toList());
    }

    private static Struct writeRange(Range range) {
        return Struct.of(
                RANGE.shape(), new Value.Int(range.high()), new Value.Int(range.low()), new Value.Int(range.digits()));
    }

    private static Range readRange(Struct range) {
        return new Range(number(range, 0), number(range, 1), Math.toIntExact(number(range, 2)));
    }

    private List<Statement> statements(Struct body, int field, Consumer<Refusal> refused) {
        return list(body, field, ByteString.class).stream()
                .flatMap(bytes -> reader.read(bytes, refused).stream())
                .toList();
    }

    private static <T extends Value> List<T> list(Struct struct, int field, Class<T> type) {
        return ((ValueList) struct.get(field)).elements(type);
    }

    private static long number(Struct struct, int field) {
        return ((Value.Int) struct.get(field)).value();
    }

    private static boolean flag(Struct struct, int field) {
        return ((Value.Bool) struct.get(field)).value();
    }

    private static StructOf form(String name, List<String> fields, TypeDescriptor... types) {
        return new StructOf(StructShape.of(name, fields), List.of(types));
    }
}
