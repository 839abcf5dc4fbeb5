package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A small network of honest full nodes, drawn anew for each replication from the daily hours and mishaps of its members.
 *
 * @param membersMin the network's node count is the maximum
 * @param days of trade and mishaps; a long holiday extends them
 * @param overlapMinutes on a working day, between two members that count as linked
 * @param rentalsPerDay that a member wants, on average
 * @param hasMemberList whether the first founder admits the others
 * @param ownersIntervene whether the owner of a node that meets only unknown peers trusts one of them; in v3, whether owners replace
 *     witnesses and stewards that are gone
 * @param formerKeys whom a replaced network key lets in
 * @param without ledger rules that are off, for controls
 * @param chainGossipMillis time between two announcements of a node's chain
 * @param ledger null for protocol v2, which has no hardships either
 */
public record ClubSpec(
        int membersMin,
        int days,
        int overlapMinutes,
        double rentalsPerDay,
        Mishaps mishaps,
        boolean hasMemberList,
        boolean ownersIntervene,
        FormerKeys formerKeys,
        int graceDays,
        List<MoneyRule> without,
        long chainGossipMillis,
        SessionProtocol protocol,
        Hardships hardships,
        @Nullable Ledger ledger)
        implements ModelledWorkload {
    /** All running members are neighbours, so the work grows with the square of their number. */
    public static final int MEMBERS_MAX = 50;

    /** Whom a network key lets in once it is replaced. Nodes use {@link #LISTED}; the others are controls. */
    public enum FormerKeys {
        LISTED,
        ANYBODY,
        NOBODY
    }

    /** Probabilities for each member; that of a power cut is for the whole club. */
    public record Mishaps(
            double holiday,
            double longHoliday,
            double departure,
            double lostDisk,
            double powerCut,
            double expulsion,
            double handover) {
        /** Whether the steward does more than admit. */
        public boolean changeMembership() {
            return expulsion > 0 || handover > 0;
        }
    }

    /** Probabilities: the first two for the whole club, the others for each member. */
    public record Hardships(double separation, double stewardDeparture, double rollback, double wrongClock) {
        public static final Hardships NONE = new Hardships(0, 0, 0, 0);
    }

    /**
     * The settings of protocol v3.
     *
     * @param newcomerGrant the probability that a newcomer is admitted with the founders' grant
     * @param memberTrustNanos of VM time for which a provider trusts a listed member
     * @param without defences that are off, for controls
     */
    public record Ledger(double newcomerGrant, long memberTrustNanos, List<Rule> without) {
        public Ledger {
            without = List.copyOf(without);
        }
    }

    public ClubSpec {
        without = List.copyOf(without);
    }

    public boolean isVersion3() {
        return ledger != null;
    }

    /** The same with other transactions. */
    public ClubSpec with(SessionProtocol other) {
        return new ClubSpec(
                membersMin,
                days,
                overlapMinutes,
                rentalsPerDay,
                mishaps,
                hasMemberList,
                ownersIntervene,
                formerKeys,
                graceDays,
                without,
                chainGossipMillis,
                other,
                hardships,
                ledger);
    }

    @Override
    public String type() {
        return "club";
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public boolean hasProperties() {
        return true;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new ClubModel(this, context);
    }
}
