package io.omerta.protocol.money.gossip;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.TIMESTAMP;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.gossip.Probe;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor.ListOf;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * What neighbours tell each other of statements. New ones are announced by their marks and sent to who asks for them, so that
 * each travels about once; two that contradict each other are sent at once. What that misses is found by comparing sets.
 *
 * @param timeMillis by the sender's clock
 * @param news marks of statements that the sender has heard since
 * @param wanted marks of news that the sender lacks
 * @param probes see {@link Probe}; a mark stands for all that is held about one lock
 * @param missing marks that the sender lacks in a comparison
 * @param statements encoded
 */
public record StatementMessage(
        long timeMillis,
        List<Mark> news,
        List<Mark> wanted,
        List<Probe> probes,
        List<Mark> missing,
        List<ByteString> statements) {
    static final int MARKS_MAX = 1_024;
    static final int PROBES_MAX = 32;
    static final int ENCODED_BYTES_MAX = 3 << 18;

    /** After so many bytes of statements a message is complete. */
    static final int STATEMENT_BYTES = 1 << 18;

    public static final RecordCodec<StatementMessage> CODEC = new RecordCodec<>(
            new io.omerta.protocol.wire.TypeDescriptor.StructOf(
                    StructShape.of("STATEMENTS", "timestamp", "news", "wanted", "probes", "missing", "statements"),
                    List.of(TIMESTAMP, BYTES, BYTES, new ListOf(Probe.CODEC.type()), BYTES, new ListOf(BYTES))),
            ENCODED_BYTES_MAX,
            StatementMessage::toStruct,
            StatementMessage::read);

    public StatementMessage {
        if (news.size() > MARKS_MAX || wanted.size() > MARKS_MAX || missing.size() > MARKS_MAX) {
            throw new IllegalArgumentException("a message has at most " + MARKS_MAX + " marks of a kind");
        }
        if (probes.size() > PROBES_MAX) {
            throw new IllegalArgumentException("a message has at most " + PROBES_MAX + " probes");
        }
    }

    static StatementMessage request(List<Mark> wanted, long nowMillis) {
        return new StatementMessage(nowMillis, List.of(), wanted, List.of(), List.of(), List.of());
    }

    public static StatementMessage announcement(List<Mark> news, List<Probe> probes, long nowMillis) {
        return new StatementMessage(nowMillis, news, List.of(), probes, List.of(), List.of());
    }

    boolean isEmpty() {
        return news.isEmpty() && wanted.isEmpty() && probes.isEmpty() && missing.isEmpty() && statements.isEmpty();
    }

    private Struct toStruct() {
        return Struct.ofOwned(
                CODEC.type().shape(),
                new Value.Timestamp(timeMillis),
                Probe.join(news),
                Probe.join(wanted),
                ValueList.of(probes, Probe.CODEC::toStruct),
                Probe.join(missing),
                ValueList.of(statements));
    }

    private static StatementMessage read(List<Value> values) {
        return new StatementMessage(
                ((Value.Timestamp) values.get(0)).millis(),
                Probe.separate((ByteString) values.get(1)),
                Probe.separate((ByteString) values.get(2)),
                Probe.CODEC.fromStructs(values.get(3)),
                Probe.separate((ByteString) values.get(4)),
                ((ValueList) values.get(5)).elements(ByteString.class));
    }
}
