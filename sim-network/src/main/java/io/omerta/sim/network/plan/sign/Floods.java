package io.omerta.sim.network.plan.sign;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The statements of flood moves, and the messages in which a cheat sends any statements. */
public final class Floods {
    public static final String DUPLICATES = "duplicates";

    private static final long CREDIT_MICROS = 1_000_000;
    private static final int STATEMENTS_PER_MESSAGE = 256;

    /** Well below the longest message, so that a node judges each statement. */
    private static final int MESSAGE_BYTES = MessageCodec.MESSAGE_BYTES_MAX / 2;

    private final Scene scene;
    private final Set<Hash> ids = new LinkedHashSet<>();

    public Floods(Scene scene) {
        this.scene = scene;
    }

    /** Of all that were made for floods. */
    public Set<Hash> ids() {
        return ids;
    }

    /** @param kind any of a flood's but {@link #DUPLICATES} */
    public List<Statement> make(int count, String kind) {
        Reader reader = kind.equals("foreign") ? scene.foreignReader() : scene.reader();
        return Stream.generate(() -> make(kind, reader)).limit(count).toList();
    }

    /** A node's statements, over and over. */
    public static List<Statement> duplicates(Archive archive, int count) {
        List<Statement> held = new ArrayList<>();
        archive.forEach(held::add);
        return IntStream.range(0, held.isEmpty() ? 0 : count)
                .mapToObj(i -> held.get(i % held.size()))
                .toList();
    }

    /** Encodes one message at a time, since a flood can be larger than the heap. */
    public static void forEachMessage(
            List<Statement> statements, Function<Statement, ByteString> encoding, Consumer<List<ByteString>> send) {
        Iterator<Statement> rest = statements.iterator();
        while (rest.hasNext()) {
            List<ByteString> message = new ArrayList<>();
            int bytes = 0;
            while (rest.hasNext() && message.size() < STATEMENTS_PER_MESSAGE && bytes < MESSAGE_BYTES) {
                message.add(encoding.apply(rest.next()));
                bytes += message.getLast().length();
            }
            send.accept(message);
        }
    }

    private Statement make(String kind, Reader reader) {
        Author author = new Author(reader, scene.stranger(ids.size()).signer());
        PeerId fresh = author.id();
        long millis = 1000 * scene.clockSeconds();
        Statement statement = switch (kind) {
            case "testimony" -> author.testimony(null, List.of(scene.invented("(flood " + ids.size() + ")")));
            case "admissions" -> author.admission(null, fresh, CREDIT_MICROS, List.of());
            case "forgeries" ->
                withSignatureOf(
                        author.payment(null, fresh, 0, millis),
                        new Author(reader, scene.elsewhere(scene.firstMember()).signer())
                                .payment(null, fresh, CREDIT_MICROS, millis));
            default -> author.payment(null, scene.firstMember(), CREDIT_MICROS, millis);
        };
        ids.add(statement.id());
        return statement;
    }

    private Statement withSignatureOf(Statement other, Statement statement) {
        List<Value> fields = new ArrayList<>(statement.struct().values());
        fields.set(fields.size() - 1, other.struct().get(fields.size() - 1));
        return scene.reader()
                .read(Struct.of(statement.struct().shape(), fields), refusal -> {})
                .orElseThrow();
    }

    public static ByteString encode(Statement statement, String kind) {
        ByteString bytes = statement.bytes();
        return switch (kind) {
            case "oversized" -> resized(bytes, Reader.STATEMENT_BYTES_MAX + 1);
            case "malformed" -> resized(bytes, bytes.length() - 1);
            default -> bytes;
        };
    }

    private static ByteString resized(ByteString bytes, int length) {
        return ByteString.ofOwned(Arrays.copyOf(bytes.toByteArray(), length));
    }
}
