package io.omerta.scenarios.builtin;

import io.omerta.protocol.wire.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Calls sessions by the first digits of their ids: eight, and more where another has those. */
final class SessionNames {
    private static final int DIGITS = 8;

    private final Map<Hash, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    String of(Hash session) {
        return names.computeIfAbsent(session, any -> {
            String hex = session.toHex();
            int digits = DIGITS;
            while (!taken.add(hex.substring(0, digits))) {
                digits++;
            }
            return hex.substring(0, digits);
        });
    }
}
