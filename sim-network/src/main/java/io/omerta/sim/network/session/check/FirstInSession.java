package io.omerta.sim.network.session.check;

import io.omerta.protocol.wire.Hash;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What each node did first of each kind in a session. A session has few such deeds, which are kept in one list. */
final class FirstInSession<T> {
    /** @param earlier in the same session */
    private record Deed<T>(int node, String kind, T what, @Nullable Deed<T> earlier) {}

    /** The latest of each session. */
    private final Map<Hash, Deed<T>> deeds = new LinkedHashMap<>();

    /** What was noted before, or null if this is the first. */
    @Nullable
    T putIfAbsent(Hash session, int node, String kind, T what) {
        Deed<T> latest = deeds.get(session);
        for (Deed<T> deed = latest; deed != null; deed = deed.earlier) {
            if (deed.node == node && deed.kind.equals(kind)) {
                return deed.what;
            }
        }
        deeds.put(session, new Deed<>(node, kind, what, latest));
        return null;
    }
}
