package io.omerta.sim.network.plan.run;

import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The statements of flood moves. */
final class V3Floods {
    private static final long CREDIT_MICROS = 1_000_000;

    private final Arena arena;
    private final Members members;
    private final Reader foreign;
    private final Set<Hash> ids = new LinkedHashSet<>();

    V3Floods(Arena arena) {
        this.arena = arena;
        this.members = arena.members;
        this.foreign = arena.readerOf("another network");
    }

    /** Of all that were made for floods. */
    Set<Hash> ids() {
        return ids;
    }

    /** Makes statements of one kind, and sends them to each node. */
    List<Statement> send(IntStream nodes, boolean isListed, int count, String kind) {
        List<Statement> flood = Stream.generate(() -> make(kind)).limit(count).toList();
        nodes.forEach(node -> arena.push(node, isListed, () -> flood, statement -> encode(statement, kind)));
        return flood;
    }

    /** Sends a node its own statements, over and over. */
    void sendDuplicates(int node, boolean isListed, int count) {
        arena.push(node, isListed, () -> {
            List<Statement> held = new ArrayList<>();
            arena.ledger(node).archive().forEach(held::add);
            return IntStream.range(0, held.isEmpty() ? 0 : count)
                    .mapToObj(i -> held.get(i % held.size()))
                    .toList();
        });
    }

    private Statement make(String kind) {
        String name = "(flood " + ids.size() + ")";
        PeerId fresh = members.peer(name);
        Author author = new Author(
                kind.equals("foreign") ? foreign : arena.reader,
                members.identity(fresh).signer());
        long millis = 1000 * arena.clockSeconds();
        Statement statement = switch (kind) {
            case "testimony" -> author.testimony(null, List.of(members.hash(new Text(name))));
            case "admissions" -> author.admission(null, fresh, CREDIT_MICROS, List.of());
            case "forgeries" ->
                withSignatureOf(
                        author.payment(null, fresh, 0, millis),
                        arena.attacker.author(members.peer(0)).payment(null, fresh, CREDIT_MICROS, millis));
            default -> author.payment(null, members.peer(0), CREDIT_MICROS, millis);
        };
        ids.add(statement.id());
        return statement;
    }

    private Statement withSignatureOf(Statement other, Statement statement) {
        List<Value> fields = new ArrayList<>(statement.struct().values());
        fields.set(fields.size() - 1, other.struct().get(fields.size() - 1));
        return arena.reader
                .read(Struct.of(statement.struct().shape(), fields), refusal -> {})
                .orElseThrow();
    }

    private static ByteString encode(Statement statement, String kind) {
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
