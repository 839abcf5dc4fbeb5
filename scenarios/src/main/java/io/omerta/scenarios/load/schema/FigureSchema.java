package io.omerta.scenarios.load.schema;

import io.omerta.scenarios.model.Expectation.Tolerance;
import io.omerta.scenarios.model.PublishedFigure;
import io.omerta.scenarios.model.PublishedFigure.Classification;
import io.omerta.sim.schema.ChoiceSchema;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Declares published figures. */
public final class FigureSchema {
    private static final Key<String> ID = Key.optional(
            "id", TextSchema.key("an identifier", "baseline-gini"), "its position in the list", "Name in reports.");
    private static final Key<String> LABEL = Key.optional(
            "label",
            TextSchema.free("text", "Final Gini coefficient of trust"),
            "the id",
            "Description of the figure, as published.");
    private static final Key<String> VARIANT = Key.optional(
            "variant",
            TextSchema.reference(Names.Kind.VARIANT, "fanout-4"),
            "every variant",
            "The variant to which it applies.");
    private static final Key<String> LESS = Key.optional(
            "less",
            TextSchema.reference(Names.Kind.VARIANT, "without-policy"),
            "nothing is subtracted",
            "A variant to subtract, replication by replication, if the figure is a difference between"
                    + " two settings.");
    private static final Key<String> METRIC =
            Key.required("metric", ExpectationSchema.METRIC_NAME, "The metric that measures it.");
    private static final Key<Double> PUBLISHED =
            Key.required("published", new NumberSchema(Range.ANY), "The published value, in the unit of the metric.");
    private static final Key<Tolerance> TOLERANCE = Key.required(
            "tolerance",
            ExpectationSchema.TOLERANCE_FORMS,
            "Largest difference from the mean over replications that still confirms it.");
    private static final Key<Classification> VERDICT = Key.withDefault(
            "verdict",
            ChoiceSchema.of(Classification.class),
            "confirmed",
            "The expected outcome: confirmed; arithmetic, if it is the same in every replication; or"
                    + " contradicted, if the whole interval of the mean is beyond the tolerance.");

    private static final SchemaNode<PublishedFigure> ONE = ObjectSchema.of(
                    "a published figure",
                    List.of(ID, LABEL, VARIANT, LESS, METRIC, PUBLISHED, TOLERANCE, VERDICT),
                    FigureSchema::bind)
            .checking(FigureSchema::check);

    public static final SchemaNode<List<PublishedFigure>> LIST = new ListSchema<>("figures", ONE, 0, 10_000)
            .refine((figures, node, reading) -> {
                Set<String> ids = new HashSet<>();
                for (PublishedFigure figure : figures) {
                    if (!ids.add(figure.id())) {
                        reading.problem(node.span(), "duplicate figure id \"" + figure.id() + "\"", "");
                    }
                }
                return figures;
            });

    private FigureSchema() {}

    private static void check(Fields fields) {
        String less = fields.find(LESS);
        if (less != null && (!fields.isGiven(VARIANT) || less.equals(fields.find(VARIANT)))) {
            fields.problem(
                    LESS,
                    "a difference is between two variants",
                    "add \"variant\" with a name other than \"" + less + "\"");
        }
    }

    private static PublishedFigure bind(Fields fields) {
        String given = fields.find(ID);
        String id = given == null ? fields.reading().path() : given;
        String label = fields.find(LABEL);
        return new PublishedFigure(
                id,
                label == null ? id : label,
                fields.find(VARIANT),
                fields.find(LESS),
                fields.get(METRIC),
                fields.get(PUBLISHED),
                fields.get(TOLERANCE),
                fields.get(VERDICT));
    }
}
