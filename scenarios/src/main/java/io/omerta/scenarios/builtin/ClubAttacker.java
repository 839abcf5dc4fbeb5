package io.omerta.scenarios.builtin;

import io.omerta.scenarios.model.Attack.Control;
import io.omerta.scenarios.workload.Moves;
import io.omerta.sim.network.club.ClubSpec;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.text.Resolved;
import java.util.ArrayList;
import java.util.List;

/** Attacks {@code club} by making one or two of the controlled members faulty. */
final class ClubAttacker implements RuleKeys {
    private static final String FAULTY = "workload.faulty";

    /** Before its grant has come, after it, and after days of honest trade. */
    private static final List<String> AFTER = List.of("0 s", "1 d", "3 d");

    @Override
    public Control control() {
        return Control.DECLARED;
    }

    @Override
    public Moves moves(Moves.Context context) {
        List<String> entries = new ArrayList<>();
        for (String node : context.controlled()) {
            for (Behaviour behaviour : ClubSpec.Faulty.BEHAVIOURS) {
                AFTER.forEach(after -> entries.add("{nodes: [" + Resolved.quote(node) + "], behaviour: "
                        + ChoiceSchema.word(behaviour) + ", after: " + after + "}"));
            }
        }
        return entries.isEmpty()
                ? Moves.NONE
                : Moves.adding(FAULTY, List.of(Moves.optional(entries, 0.1), Moves.optional(entries, 2)));
    }

    @Override
    public boolean needsHealing() {
        return true;
    }

    @Override
    public List<String> moveKeys() {
        return List.of(FAULTY);
    }
}
