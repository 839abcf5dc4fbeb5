package io.omerta.cli.soak;

import io.omerta.sim.record.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What speaks against "held". For any thread. */
final class Findings {
    private final Map<String, String> violations = new LinkedHashMap<>();
    private final List<String> doubts = new ArrayList<>();

    /** @param subject only its first violation is kept, since a hundred histories would repeat it */
    synchronized void violated(String subject, String how) {
        violations.putIfAbsent(subject, subject + " " + how);
    }

    /** Notes why the soak has shown less than it should. */
    synchronized void doubt(String why) {
        doubts.add(why);
    }

    synchronized List<String> violations() {
        return List.copyOf(violations.values());
    }

    synchronized List<String> doubts() {
        return List.copyOf(doubts);
    }

    synchronized Outcome outcome() {
        if (!violations.isEmpty()) {
            return Outcome.VIOLATED;
        }
        return doubts.isEmpty() ? Outcome.HELD : Outcome.INCONCLUSIVE;
    }
}
