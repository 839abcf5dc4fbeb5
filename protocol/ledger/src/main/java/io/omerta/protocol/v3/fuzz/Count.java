package io.omerta.protocol.v3.fuzz;

/** What occurs in histories. A claim that held means little unless its hard cases have occurred. */
public enum Count {
    HONEST_HISTORIES,
    CHEATING_HISTORIES,
    /** Those in which at most a third of any term's witnesses lie or are restored, and nobody forces a term. */
    HISTORIES_WITHIN_THE_ASSUMPTIONS,
    /** Inputs after which a ledger had changed, and was added up. */
    AUDITED_STEPS,
    TRADES,
    FIRM_PAYMENTS,
    CONTESTED_SLOTS,
    DOUBLE_SPENDS,
    WITNESSES_CAUGHT,
    RESTORES,
    RESTORED_STEWARDS,
    REPEATED_PAYMENT_IDS,
    ADMISSIONS_AND_REMOVALS,
    /** On the path at the end, after the first. */
    TERMS,
    CHANGES_OF_STEWARD,
    /** Those that owners have forced on a whim. */
    FORCED_TERMS,
    /** Histories that end with members that follow different stewards, until their owners choose one. */
    OWNERS_HAD_TO_AGREE,
    /** The next five count histories in which something still waits at the end, by the worst obstacle. A forced term then ends it. */
    WAITS_FOR_ABSENT_WITNESSES,
    WAITS_FOR_SIGN_OFFS,
    WAITS_IN_A_SPLIT,
    WAITS_WITH_DIVIDED_SIGN_OFFS,
    WAITS_AFTER_A_RESTORE,
    TIMELY_CLOSINGS,
    RENTALS_ON_TRUST,
    LIMITS_REACHED,
    RENTALS_LOST,
    RISKS_OPEN_AT_A_RESTORE,
    /** A condition of plain sums: payments and closings of which no copy has survived a restore. They are left out of the sums. */
    STATEMENTS_WITHOUT_A_COPY(true),

    /** A condition of plain sums: histories in which an honest member has overspent. */
    NEGATIVE_PLAIN_SUMS(true),
    /** A cause: decisions that were overturned because over a third of a term's witnesses have contradicted themselves. */
    OVERTURNED_BY_WITNESSES(true),
    /** A cause: those that a forced term has overturned. */
    OVERTURNED_BY_FORCE(true),
    /** The payments that were lost with such decisions. */
    FIRM_PAYMENTS_LOST_WITH_THEM(true),
    /** A condition of bounded losses: open risks of which a restored provider lacked the record when it took a new one. */
    RISKS_WITHOUT_A_RECORD(true);

    private final boolean isOutsideConditions;

    Count() {
        this(false);
    }

    Count(boolean isOutsideConditions) {
        this.isOutsideConditions = isOutsideConditions;
    }

    /** Whether it counts cases to which a claim does not apply. */
    public boolean isOutsideConditions() {
        return isOutsideConditions;
    }
}
