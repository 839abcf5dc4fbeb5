package io.omerta.protocol.money.node;

import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.gossip.StatementMessage;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Struct;
import java.util.List;

/** Messages for neighbours that take no books to make: an attacker or a test can send them too. */
public final class StatementMessages {
    private StatementMessages() {}

    /** Says that the sender is there, and nothing else. */
    public static Parcel greeting(long nowMillis) {
        return StatementMessage.CODEC.parcel(
                new StatementMessage(nowMillis, List.of(), List.of(), List.of(), List.of(), List.of()));
    }

    /** Tells statements to a neighbour that has not asked for them, true or not. */
    public static byte[] telling(long nowMillis, List<Struct> statements) {
        return StatementMessage.CODEC.encode(new StatementMessage(
                nowMillis,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                statements.stream()
                        .map(StatementReader::encode)
                        .map(ByteString::of)
                        .toList()));
    }
}
