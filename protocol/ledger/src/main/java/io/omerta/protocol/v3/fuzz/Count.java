package io.omerta.protocol.v3.fuzz;

/** What occurs in histories. A claim that held means little unless its hard cases have occurred. */
public enum Count {
    HONEST_HISTORIES,
    CHEATING_HISTORIES,
    /** Inputs after which a ledger had changed, and was added up. */
    AUDITED_STEPS,
    TRADES,
    FIRM_PAYMENTS,
    CONTESTED_SLOTS,
    DOUBLE_SPENDS,
    WITNESSES_CAUGHT,
    RESTORES,
    RESTORED_STEWARDS,
    MEMBER_LISTS,
    TIMELY_CLOSINGS,
    RENTALS_ON_TRUST,
    LIMITS_REACHED,
    RENTALS_LOST,
    RISKS_OPEN_AT_A_RESTORE,
    /** A condition of plain sums: payments and closings of which no copy has survived a restore. They are left out of the sums. */
    STATEMENTS_WITHOUT_A_COPY(true),
    /** A condition of equal ledgers: lists that were signed again, because restores had taken every copy of a head. */
    LISTS_WITH_A_LOST_HEAD(true),
    /** A condition of equal ledgers: appointments of a steward, because a backup had brought back a list whose number was used again. */
    CONFLICTING_LISTS(true),
    /** A condition of plain sums: histories in which an honest member has overspent. */
    NEGATIVE_PLAIN_SUMS(true),
    /** A condition of firmness: decided slots that were overturned while over a third of the witnesses lied, or were restored or replaced. */
    OVERTURNED_BY_OVER_A_THIRD(true),
    /** A condition of firmness: those that the steward sealed after three days of a split, in which at least a sixth lied. */
    OVERTURNED_AFTER_A_SPLIT(true),
    /** The payments that were lost with such slots. */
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
