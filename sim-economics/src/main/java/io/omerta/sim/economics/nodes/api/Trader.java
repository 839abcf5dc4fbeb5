package io.omerta.sim.economics.nodes.api;

import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The decisions of one member. By default it keeps its price, takes the cheapest offer and serves every session in full. */
@API(status = API.Status.STABLE)
public interface Trader {
    /** Called at the start of each day: the place to set a price, stop selling or leave. */
    default void day(Member self) {}

    /**
     * Places one VM of a job. Choosing an offer that the member cannot pay for ends the run with an error.
     *
     * @param offers of neighbours with a free VM, at least one of them affordable; valid during this call only
     * @return one of them, or null for the cloud
     */
    default @Nullable Offer choose(Member self, Job job, List<Offer> offers) {
        return Offer.cheapest(offers, self.random());
    }

    /** How many of a session's seconds this member serves as its provider. With fewer than all, the session's work is lost. */
    default long serves(Member self, long seconds) {
        return seconds;
    }

    /**
     * The most that it pays for an hour of a new rental and its renewals. Dearer offers are not passed to {@link #choose}.
     *
     * @param cheapestMicros the lowest price among its neighbours, including those whose VMs are taken; 0 if only one sells
     */
    default long priceLimitMicros(Member self, long cheapestMicros) {
        return Long.MAX_VALUE;
    }

    /** What it asks, as a provider, for an hour of a running rental's next session. */
    default long renewalMicros(Member self, long lastMicros) {
        return self.priceMicros();
    }

    /** A session that it rented has ended. */
    default void ended(Member self, Outcome outcome) {}
}
