package io.omerta.sim.network.club;

import java.util.Locale;

/** A condition of the guarantees that a club has not met. What it costs is reported with its amount, and makes no club bad. */
enum Excuse {
    /** All holders left or lost their disks before they could pass it on. */
    LOST_STATEMENT("payments and grants of which no copy survives"),
    /** The provider left or lost its disk before it could close the lock. */
    LOST_RECEIPT("earnings whose receipts went with the provider's disk"),
    /** After a restore at either end, only the payer can repeat an entry or top up a lock. */
    ABSENT_PAYER("contested payments that a departed payer could not repeat or top up"),
    /** A restored member has spent the same money twice, or its income was lost. Its last entries wait. */
    NEGATIVE_SUM("debts of accounts that have signed for more than they have"),

    /** The judge's cause: restored or faulty witnesses have signed for two rivals. */
    RESTORED_WITNESSES("firm locks that were lost, because over a third of their witnesses were restored or faulty"),
    FAULTY_STEWARD("firm locks that were lost, because the steward was faulty"),
    FORCED_TERM("firm locks that were lost, because an owner forced a term"),
    NO_QUORUM("earnings that are not firm, because witnesses that are gone or wait have not signed"),
    /** Only a forced term ends that. */
    SPLIT_WITNESSES("earnings that are not firm, because the remaining witnesses are split");

    final String label;

    Excuse(String label) {
        this.label = label;
    }

    String metric() {
        return "not_guaranteed." + name().toLowerCase(Locale.ROOT);
    }
}
