package io.omerta.sim.agents.adversary;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a liar can carry from one session into another: of each field of messages, what it held in the last two sessions. */
final class SeenStatements {
    /** @param elsewhere what the field held last in another session than this */
    private record Seen(Hash session, Value value, @Nullable Value elsewhere) {}

    /** By the name of a field and the kind of its value: "lock" is a hash in one message, and all of it in another. */
    private final Map<String, Map<String, Seen>> fields = new TreeMap<>();

    /** Remembers the statements and hashes in a message, however deep. */
    void see(Hash session, Struct message) {
        for (int i = 0; i < message.values().size(); i++) {
            Value value = message.get(i);
            String kind = kind(value);
            if (kind != null) {
                fields.computeIfAbsent(message.shape().fields().get(i), name -> new TreeMap<>())
                        .merge(
                                kind,
                                new Seen(session, value, null),
                                (last, next) -> new Seen(
                                        session, value, last.session.equals(session) ? last.elsewhere : last.value));
            }
            if (value instanceof Struct part) {
                see(session, part);
            }
        }
    }

    /** What such a field held in another session, of any kind if it is empty now; its honest value if there was none. */
    Value instead(Hash session, String field, Value honest) {
        String kind = kind(honest);
        for (Map.Entry<String, Seen> each :
                fields.getOrDefault(field, new TreeMap<>()).entrySet()) {
            Seen seen = each.getValue();
            Value other = seen.session.equals(session) ? seen.elsewhere : seen.value;
            if (other != null && (kind == null || kind.equals(each.getKey()))) {
                return other;
            }
        }
        return honest;
    }

    /** Null for what anybody can make up. */
    private static @Nullable String kind(Value value) {
        if (value instanceof Struct struct) {
            return struct.shape().name();
        }
        if (value instanceof ValueList list && list.size() > 0 && list.get(0) instanceof Struct first) {
            return "list of " + first.shape().name();
        }
        return value instanceof Hash ? "hash" : null;
    }
}
