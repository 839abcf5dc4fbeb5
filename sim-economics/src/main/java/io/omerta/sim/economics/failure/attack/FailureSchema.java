package io.omerta.sim.economics.failure.attack;

import io.omerta.sim.economics.failure.FailureStudy;
import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.economics.trust.AgeRule;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of nine attacks on the rules of trust. */
public final class FailureSchema implements StudyKinds {
    private static final Key<AgeRule> AGE = Key.withDefault(
            "age",
            ChoiceSchema.of(AgeRule.class),
            "adds",
            "Effect of age on the trust score: it adds trust, as in the prototype's code, or derates"
                    + " earned trust, as in its documents.");

    private static final UnionSchema.Kind<FailureStudy> KIND = new UnionSchema.Kind<>(
            "failure-modes",
            "Nine attacks on trust scores, each compared with honest use of the same computer under the"
                    + " same random numbers.",
            ObjectSchema.of("failure-modes", List.of(AGE), fields -> new FailureStudy(Attacks.all(), fields.get(AGE))));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
