package io.omerta.protocol.money;

/**
 * What the owner of a node decides alone; members of one network may differ in all of it.
 *
 * @param witnesses whether the node's locks appoint witnesses
 * @param forgivenPercent for how much unreachable time a consumer pays before it ends a rental, as a share of the time in which it
 *     reached the VM. A minute and a sixtieth are always forgiven
 */
public record MoneyChoices(Witnesses witnesses, int forgivenPercent) {
    public static final int FORGIVEN_PERCENT_MAX = 50;

    public static final MoneyChoices DEFAULT = new MoneyChoices(Witnesses.AUTO, 10);

    /** Witnesses let a stranger begin at once, but two that are offline block the account for up to a day. */
    public enum Witnesses {
        /** Only while the terms have no grace period: there they stop trade in a partition, which would leave ledgers different. */
        AUTO,
        ON,
        OFF
    }

    /** @throws IllegalArgumentException if the share is out of range */
    public MoneyChoices {
        if (forgivenPercent < 0 || forgivenPercent > FORGIVEN_PERCENT_MAX) {
            throw new IllegalArgumentException(
                    "the forgiven share must be 0 to " + FORGIVEN_PERCENT_MAX + " %, but is " + forgivenPercent + " %");
        }
    }

    /** Whether a lock that starts at this time appoints witnesses, if there are five candidates. */
    public boolean appointsWitnesses(MoneyTerms terms, long startSeconds) {
        return witnesses == Witnesses.AUTO ? terms.graceSecondsAt(startSeconds) == 0 : witnesses == Witnesses.ON;
    }
}
