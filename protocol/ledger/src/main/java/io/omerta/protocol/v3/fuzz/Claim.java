package io.omerta.protocol.v3.fuzz;

/** What protocol v3 promises, and the fuzzer checks. */
public enum Claim {
    /** After each input, no balance is negative, and balances, open locks and fees add up to what the steward has granted. */
    MONEY_CONSERVED,
    /** Once all are connected, every statement spreads, all ledgers are equal, and the nodes come to rest. */
    EQUAL_LEDGERS,
    /** Among honest members, each balance ends as the plain sum of what was signed, is firm, and can be spent. */
    PLAIN_SUMS,
    /** What was ever firm at an honest node is paid in the end, unless the statements prove a cause. Within the assumptions there is none. */
    FIRM_PAYMENTS_STAY,
    /** Once everything has spread, no honest witness owes a testimony or sign-off, and one forced term ends every wait. */
    WAITS_END,
    /** Late sign-offs undo no forced term, and a forgotten admission undoes no removal. */
    ORDERS_HOLD,
    /** A firm lock pays a closing that has reached all honest witnesses before the lock was due. */
    TIMELY_CLOSINGS_PAY,
    /** A sealed payment survives an attacker that becomes the steward and the only witness. */
    SEALED_PAYMENTS_STAY,
    /** No provider risks or loses more than its trust limits and allowance. */
    BOUNDED_LOSSES,
    /** No node throws an exception. */
    NO_CRASH;

    void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(this, otherwise);
        }
    }
}
