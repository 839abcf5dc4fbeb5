package io.omerta.sim.network.delay;

import io.omerta.sim.network.region.DelayLaw;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.Region;
import io.omerta.sim.network.region.Routes;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.law.Constant;
import io.omerta.sim.random.law.Empirical;
import io.omerta.sim.random.law.Law;
import io.omerta.sim.random.law.QuantileTable;
import io.omerta.sim.random.law.Sampler;
import io.omerta.sim.random.law.SimBlockPareto;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One-way propagation delays between regions, ready to sample. Regions are indices in the preset's order; the methods do
 * not check them.
 *
 * <p>Every sample takes exactly one draw, whatever the law. Smooth laws are drawn from a {@link QuantileTable}, to within
 * its relative error; the queries answer from the law itself. Samples are whole nanoseconds, under SimBlock's law whole
 * milliseconds.
 */
@API(status = API.Status.STABLE)
public final class PropagationDelays {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long WHOLE_MILLI_NANOS = 1_000_000;

    /** No delay may reach this, about 146 years: a time plus a delay must not overflow. */
    private static final double LONGEST_NANOS = 0x1.0p62;

    private final int regions;
    private final long minimumNanos;

    /** Null for a plain matrix. */
    private final @Nullable Routes routes;

    private final DelayLaw family;
    private final List<String> keys;
    private final Map<DelayLaw, DoubleFunction<Member>> families = new LinkedHashMap<>();

    // By pair, from x regions + to; empty for a topology, whose pairs are routed on demand.
    private final Member[] members;
    private final Sampler[] samplers;
    private final double[] stepsPerUnit;
    private final long[] stepNanos;

    /** The law of one pair in units of {@code unitMillis}, and what draws it. */
    private record Member(Law law, Sampler sampler, double unitMillis) {}

    private PropagationDelays(NetworkPreset preset, DelayLaw family) {
        regions = preset.regions().size();
        this.family = family;
        routes = preset.routes();
        members = new Member[routes == null ? regions * regions : 0];
        samplers = new Sampler[members.length];
        stepsPerUnit = new double[members.length];
        stepNanos = new long[members.length];
        keys = preset.regions().stream().map(Region::key).toList();
        families.put(family, memberOfMean(family));
        long minimum = Long.MAX_VALUE;
        for (int pair = 0; pair < members.length; pair++) {
            double meanMillis = preset.meanDelayMillis().get(pair / regions).get(pair % regions);
            DelayLaw own = family.between(keys.get(pair / regions), keys.get(pair % regions));
            try {
                members[pair] = checked(families.computeIfAbsent(own, PropagationDelays::memberOfMean), meanMillis);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "preset '" + preset.name() + "', delay from "
                                + preset.regions().get(pair / regions).key() + " to "
                                + preset.regions().get(pair % regions).key() + ": " + e.getMessage(),
                        e);
            }
            samplers[pair] = members[pair].sampler();
            stepNanos[pair] = stepNanos(own);
            stepsPerUnit[pair] = members[pair].unitMillis() * NANOS_PER_MILLI / stepNanos[pair];
            minimum = Math.min(minimum, nanos(pair, members[pair].law().quantile(0)));
        }
        minimumNanos = routes == null ? minimum : 0;
    }

    private static long stepNanos(DelayLaw law) {
        return law instanceof DelayLaw.SimBlockPareto ? WHOLE_MILLI_NANOS : 1;
    }

    /**
     * The delays of a preset under its own law.
     *
     * @throws IllegalArgumentException as {@link #of(NetworkPreset, DelayLaw)}
     */
    public static PropagationDelays of(NetworkPreset preset) {
        return of(preset, preset.delayLaw());
    }

    /**
     * The means of a preset under a law of choice.
     *
     * @throws IllegalArgumentException if the matrix does not fit the regions, or the law does not exist or has no
     *     member with one of the means; the message names the pair by its region keys
     */
    public static PropagationDelays of(NetworkPreset preset, DelayLaw family) {
        requireSquare(preset);
        return new PropagationDelays(preset, family);
    }

    public int regions() {
        return regions;
    }

    /** One delay, in nanoseconds. */
    public long sampleNanos(int fromRegion, int toRegion, RandomStream stream) {
        if (routes != null) {
            return sampleRouted(fromRegion, toRegion, stream);
        }
        int pair = fromRegion * regions + toRegion;
        return nanos(pair, samplers[pair].sample(stream));
    }

    private long sampleRouted(int fromRegion, int toRegion, RandomStream stream) {
        Member member = member(fromRegion, toRegion);
        long step = stepNanos(family.between(keys.get(fromRegion), keys.get(toRegion)));
        return Math.round(member.sampler().sample(stream) * member.unitMillis() * NANOS_PER_MILLI / step) * step;
    }

    /** No sample of any pair is below this: a lookahead for parallel kernels. */
    public long minimumNanos() {
        return minimumNanos;
    }

    /** The same for one pair. */
    @API(status = API.Status.INTERNAL)
    public long minimumNanos(int fromRegion, int toRegion) {
        int pair = fromRegion * regions + toRegion;
        return routes == null ? nanos(pair, members[pair].law().quantile(0)) : 0;
    }

    /** Mean of the law, in milliseconds; rounding to whole steps is not counted. */
    public double meanMillis(int fromRegion, int toRegion) {
        Member member = member(fromRegion, toRegion);
        return member.law().mean() * member.unitMillis();
    }

    /** The delay in milliseconds that is not exceeded with probability {@code p}. */
    public double quantileMillis(int fromRegion, int toRegion, double p) {
        Member member = member(fromRegion, toRegion);
        return member.law().quantile(p) * member.unitMillis();
    }

    /** The probability of a delay of at most {@code millis}. */
    public double cumulative(int fromRegion, int toRegion, double millis) {
        Member member = member(fromRegion, toRegion);
        return member.law().cumulative(millis / member.unitMillis());
    }

    private Member member(int fromRegion, int toRegion) {
        if (routes == null) {
            return members[fromRegion * regions + toRegion];
        }
        DelayLaw law = family.between(keys.get(fromRegion), keys.get(toRegion));
        return families.computeIfAbsent(law, PropagationDelays::memberOfMean)
                .apply(routes.delayMillis(fromRegion, toRegion));
    }

    private long nanos(int pair, double units) {
        return (long) (units * stepsPerUnit[pair] + 0.5) * stepNanos[pair];
    }

    /** Families that scale with the mean share one law of mean 1 and one table; others have one for each mean. */
    private static DoubleFunction<Member> memberOfMean(DelayLaw family) {
        if (!family.isScaled()) {
            Map<Double, Member> known = new LinkedHashMap<>();
            return meanMillis -> known.computeIfAbsent(
                    meanMillis, mean -> new Member(family.ofMean(mean), sampler(family, mean), 1));
        }
        Law unit = family.ofMean(1);
        Sampler sampler = sampler(family, 1);
        return meanMillis -> new Member(unit, sampler, meanMillis);
    }

    private static Sampler sampler(DelayLaw family, double mean) {
        // The table is of the smooth law; its samples are rounded afterwards, like all others.
        Law law = family instanceof DelayLaw.SimBlockPareto ? new SimBlockPareto(mean, false) : family.ofMean(mean);
        return law instanceof Constant || law instanceof Empirical ? law : QuantileTable.of(law);
    }

    private static Member checked(DoubleFunction<Member> memberOfMean, double meanMillis) {
        if (!(meanMillis > 0) || Double.isInfinite(meanMillis)) {
            throw new IllegalArgumentException("the mean must be positive and finite, but is " + meanMillis + " ms");
        }
        Member member = memberOfMean.apply(meanMillis);
        double longest = member.law().upperQuantile(Law.SMALLEST_TAIL) * member.unitMillis() * NANOS_PER_MILLI;
        if (!(longest < LONGEST_NANOS)) {
            throw new IllegalArgumentException("the tail reaches " + longest / NANOS_PER_MILLI
                    + " ms, longer than virtual time lasts; lower the mean or choose a lighter tail");
        }
        return member;
    }

    private static void requireSquare(NetworkPreset preset) {
        int regions = preset.regions().size();
        List<List<Double>> matrix = preset.meanDelayMillis();
        if (matrix.size() != regions) {
            throw new IllegalArgumentException("preset '" + preset.name() + "' has " + regions + " regions, but "
                    + matrix.size() + " rows of mean delays");
        }
        for (int from = 0; from < regions; from++) {
            if (matrix.get(from).size() != regions) {
                throw new IllegalArgumentException("preset '" + preset.name() + "' has " + regions
                        + " regions, but the row of mean delays from "
                        + preset.regions().get(from).key() + " has "
                        + matrix.get(from).size() + " entries");
            }
        }
    }
}
