package io.omerta.sim.network.club;

import io.omerta.sim.random.RandomStreams;
import java.util.stream.IntStream;

/** When the members of a drawn club are online, for other workloads. Times are minutes from the club's founding. */
public final class ClubHours {
    private final ClubPlan plan;

    /** Draws a club of at most so many members. */
    public ClubHours(ClubSpec spec, int membersMax, RandomStreams streams) {
        this.plan = new ClubPlan(spec, membersMax, streams, 0);
    }

    public int size() {
        return plan.size();
    }

    /** When the last member has joined. */
    public int firstMinute() {
        return plan.joinMinute(size() - 1);
    }

    /** When the club's ordinary days end. Its hours are known for some days more. */
    public int lastMinute() {
        return plan.auditMinute();
    }

    public boolean isOnline(int member, int minute) {
        return plan.isOnline(member, minute);
    }

    /** Whether a member has gone for good by a time. */
    public boolean hasLeft(int member, int minute) {
        return !plan.staying().get(member)
                && IntStream.range(minute, plan.endMinute()).noneMatch(later -> isOnline(member, later));
    }
}
