package io.omerta.sim.network.workload;

import java.util.List;
import org.apiguardian.api.API;

/**
 * Providers that follow the payment protocol but serve a batch job badly.
 *
 * @param share of the providers that the consumer knows, drawn at random
 * @param kinds given to them in turn
 * @param slowdown how many times as long a slow one takes
 * @param lifeNanos mean time after which one breaks off, or gives notice
 */
@API(status = API.Status.STABLE)
public record BadProviders(double share, List<Kind> kinds, double slowdown, long lifeNanos) {
    public static final BadProviders NONE = new BadProviders(0, List.of(), 1, 0);

    /** What is wrong with a provider. */
    public enum Kind {
        SLOW,
        FAILS_SETUP,
        /** Every task ends early with an error. */
        FAILS_TASKS,
        BREAKS_OFF,
        /** Gives wrong outputs of its own, in the usual time. */
        WRONG,
        /** Gives the same wrong outputs as the others of this kind. */
        COLLUDES,
        /** Offers nothing: the control with the good providers alone. */
        ABSENT,
        /** Runs no task, and takes each VM back with a notice after having been paid for a while. */
        ABUSES_NOTICES
    }

    public BadProviders {
        kinds = List.copyOf(kinds);
    }
}
