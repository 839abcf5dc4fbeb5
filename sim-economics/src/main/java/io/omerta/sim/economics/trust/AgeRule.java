package io.omerta.sim.economics.trust;

/** What age does for trust. */
public enum AgeRule {
    /** Every day adds a little: the rule of the published programs. */
    ADDS {
        @Override
        double added(TrustParameters parameters, int ageDays, boolean provided) {
            double tau = parameters.ageTau();
            double days = tau <= TAU_BY_EXP_MAX
                    ? ageDays - (1 - StrictMath.exp(-ageDays / tau)) / (1 - StrictMath.exp(-1 / tau))
                    : Math.max(0, ageDays - StrictMath.expm1(-ageDays / tau) / StrictMath.expm1(-1 / tau));
            return parameters.ageRate() * days * (provided ? 1 : IDLE_FACTOR);
        }

        @Override
        double factor(TrustParameters parameters, int ageDays) {
            return 1;
        }
    },
    /** What was earned counts only in part until the identity is old enough: the documented rule. */
    DERATES {
        @Override
        double added(TrustParameters parameters, int ageDays, boolean provided) {
            return 0;
        }

        @Override
        double factor(TrustParameters parameters, int ageDays) {
            return Math.min(1, ageDays / parameters.ageMaturity());
        }
    },
    /**
     * The same, but only the days from the first sale to the last count: what the chain of a provider proves, and so what the
     * protocol goes by.
     */
    DERATES_BY_SALES {
        @Override
        double added(TrustParameters parameters, int ageDays, boolean provided) {
            return 0;
        }

        @Override
        double factor(TrustParameters parameters, int ageDays) {
            // A sale is at any time of its day, so that half a day less has passed on average where whole days count.
            return Math.min(1, Math.max(0, ageDays - 0.5) / parameters.ageMaturity());
        }

        @Override
        int days(TrustRecord record, int identity) {
            return record.daysOfSales(identity);
        }
    };

    private static final double IDLE_FACTOR = 0.5;

    /** Days. Up to here stored runs rest on how 1 - exp(x) is rounded; beyond, the rounding would be all that is left. */
    private static final double TAU_BY_EXP_MAX = 1e7;

    /** The age that counts, days. */
    int days(TrustRecord record, int identity) {
        return record.ageDays(identity);
    }

    /** Trust that age gives by itself. */
    abstract double added(TrustParameters parameters, int ageDays, boolean provided);

    /** What is left at an age of what was earned otherwise, from 0 to 1. */
    abstract double factor(TrustParameters parameters, int ageDays);
}
