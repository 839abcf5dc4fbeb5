package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.protocol.transaction.TransactionRules;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.sim.network.fault.NodeSelector;
import io.omerta.sim.network.session.behaviour.Behaviour;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A small network of full nodes, drawn anew for each replication from the daily hours and mishaps of its members.
 *
 * @param membersMin the network's node count is the maximum
 * @param days of trade and mishaps; a long holiday extends them
 * @param overlapMinutes on a working day, between two members that count as linked
 * @param rentalsPerDay that a member wants, on average
 * @param ownersIntervene whether owners replace
 *     witnesses and stewards that are gone
 * @param formerKeys whom a replaced network key lets in
 * @param without rules of trust limits that are off, for controls
 */
public record ClubSpec(
        int membersMin,
        int days,
        int overlapMinutes,
        double rentalsPerDay,
        Mishaps mishaps,
        boolean ownersIntervene,
        FormerKeys formerKeys,
        int graceDays,
        List<MoneyRule> without,
        SessionProtocol protocol,
        Hardships hardships,
        Ledger ledger,
        List<Faulty> faulty)
        implements ModelledWorkload, Ruled {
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
     * The settings of the ledger.
     *
     * @param newcomerGrant the probability that a newcomer is admitted with the founders' grant
     * @param rules as far as they do not come from the transactions
     * @param without defences that are off, for controls
     */
    public record Ledger(double newcomerGrant, RuleSet rules, List<Rule> without) {
        public Ledger {
            without = List.copyOf(without);
        }
    }

    /**
     * Members that attack the club.
     *
     * @param afterNanos for how long each follows the protocol after it has joined
     */
    public record Faulty(NodeSelector nodes, Behaviour behaviour, long afterNanos) {
        /** All members run the same protocol files. */
        public static final List<Behaviour> BEHAVIOURS =
                List.copyOf(EnumSet.complementOf(EnumSet.of(Behaviour.AS_WRITTEN)));
    }

    public ClubSpec {
        faulty = List.copyOf(faulty);
        without = List.copyOf(without);
    }

    /** The same with other transactions. */
    public ClubSpec with(SessionProtocol other) {
        return new ClubSpec(
                membersMin,
                days,
                overlapMinutes,
                rentalsPerDay,
                mishaps,
                ownersIntervene,
                formerKeys,
                graceDays,
                without,
                other,
                hardships,
                ledger,
                faulty);
    }

    @Override
    public Scope scope() {
        return Scope.CLUB;
    }

    @Override
    public RuleSet ruleSet() {
        return TransactionRules.of(
                ledger.rules().with(ProtocolRule.GRACE, TimeUnit.DAYS.toMillis(graceDays)), protocol.known());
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
