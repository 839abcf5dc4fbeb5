package io.omerta.sim.network.session.history;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What statements grant, cost and pay if everything that was signed is paid once. It knows neither winners, testimony nor clearing. */
public final class SignedSums {
    /**
     * A payment or lock.
     *
     * @param paysMicros of a lock, the highest total that was signed; 0 while it has no outcome, and then it costs its amount
     */
    public record Transfer(Fact.Entry origin, PeerId payee, long costsMicros, long paysMicros, int outcomes) {
        public PeerId payer() {
            return origin.account();
        }
    }

    private final Map<PeerId, Long> grants = new LinkedHashMap<>();
    private final Map<Hash, Fact.Entry> origins = new LinkedHashMap<>();
    private final Map<Hash, Long> highestMicros = new LinkedHashMap<>();
    private final Map<Slot, Integer> candidates = new LinkedHashMap<>();
    private final Map<PeerId, Long> entries = new LinkedHashMap<>();
    private final Set<PeerId> forked = new LinkedHashSet<>();

    /** Takes each statement once, in any order. */
    public void add(Fact fact) {
        if (fact instanceof Fact.Candidate candidate) {
            candidates.merge(candidate.slot(), 1, Integer::sum);
        }
        if (fact instanceof Fact.Entry entry) {
            entries.merge(entry.account(), 1L, Long::sum);
            if (candidates.getOrDefault(entry.slot(), 0) > 1) {
                forked.add(entry.account());
            }
        }
        if (fact instanceof Fact.Payment || fact instanceof Fact.Lock) {
            origins.put(fact.id(), (Fact.Entry) fact);
        } else if (fact instanceof Fact.Outcome outcome) {
            highestMicros.merge(outcome.lock().id(), outcome.totalMicros(), Math::max);
        } else if (fact instanceof Fact.TopUp topUp) {
            highestMicros.merge(topUp.lock(), topUp.totalMicros(), Math::max);
        } else if (fact instanceof Fact.Admission admission) {
            grants.merge(admission.member(), admission.grantMicros(), Math::max);
        }
    }

    /** Of an account's payments for one request, only the first that was added. */
    public List<Transfer> transfers() {
        record Request(PeerId account, Hash id) {}
        Set<Request> paid = new LinkedHashSet<>();
        List<Transfer> transfers = new ArrayList<>();
        for (Fact.Entry origin : origins.values()) {
            Hash request = origin instanceof Fact.Payment payment ? payment.request() : null;
            if (request == null || paid.add(new Request(origin.account(), request))) {
                transfers.add(transfer(origin));
            }
        }
        return transfers;
    }

    /** What a payment or lock pays; 0 for an unknown one. */
    public long paysMicros(Hash id) {
        Fact.@Nullable Entry origin = origins.get(id);
        return origin == null ? 0 : transfer(origin).paysMicros;
    }

    private Transfer transfer(Fact.Entry origin) {
        if (origin instanceof Fact.Payment payment) {
            return new Transfer(payment, payment.payee(), payment.amountMicros(), payment.amountMicros(), 0);
        }
        Fact.Lock lock = (Fact.Lock) origin;
        int outcomes = candidates.getOrDefault(Slot.outcomeOf(lock), 0);
        long paid = outcomes == 0 ? 0 : Math.min(lock.amountMicros(), highestMicros.getOrDefault(lock.id(), 0L));
        return new Transfer(lock, lock.payee(), outcomes == 0 ? lock.amountMicros() : paid, paid, outcomes);
    }

    /** The highest that was signed for each member. */
    public Map<PeerId, Long> grantsMicros() {
        return Collections.unmodifiableMap(grants);
    }

    /** How many statements compete for each slot. */
    public Map<Slot, Integer> candidates() {
        return Collections.unmodifiableMap(candidates);
    }

    /** The slots with rivals. */
    public long contestedSlots() {
        return candidates.values().stream().filter(count -> count > 1).count();
    }

    /** How many entries each account has signed. */
    public Map<PeerId, Long> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /** Whether an account has signed two entries after the same one, as a restored node may. */
    public boolean hasForked(PeerId account) {
        return forked.contains(account);
    }

    /** An entry that has lost its slot burns no fee, so only a ledger can tell how many of a forked account do. */
    public long entriesWithFee(PeerId account, Ledger ledger) {
        return hasForked(account) ? ledger.account(account).length() : entries.getOrDefault(account, 0L);
    }
}
