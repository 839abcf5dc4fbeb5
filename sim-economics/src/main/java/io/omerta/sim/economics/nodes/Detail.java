package io.omerta.sim.economics.nodes;

import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import java.util.List;

/** Assumptions about attackers, and the behaviour of live nodes that the frozen economy of protocol v2 has only on request. */
enum Detail {
    AWAY_CONSUMERS,
    AWAY_WITNESSES,
    BLIND_RENEWALS,
    SEAMLESS_RENEWALS,
    LATE_CLOSINGS,
    LASTING_LINKS,
    ATTACKERS_EVERYWHERE;

    static final Key<List<Detail>> KEY = Key.optional(
            "details",
            new ListSchema<>("details", ChoiceSchema.of(Detail.class), 0, values().length),
            "none",
            "Assumptions about attackers. attackers-everywhere: each member of an attacking group connects to everybody."
                    + " The other values are for protocol v2; under v3 members always behave as live nodes do.");

    /** Whether members of a protocol v3 economy always behave so. */
    boolean isOfLiveNodes() {
        return this != AWAY_WITNESSES && this != ATTACKERS_EVERYWHERE;
    }

    boolean needsNodes() {
        return this != LASTING_LINKS && this != ATTACKERS_EVERYWHERE;
    }
}
