package io.omerta.sim.economics.nodes;

import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import java.util.List;

/** Assumptions about attackers, and names for what members always do, which a scenario may list without effect. */
enum Detail {
    AWAY_CONSUMERS,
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
                    + " The other values have no effect, since members always behave as live nodes do.");

    /** Whether members always behave so. */
    boolean isOfLiveNodes() {
        return this != ATTACKERS_EVERYWHERE;
    }
}
