package io.omerta.sim.network.region;

import io.omerta.sim.schema.BooleanSchema;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ListSchema;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.TextSchema;
import io.omerta.sim.schema.text.Span;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Declares pairs of regions with a delay law of their own. */
public final class PairLawSchema {
    /** A pair as declared. */
    public record Draft(PairLaws.Pair pair, boolean symmetric, DelayLaw law, Span span) {}

    private static final Key<String> FROM =
            Key.required("from", TextSchema.reference(Names.Kind.REGION, "europe"), "The source region.");
    private static final Key<String> TO =
            Key.required("to", TextSchema.reference(Names.Kind.REGION, "asia"), "The destination region.");
    private static final Key<Boolean> SYMMETRIC = Key.withDefault(
            "symmetric", new BooleanSchema(), "true", "Whether it also applies in the reverse direction.");
    private static final Key<DelayLaw> LAW =
            Key.required("delay_law", DelayLawKinds.UNION, "Distribution of delays around the pair's mean.");

    public static final SchemaNode<List<Draft>> LIST = new ListSchema<>(
            "pairs of regions",
            ObjectSchema.of(
                    "a pair of regions",
                    List.of(FROM, TO, SYMMETRIC, LAW),
                    fields -> new Draft(
                            new PairLaws.Pair(fields.get(FROM), fields.get(TO)),
                            fields.get(SYMMETRIC),
                            fields.get(LAW),
                            fields.span())),
            0,
            100_000);

    private PairLawSchema() {}

    /** A law with exceptions; one that is given twice is reported. */
    public static DelayLaw with(DelayLaw usual, List<Draft> pairs, Reading reading) {
        Map<PairLaws.Pair, DelayLaw> exceptions = new LinkedHashMap<>();
        for (Draft own : pairs) {
            PairLaws.Pair back = new PairLaws.Pair(own.pair().to(), own.pair().from());
            boolean again = exceptions.put(own.pair(), own.law()) != null;
            if (own.symmetric() && !back.equals(own.pair())) {
                again |= exceptions.put(back, own.law()) != null;
            }
            if (again) {
                reading.problem(
                        own.span(),
                        "the pair of " + own.pair().from() + " and "
                                + own.pair().to() + " is given twice",
                        "");
            }
        }
        return new PairLaws(usual, exceptions);
    }
}
