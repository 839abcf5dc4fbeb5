package io.omerta.sim.network.session;

import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What faulty nodes did, so that a run in which no attack was made does not pass for one that resisted it. */
final class FaultyMarks {
    /** What is counted, by the message that shows it. */
    private enum Deed {
        LOCKS("LOCK_INTENT", "locks that faulty nodes asked for"),
        VOTES("WITNESS_FINAL_VOTE", "votes that faulty witnesses cast"),
        RESULTS("LOCK_RESULT_FOR_SIGNATURE", "results that faulty witnesses handed out"),
        CHAINS("WITNESS_CHAIN_SYNC_RESPONSE", "chains of a consumer that faulty witnesses handed out");

        private final String message;
        private final String label;

        Deed(String message, String label) {
            this.message = message;
            this.label = label;
        }
    }

    /** Steps in which each message was sent. */
    private final Map<String, Long> steps = new LinkedHashMap<>();

    /** Locks of version 2 that were asked for, and signatures of witnesses under them: both are repeated until they are answered. */
    private final Map<Deed, Set<Done>> repeated = new EnumMap<>(Deed.class);

    private record Done(int node, Hash session) {}

    FaultyMarks() {
        for (Deed deed : Deed.values()) {
            steps.put(deed.message, 0L);
        }
    }

    /** A machine of a faulty node took a step; a message to several peers counts once. */
    void count(int node, Hash session, Outcome outcome) {
        List<String> counted = new ArrayList<>();
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Send send
                    && !counted.contains(send.message().name())) {
                counted.add(send.message().name());
                steps.computeIfPresent(send.message().name(), (name, count) -> count + 1);
                switch (send.message().name()) {
                    case "LOCK_REQUEST" -> countOnce(Deed.LOCKS, new Done(node, session));
                    case "LOCK_SIGNED" -> countOnce(Deed.VOTES, new Done(node, session));
                    default -> {}
                }
            }
        }
    }

    private void countOnce(Deed deed, Done done) {
        if (repeated.computeIfAbsent(deed, any -> new LinkedHashSet<>()).add(done)) {
            steps.merge(deed.message, 1L, Long::sum);
        }
    }

    List<Observation> observations() {
        return List.of(Deed.values()).stream()
                .map(deed -> new Observation(
                        "sessions.faulty." + deed.name().toLowerCase(Locale.ROOT),
                        deed.label,
                        "",
                        steps.getOrDefault(deed.message, 0L)))
                .toList();
    }
}
