package io.omerta.sim.network.region;

import io.omerta.sim.random.law.Law;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A delay law with exceptions for some pairs of regions.
 *
 * @param usual between all others
 * @param exceptions by pair, for one direction each
 */
public record PairLaws(DelayLaw usual, Map<Pair, DelayLaw> exceptions) implements DelayLaw {
    /** Two regions, by their keys. */
    public record Pair(String from, String to) {}

    public PairLaws {
        exceptions = Collections.unmodifiableMap(new LinkedHashMap<>(exceptions));
    }

    @Override
    public String name() {
        return usual.name();
    }

    @Override
    public Law ofMean(double mean) {
        return usual.ofMean(mean);
    }

    @Override
    public boolean isScaled() {
        return usual.isScaled();
    }

    @Override
    public double meansAboveMillis() {
        return usual.meansAboveMillis();
    }

    @Override
    public DelayLaw between(String from, String to) {
        return exceptions.getOrDefault(new Pair(from, to), usual);
    }
}
