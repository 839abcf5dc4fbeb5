package io.omerta.sim.network.region;

import io.omerta.sim.schema.Extension;
import io.omerta.sim.schema.OpenUnion;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Span;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Kinds of delay law that scenarios and presets can name. */
@API(status = API.Status.STABLE)
public interface DelayLawKinds extends Extension<DelayLaw> {
    /** A delay law of any kind. */
    SchemaNode<DelayLaw> UNION = new OpenUnion<>("a delay distribution", "law", DelayLawKinds.class);

    /** Reports the first pair of regions whose mean delay the law is not defined for. */
    static void check(
            DelayLaw law, List<String> regions, List<List<Double>> meanDelayMillis, Span span, Reading reading) {
        if (meanDelayMillis instanceof Routes routes) {
            double least = routes.leastDelayMillis();
            Stream<DelayLaw> exceptions =
                    law instanceof PairLaws pairs ? pairs.exceptions().values().stream() : Stream.empty();
            Stream.concat(Stream.of(law), exceptions)
                    .filter(own -> own.meansAboveMillis() > 0 && least <= own.meansAboveMillis())
                    .forEach(own -> reading.problem(
                            span,
                            "the distribution " + own.name() + " needs means above " + shown(own.meansAboveMillis())
                                    + " ms; the shortest path takes " + shown(least) + " ms",
                            "use pareto, lognormal, constant or empirical"));
            return;
        }
        for (int from = 0; from < regions.size(); from++) {
            List<Double> row = meanDelayMillis.get(from);
            for (int to = 0; to < row.size(); to++) {
                DelayLaw own = law.between(regions.get(from), regions.get(to));
                if (row.get(to) <= own.meansAboveMillis()) {
                    reading.problem(
                            span,
                            "the distribution " + own.name() + " needs means above " + shown(own.meansAboveMillis())
                                    + " ms; from " + regions.get(from) + " to " + regions.get(to) + " the mean is "
                                    + row.get(to) + " ms",
                            "use pareto, lognormal, constant or empirical");
                    return;
                }
            }
        }
    }

    private static String shown(double millis) {
        return millis == Math.rint(millis) ? Long.toString((long) millis) : Double.toString(millis);
    }
}
