package io.omerta.sim.economics.nodes.api;

import java.util.List;
import org.apiguardian.api.API;

/** A group as its {@link Team} sees it: only what its members know between them. */
@API(status = API.Status.STABLE)
public interface Roster {
    /** The day of the run, from 0. */
    int day();

    /** Its present members, in the order in which they joined. */
    List<Member> members();

    Totals totals();

    /**
     * What the group has done since the first day. A job is one VM that a member wanted, counted when it ends.
     *
     * @param failed jobs that a provider broke off
     * @param unaffordable jobs for which the member had no money
     * @param savedDollars as {@link Member#savedDollars}
     */
    record Totals(
            long jobs,
            long served,
            long failed,
            long unaffordable,
            double rentedHours,
            double soldHours,
            double paidCredits,
            double earnedCredits,
            double savedDollars) {
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0);

        public Totals since(Totals earlier) {
            return new Totals(
                    jobs - earlier.jobs,
                    served - earlier.served,
                    failed - earlier.failed,
                    unaffordable - earlier.unaffordable,
                    rentedHours - earlier.rentedHours,
                    soldHours - earlier.soldHours,
                    paidCredits - earlier.paidCredits,
                    earnedCredits - earlier.earnedCredits,
                    savedDollars - earlier.savedDollars);
        }
    }
}
