package io.omerta.protocol.v3.fuzz;

/** What protocol v3 promises, and the fuzzer checks. */
public enum Claim {
    MONEY_CONSERVED(
            "after each input, no balance is negative, and balances, open locks and fees add up to what the steward has granted"),
    EQUAL_LEDGERS("once all are connected, every statement spreads, all ledgers are equal, and the nodes come to rest"),
    PLAIN_SUMS(
            "among honest members, each balance ends as the plain sum of what was signed, is firm, and can be spent"),
    FIRM_PAYMENTS_STAY(
            "what was ever firm at an honest node is paid in the end, unless the statements prove a cause outside the assumptions"),
    WAITS_END(
            "once everything has spread, no honest witness owes a testimony or sign-off, and one forced term ends every wait"),
    ORDERS_HOLD(
            "late sign-offs undo no forced term, repeated ones begin none, and a forgotten admission undoes no removal"),
    TIMELY_CLOSINGS_PAY("a firm lock pays a closing that has reached all honest witnesses before the lock was due"),
    SEALED_PAYMENTS_STAY("a sealed payment survives an attacker that becomes the steward and the only witness"),
    BOUNDED_LOSSES("no provider risks or loses more than its trust limits and allowance"),
    NO_CRASH("no node throws an exception");

    private final String statement;

    Claim(String statement) {
        this.statement = statement;
    }

    public String statement() {
        return statement;
    }

    void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(this, otherwise);
        }
    }
}
