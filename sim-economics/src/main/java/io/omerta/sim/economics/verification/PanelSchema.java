package io.omerta.sim.economics.verification;

import io.omerta.sim.economics.study.EconomicStudy;
import io.omerta.sim.economics.study.StudyKinds;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.IntegerSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.SettingsSchema;
import io.omerta.sim.schema.UnionSchema;
import java.util.List;

/** Declares the study of panels of verifiers. */
public final class PanelSchema implements StudyKinds {
    private static final Key<Long> VERIFIERS =
            Key.withDefault("verifiers", new IntegerSchema(1, 10_000), "50", "Number of verifiers.");
    private static final Key<Long> PANEL =
            Key.withDefault("panel", new IntegerSchema(1, 101), "5", "Panel size; at most the number of verifiers.");
    private static final Key<Selection> SELECTION = Key.withDefault(
            "selection",
            ChoiceSchema.of(Selection.class),
            "best-score-forgetting",
            "How a panel is chosen: by score without memory, as in the prototype; by score with memory;"
                    + " or at random, trust-weighted or uniformly.");
    private static final Key<PanelStudy.Collusion> COLLUSION = Key.withDefault(
            "collusion",
            ChoiceSchema.of(PanelStudy.Collusion.class),
            "random",
            "Who colludes: any verifiers, or those with the most trust.");
    private static final Key<List<Double>> COLLUDING = Key.withDefault(
            "colluding",
            SettingsSchema.UNIT,
            "[0, 0.1, 0.2, 0.3, 0.4, 0.5]",
            "Shares of the verifiers that collude and always lie, to compare.");
    private static final Key<Double> ERROR = Key.withDefault(
            "error", ProbabilitySchema.probability(), "0.1", "Probability that an honest verifier errs.");
    private static final Key<Double> CORRELATION = Key.withDefault(
            "correlation",
            ProbabilitySchema.probability(),
            "0",
            "Probability that the honest members of a panel are all right or all wrong together.");
    private static final Key<Long> SESSIONS = Key.withDefault(
            "sessions", new IntegerSchema(1, 1_000_000), "1000", "Number of panels for each colluding share.");

    private static final UnionSchema.Kind<PanelStudy> KIND = new UnionSchema.Kind<>(
            "verification-panels",
            "Verifier panels with colluding members: their error rate and its effect on trust scores.",
            ObjectSchema.of(
                            "verification-panels",
                            List.of(VERIFIERS, PANEL, SELECTION, COLLUSION, COLLUDING, ERROR, CORRELATION, SESSIONS),
                            fields -> new PanelStudy(
                                    fields.get(VERIFIERS).intValue(),
                                    fields.get(PANEL).intValue(),
                                    fields.get(SELECTION),
                                    fields.get(COLLUSION),
                                    fields.get(COLLUDING),
                                    fields.get(ERROR),
                                    fields.get(CORRELATION),
                                    fields.get(SESSIONS).intValue()))
                    .checking(fields -> {
                        Long verifiers = fields.find(VERIFIERS);
                        Long panel = fields.find(PANEL);
                        if (verifiers != null && panel != null && panel > verifiers) {
                            fields.problem(
                                    PANEL,
                                    "a panel of " + panel + " needs as many verifiers; there are " + verifiers,
                                    "");
                        }
                    }));

    @Override
    public List<UnionSchema.Kind<? extends EconomicStudy>> kinds() {
        return List.of(KIND);
    }
}
