package io.omerta.sim.network.session;

import io.omerta.protocol.session.SessionKey;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.study.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the entries of {@code faulty} whose nodes never had an occasion to deviate. */
final class FaultyActs {
    private final SessionPopulation population;
    private final Map<Integer, Occasion.Seen> seen = new LinkedHashMap<>();

    FaultyActs(SessionPopulation population) {
        this.population = population;
    }

    void stepped(int node, SessionKey key) {
        of(node).stepped(key);
    }

    void deviated(int node) {
        of(node).deviated();
    }

    private Occasion.Seen of(int node) {
        return seen.computeIfAbsent(node, any -> new Occasion.Seen());
    }

    List<Notice> notices(SessionsSpec spec) {
        List<Notice> notices = new ArrayList<>();
        for (int entry = 0; entry < spec.faulty().size(); entry++) {
            SessionsSpec.Faulty faulty = spec.faulty().get(entry);
            Occasion needed = needed(faulty);
            List<Integer> nodes = population.faultyNodes(entry);
            String key = "workload.faulty[" + entry + "].behaviour " + ChoiceSchema.word(faulty.behaviour());
            if (!nodes.isEmpty() && nodes.stream().noneMatch(node -> of(node).has(needed))) {
                notices.add(Notice.neverActed(key, needed.missing()));
            }
        }
        return notices;
    }

    /** Changed protocol files can only deviate in sessions. */
    private static Occasion needed(SessionsSpec.Faulty faulty) {
        return faulty.behaviour() == Behaviour.AS_WRITTEN && faulty.protocol() != null
                ? Occasion.ANY_STEP
                : faulty.behaviour().occasion();
    }
}
