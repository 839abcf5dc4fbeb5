package io.omerta.sim.network.session;

import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What honest nodes would not take, by reason: an attack that nobody had to refuse did not happen. */
final class Refusals {
    private final long[] ofEnvelopes = new long[Refusal.values().length];
    private final long[] ofInputs = new long[SessionRefusal.values().length];
    private long displaced;

    void add(Refusal reason) {
        ofEnvelopes[reason.ordinal()]++;
    }

    void add(SessionRefusal reason) {
        ofInputs[reason.ordinal()]++;
    }

    void addDisplaced() {
        displaced++;
    }

    /** That peers ask for more than there is room for. */
    List<Observation> ofCrowds() {
        return List.of(
                observation(SessionRefusal.TOO_MANY_SESSIONS, SessionRefusal.TOO_MANY_SESSIONS.label()),
                new Observation("sessions.displaced", "sessions evicted at a node's session limit", "", displaced));
    }

    private Observation observation(SessionRefusal reason, String label) {
        return new Observation(name(reason), "refused by honest nodes: " + label, "", ofInputs[reason.ordinal()]);
    }

    private static String name(Enum<?> reason) {
        return "refused." + reason.name().toLowerCase(Locale.ROOT);
    }

    /** Everything that can be wrong with a message. */
    List<Observation> ofMessages() {
        List<Observation> observations = new ArrayList<>();
        for (Refusal reason : Refusal.values()) {
            observations.add(new Observation(
                    name(reason), "refused by honest nodes: " + reason.label(), "", ofEnvelopes[reason.ordinal()]));
        }
        observations.add(observation(SessionRefusal.FINISHED, SessionRefusal.FINISHED.label()));
        return observations;
    }
}
