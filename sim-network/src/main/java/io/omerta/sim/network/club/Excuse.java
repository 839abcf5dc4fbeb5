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
    /** An owner confirmed the restore of a steward, which then signed a rival of a list that it had forgotten. */
    CONFLICTING_LISTS("differences between ledgers under conflicting member lists"),
    /** Such witnesses count as lying in unsealed slots. */
    RESTORED_WITNESSES("firm locks that were lost, because over a third of their witnesses were restored or replaced"),
    NO_QUORUM("earnings that are not firm, because a third of the witnesses are gone"),
    /** The steward seals such a slot only when every witness has testified. */
    SPLIT_WITNESSES("earnings that are not firm, because restores have split the remaining witnesses");

    final String label;

    Excuse(String label) {
        this.label = label;
    }

    String metric() {
        return "not_guaranteed." + name().toLowerCase(Locale.ROOT);
    }
}
