package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyLock;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Optional;
import java.util.stream.IntStream;

/** A case that the guarantees exclude. What it costs is reported with its amount, and does not make a club bad. */
enum V2Exemption {
    /** The restored node then signed a conflicting lock. */
    RISKY_RESTORE("risky restores that the owner confirmed"),
    /** The provider left for good, or lost its disk, before another member had the closing. */
    MID_SESSION("departures and lost disks in mid-session"),
    /** Until the lock's deadline, a party had no hour with another member, or holidays split the club. */
    BEYOND_GRACE("absences beyond a lock's grace period");

    /** An hour to confirm a claim, and time to connect and receive it. */
    private static final int CONFIRMING_MINUTES = 70;

    private static final int CLOSING_MINUTES = 30;

    final String label;

    V2Exemption(String label) {
        this.label = label;
    }

    /** The exemption that covers a rental, going by what the members did. */
    static Optional<V2Exemption> of(Deal deal, MoneyLock lock, Club club) {
        ClubPlan plan = club.plan;
        if (club.member(deal.consumer).hasConfirmedRisk && club.member(deal.consumer).isConvicted) {
            return Optional.of(RISKY_RESTORE);
        }
        int end = club.minuteAt(lock.endSeconds());
        int deadline = club.minuteAt(lock.deadlineSeconds());
        if (plan.events().stream().anyMatch(event -> interrupts(event, deal, end, plan))) {
            return Optional.of(MID_SESSION);
        }
        return deadline < plan.auditMinute()
                        && lock.graceSeconds() > 0
                        && !reachesAll(deal, Math.min(deal.closedMinute, end), deadline, plan)
                ? Optional.of(BEYOND_GRACE)
                : Optional.empty();
    }

    /** A provider that had company after the end of the lock should have closed it, and has no excuse. */
    private static boolean interrupts(ClubPlan.Event event, Deal deal, int end, ClubPlan plan) {
        return EnumSet.of(ClubPlan.Kind.LEAVES, ClubPlan.Kind.RESTORES_BACKUP, ClubPlan.Kind.RESTORES_KEYS)
                        .contains(event.kind())
                && event.member() == deal.provider
                && event.minute() >= deal.minute
                && plan.members()
                        .noneMatch(other -> other != deal.provider
                                && (meet(plan, deal.provider, other, deal.closedMinute, event.minute(), 2)
                                        || meet(plan, deal.provider, other, end, event.minute(), CLOSING_MINUTES)));
    }

    /** Whether the closing can be confirmed in time by the provider, and by all members that are online in the two days before the deadline. */
    private static boolean reachesAll(Deal deal, int closed, int deadline, ClubPlan plan) {
        BitSet reached = new BitSet();
        reached.set(deal.provider);
        for (int minute = closed; minute < deadline - CONFIRMING_MINUTES; minute += 10) {
            int from = minute;
            plan.members()
                    .filter(member -> reached.stream()
                            .anyMatch(other -> plan.areOnline(member, other, from, from + CONFIRMING_MINUTES)))
                    .forEach(reached::set);
        }
        return reached.cardinality() > 1
                && plan.members()
                        .allMatch(member -> reached.get(member)
                                || !meet(plan, member, member, deadline - 2 * Habit.DAY, deadline - Habit.DAY, 1));
    }

    private static boolean meet(ClubPlan plan, int one, int other, int from, int until, int length) {
        return IntStream.rangeClosed(from, until - length)
                .anyMatch(minute -> plan.areOnline(one, other, minute, minute + length));
    }
}
