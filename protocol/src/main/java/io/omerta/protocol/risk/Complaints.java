package io.omerta.protocol.risk;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.risk.ComplaintList.Complaint;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The complaints that one node has made and heard, and what they weigh. Without them, each provider that fails on purpose wins a job
 * from every consumer. Praise is not published, since accomplices could give it freely.
 *
 * <p>The newest list of each listed member is kept, also once its complaints have expired: a wrong clock then destroys nothing, and an
 * older list cannot be replayed. Not thread-safe.
 */
public final class Complaints {

    /** A complaint that is dated further ahead does not count yet. Otherwise it would outlast the member's need to renew it. */
    static final long CLOCK_TOLERANCE_SECONDS = MoneyTerms.DAY;

    /** Is told of each complaint of another member that has not expired. */
    @FunctionalInterface
    public interface Reader {
        /** @param weightPermille 0 if this node does not believe the accuser */
        void read(PeerId accuser, Complaint complaint, int weightPermille);
    }

    private final long lifeSeconds;
    private final int complaintPermille;
    private final int accuserPermille;
    private final PeerId self;
    private final ComplaintList.Keys keys;
    private final Predicate<PeerId> isListed;
    private final Map<PeerId, ComplaintList> lists = new LinkedHashMap<>();
    private long version;

    /** @param isListed whether an identity is on the member list at the time of the call */
    public Complaints(RuleSet rules, PeerId self, ComplaintList.Keys keys, Predicate<PeerId> isListed) {
        this.lifeSeconds = rules.seconds(ProtocolRule.COMPLAINT_LIFE);
        this.complaintPermille = (int) rules.get(ProtocolRule.COMPLAINT_WEIGHT);
        this.accuserPermille = (int) rules.get(ProtocolRule.ACCUSER_WEIGHT);
        this.self = self;
        this.keys = keys;
        this.isListed = isListed;
    }

    /** Publishes or renews a complaint, if need be in place of the oldest. False if this node is unlisted or is the provider. */
    public boolean complain(PeerId provider, long nowSeconds) {
        if (provider.equals(self) || !isListed(self)) {
            return false;
        }
        List<Complaint> next = ownExcept(provider, nowSeconds);
        next.add(new Complaint(provider, nowSeconds));
        publish(next.subList(Math.max(0, next.size() - ComplaintList.COMPLAINTS_MAX), next.size()), nowSeconds);
        return true;
    }

    /** False if there is no such complaint. */
    public boolean withdraw(PeerId provider, long nowSeconds) {
        ComplaintList own = lists.get(self);
        if (own == null || !ComplaintList.accuses(own.complaints(), provider)) {
            return false;
        }
        publish(ownExcept(provider, nowSeconds), nowSeconds);
        return true;
    }

    /** Dates that a clock has set too late are corrected. */
    private List<Complaint> ownExcept(PeerId provider, long nowSeconds) {
        List<Complaint> kept = new ArrayList<>();
        for (Complaint complaint : own(nowSeconds)) {
            if (!complaint.provider().equals(provider)) {
                kept.add(new Complaint(complaint.provider(), Math.min(complaint.atSeconds(), nowSeconds)));
            }
        }
        return kept;
    }

    /** The number follows the clock where it can, so that a node restored from a backup outbids the lists that it has forgotten. */
    private void publish(List<Complaint> complaints, long nowSeconds) {
        ComplaintList last = lists.get(self);
        long number = Math.max(nowSeconds, last == null ? 0 : last.number() + 1);
        lists.put(self, keys.sign(Math.min(number, ComplaintList.NUMBER_MAX), complaints));
        version++;
    }

    /** This node's complaints that have not expired, the oldest first. */
    public List<Complaint> own(long nowSeconds) {
        ComplaintList own = lists.get(self);
        return own == null
                ? List.of()
                : own.complaints().stream()
                        .filter(complaint -> nowSeconds - complaint.atSeconds() < lifeSeconds)
                        .sorted(Comparator.comparingLong(Complaint::atSeconds))
                        .toList();
    }

    /** Keeps a list if it is newer than the one held, and a listed member has signed it for this network. Says whether it did. */
    public boolean take(ComplaintList list) {
        return isListed(list.accuser()) && restore(list);
    }

    /** Like {@link #take}, for a list that this node has stored and reads before it knows the member list. */
    public boolean restore(ComplaintList list) {
        if (holds(list.accuser(), list.number()) || !keys.verify(list)) {
            return false;
        }
        lists.put(list.accuser(), list);
        version++;
        return true;
    }

    /** Frees the space of former members. Their complaints have stopped counting already. */
    public void forgetUnlisted() {
        if (lists.keySet().removeIf(isListed.negate())) {
            version++;
        }
    }

    /**
     * Weighs the complaints of the other listed members. One that has failed this node or accuses it is not believed.
     *
     * @param hasFailed whether a member's failures as a provider still count for this node
     */
    public void read(long nowSeconds, Predicate<PeerId> hasFailed, Reader reader) {
        lists.values().forEach(list -> read(list, nowSeconds, hasFailed, reader));
    }

    /** Weighs one list that this node holds. A simulation keeps the lists of all its nodes in one place. */
    public void read(ComplaintList list, long nowSeconds, Predicate<PeerId> hasFailed, Reader reader) {
        List<Complaint> complaints = list.complaints();
        int counting = 0;
        boolean accusesSelf = false;
        for (int i = 0; i < complaints.size(); i++) {
            if (counts(complaints.get(i), nowSeconds)) {
                counting++;
                accusesSelf |= complaints.get(i).provider().equals(self);
            }
        }
        PeerId accuser = list.accuser();
        if (counting == 0 || accuser.equals(self) || !isListed(accuser)) {
            return;
        }
        int weight =
                accusesSelf || hasFailed.test(accuser) ? 0 : Math.min(complaintPermille, accuserPermille / counting);
        for (int i = 0; i < complaints.size(); i++) {
            if (counts(complaints.get(i), nowSeconds)) {
                reader.read(accuser, complaints.get(i), weight);
            }
        }
    }

    /** The sum of the weights that {@link #read} gives, for each accused provider. */
    public Map<PeerId, Integer> weightsPermille(long nowSeconds, Predicate<PeerId> hasFailed) {
        Map<PeerId, Integer> sums = new LinkedHashMap<>();
        read(
                nowSeconds,
                hasFailed,
                (accuser, complaint, weight) -> sums.merge(complaint.provider(), weight, Integer::sum));
        return sums;
    }

    private boolean counts(Complaint complaint, long nowSeconds) {
        long ageSeconds = nowSeconds - complaint.atSeconds();
        return ageSeconds >= -CLOCK_TOLERANCE_SECONDS && ageSeconds < lifeSeconds;
    }

    /** All lists, with this node's. A view. */
    public Collection<ComplaintList> lists() {
        return Collections.unmodifiableCollection(lists.values());
    }

    public @Nullable ComplaintList listOf(PeerId accuser) {
        return lists.get(accuser);
    }

    /** Changes whenever {@link #lists} does. */
    public long version() {
        return version;
    }

    /** Whether this node has that list of a member, or a newer one. */
    boolean holds(PeerId accuser, long number) {
        ComplaintList held = lists.get(accuser);
        return held != null && held.number() >= number;
    }

    boolean isListed(PeerId identity) {
        return isListed.test(identity);
    }
}
