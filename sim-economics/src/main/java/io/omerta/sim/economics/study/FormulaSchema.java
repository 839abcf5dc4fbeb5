package io.omerta.sim.economics.study;

import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of the documents' tables. */
public final class FormulaSchema implements StudyKinds {
    private static final UnionSchema.Kind<FormulaStudy> KIND = new UnionSchema.Kind<>(
            "formulas",
            "The prototype's tables and worked example, computed from its formulas.",
            ObjectSchema.of("formulas", List.of(), fields -> new FormulaStudy()));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
