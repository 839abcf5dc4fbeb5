package io.omerta.sim.economics.market.posted;

import io.omerta.sim.random.RandomStreams;

/** The same consumers and the same luck with data centres alone, and with home providers beside them. */
record MarketPair(PostedPriceMarket alone, PostedPriceMarket mixed) {
    static MarketPair of(CloudImpactStudy study, RandomStreams streams) {
        double[] values = study.values().of(study.consumers());
        double floor =
                PostedPriceMarket.scarcityFloor(study.hosts(), study.datacentres(), values, study.checkpointHours());
        return new MarketPair(
                market(study, 0, values, study.floor() == PriceFloor.NEVER ? 0 : floor, streams),
                market(study, study.homes(), values, study.floor() == PriceFloor.ALWAYS ? floor : 0, streams));
    }

    private static PostedPriceMarket market(
            CloudImpactStudy study, int homes, double[] values, double floor, RandomStreams streams) {
        return new PostedPriceMarket(
                study.machine(),
                study.hosts(),
                study.datacentres(),
                homes,
                values,
                study.checkpointHours(),
                floor,
                streams);
    }

    /** Runs both for an hour; a digest of what it leaves behind. */
    long hour() {
        alone.hour();
        mixed.hour();
        return Double.doubleToRawLongBits(alone.surplus() + mixed.surplus());
    }

    /** Whether there is more with home providers, which a smaller loss is too. */
    boolean rises(Outcome outcome) {
        return outcome.of().applyAsDouble(mixed) > outcome.of().applyAsDouble(alone);
    }

    /** Whether home providers take more than so many per cent; nothing can be taken of nothing. */
    boolean fallsBy(Outcome outcome, double percent) {
        return change(outcome) < -percent;
    }

    /** What home providers change, %; NaN where there was a loss or nothing, of which a percentage says nothing. */
    double change(Outcome outcome) {
        double before = outcome.of().applyAsDouble(alone);
        return before > 0 ? 100 * (outcome.of().applyAsDouble(mixed) / before - 1) : Double.NaN;
    }
}
