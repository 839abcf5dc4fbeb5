package io.omerta.node.swarm;

import io.omerta.protocol.members.Membership;
import io.omerta.protocol.risk.ComplaintExchange;
import io.omerta.protocol.risk.ComplaintList;
import io.omerta.protocol.risk.ComplaintMessage;
import io.omerta.protocol.risk.Complaints;
import io.omerta.protocol.risk.Risk;
import io.omerta.protocol.risk.RiskBudget;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A live node's {@link RiskBudget} and {@link Complaints}, kept on disk. For use by several threads. */
public final class ProviderRisks {
    /** A complaint as it is shown to the owner. */
    public record Shown(PeerId accuser, long atSeconds, int weightPermille, boolean isOwn) {}

    private final PeerId self;
    private final LongSupplier nowMillis;
    private final RiskFiles files;
    private final RiskBudget budget;
    private final Complaints complaints;
    private final ComplaintExchange exchange;
    private final Absences absences;
    private Membership members = Membership.NONE;

    /** Complaints that were refused because {@link #members} lacks this node. That copy may be late, so the next one decides. */
    private final Set<PeerId> postponed = new LinkedHashSet<>();

    /** Guards the files, so that the network's thread never waits for the disk. Taken before this object's lock. */
    private final Object saving = new Object();

    private long savedVersion;
    private boolean isBudgetSaved = true;

    /** @param warn is told if a file cannot be read or written; renting goes on without it */
    public ProviderRisks(
            RuleSet rules,
            Path folder,
            PeerId self,
            ComplaintList.Keys keys,
            LongSupplier nowMillis,
            Consumer<String> warn) {
        this.self = self;
        this.nowMillis = nowMillis;
        this.absences = new Absences(nowMillis.getAsLong());
        this.files = new RiskFiles(folder, warn);
        this.budget = files.readBudget(rules);
        this.complaints = new Complaints(rules, self, keys, peer -> members.isListed(peer));
        files.readComplaints(complaints::restore);
        this.savedVersion = complaints.version();
        this.exchange =
                new ComplaintExchange(complaints, ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));
    }

    private long nowSeconds() {
        return nowMillis.getAsLong() / 1_000;
    }

    /** The member list in force. To be called every few seconds. */
    public synchronized void follow(Membership list) {
        members = list;
        if (list.number() > 0) {
            complaints.forgetUnlisted();
        }
        for (PeerId provider : postponed) {
            complaints.complain(provider, nowSeconds());
        }
        postponed.clear();
    }

    /** The listed member that records and jobs name so. */
    synchronized Optional<PeerId> member(String id) {
        return members.listed().stream()
                .filter(member -> ProviderRecords.id(member).equals(id))
                .findFirst();
    }

    /** See {@link Absences#explains}. */
    synchronized boolean wasAbsent(long sinceMillis) {
        return absences.explains(sinceMillis, nowMillis.getAsLong());
    }

    void completed(PeerId provider) {
        count(provider, now -> {
            if (budget.completed(provider, now)) {
                complaints.withdraw(provider, now);
            }
        });
    }

    void failed(PeerId provider, Blame blame) {
        if (blame != Blame.NONE) {
            count(provider, now -> {
                boolean isDue = budget.failed(provider, now) || !hasComplainedOfOutage(provider, now);
                if (blame == Blame.PUBLIC && isDue && !complaints.complain(provider, now)) {
                    postponed.add(provider);
                }
            });
        }
    }

    /** An outage brings one complaint, but its first failures may not have deserved one. */
    private boolean hasComplainedOfOutage(PeerId provider, long nowSeconds) {
        RiskBudget.Experience outage = budget.providers().get(provider);
        return outage != null
                && complaints.own(nowSeconds).stream()
                        .anyMatch(complaint -> complaint.provider().equals(provider)
                                && complaint.atSeconds() >= outage.failedAtSeconds());
    }

    /** This node's own VMs are no risk. */
    private void count(PeerId provider, LongConsumer atSeconds) {
        if (provider.equals(self)) {
            return;
        }
        synchronized (saving) {
            synchronized (this) {
                atSeconds.accept(nowSeconds());
            }
            isBudgetSaved = false;
            save();
        }
    }

    /** The risks of this moment. This node counts as proven, or it would pay others while its own VM is free. */
    synchronized Function<PeerId, Risk> risks() {
        long now = nowSeconds();
        Map<PeerId, Integer> weights = complaints.weightsPermille(now, accuser -> budget.hasFailed(accuser, now));
        return provider -> {
            synchronized (this) {
                return provider.equals(self)
                        ? new Risk(0, false, 0, budget.isSpent() ? Risk.Caution.PROVEN : Risk.Caution.NONE)
                        : budget.risk(provider, weights.getOrDefault(provider, 0), now);
            }
        };
    }

    /** The complaints about a provider, the newest first. This node's own weighs nothing, since its experience counts already. */
    public synchronized List<Shown> about(PeerId provider) {
        long now = nowSeconds();
        List<Shown> shown = new ArrayList<>();
        complaints.own(now).stream()
                .filter(complaint -> complaint.provider().equals(provider))
                .forEach(complaint -> shown.add(new Shown(self, complaint.atSeconds(), 0, true)));
        complaints.read(now, accuser -> budget.hasFailed(accuser, now), (accuser, complaint, weight) -> {
            if (complaint.provider().equals(provider)) {
                shown.add(new Shown(accuser, complaint.atSeconds(), weight, false));
            }
        });
        shown.sort(Comparator.comparingLong(Shown::atSeconds).reversed());
        return shown;
    }

    /** See {@link ComplaintExchange#round}. */
    public synchronized List<ComplaintExchange.Request> round(Collection<PeerId> neighbours) {
        absences.look(nowMillis.getAsLong(), !neighbours.isEmpty());
        return exchange.round(neighbours);
    }

    /** See {@link ComplaintExchange#answer}. */
    public synchronized @Nullable ComplaintMessage answer(PeerId from, ComplaintMessage request) {
        return exchange.answer(from, request);
    }

    /** See {@link ComplaintExchange#answered}. */
    public synchronized void answered(ComplaintExchange.Request request, @Nullable ComplaintMessage answer) {
        exchange.answered(request, answer);
    }

    /** Writes what has changed, or could not be written before. */
    public void save() {
        synchronized (saving) {
            // The budget changes only under this lock.
            isBudgetSaved = isBudgetSaved || files.write(budget);
            List<ComplaintList> lists;
            long version;
            synchronized (this) {
                version = complaints.version();
                if (version == savedVersion) {
                    return;
                }
                lists = List.copyOf(complaints.lists());
            }
            if (files.write(lists)) {
                savedVersion = version;
            }
        }
    }
}
