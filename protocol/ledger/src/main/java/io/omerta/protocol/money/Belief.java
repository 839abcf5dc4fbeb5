package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Whom one peer believes, and for how much: what it has itself dealt with another, less what it has at risk with it. Used for
 * what a peer risks itself, never for a price. Names are free, so nobody is believed for what others say of him. Mutable; owned
 * by one peer.
 */
public final class Belief {

    /**
     * What is at risk because of one lock.
     *
     * @param names the consumer, or the provider that is paid ahead
     * @param knownMicros with that peer
     * @param strangersMicros of the allowance for those whom this peer serves, or whom it pays ahead
     * @param isPaid whether this peer pays ahead; else it serves
     * @param isOwed whether the last name is the consumer, and the lock has added no trust yet
     */
    public record Risk(
            long untilSeconds,
            List<PeerId> names,
            long knownMicros,
            long strangersMicros,
            boolean isPaid,
            boolean isOwed) {
        public Risk {
            names = List.copyOf(names);
        }

        private Risk with(long known, long strangers, boolean owed) {
            return new Risk(untilSeconds, names, known, strangers, isPaid, owed);
        }
    }

    private final MoneyTerms terms;
    private final HalvingAmounts dealt;
    private final HalvingAmounts lost;
    private final Set<PeerId> nothing = new LinkedHashSet<>();
    private final LinkedHashMap<Hash, Risk> risks = new LinkedHashMap<>();
    private final Map<PeerId, Long> atRisk = new LinkedHashMap<>();
    private long servedAtRisk;
    private long paidAtRisk;
    private long allowanceMicros;

    /** No risk ends before this. */
    private long firstEndSeconds = Long.MAX_VALUE;

    /** @param allowanceMicros what strangers may be served for nothing within {@link #riskSeconds}, all together */
    public Belief(MoneyTerms terms, long allowanceMicros) {
        this.terms = terms;
        this.dealt = new HalvingAmounts(terms.rules().seconds(ProtocolRule.TRUST_HALF_LIFE));
        this.lost = new HalvingAmounts(terms.rules().seconds(ProtocolRule.TRUST_HALF_LIFE));
        this.allowanceMicros = allowanceMicros;
    }

    public MoneyTerms terms() {
        return terms;
    }

    /** How long something stays at risk that nobody gives back. */
    public long riskSeconds() {
        return terms.rules().seconds(ProtocolRule.RISK_PERIOD);
    }

    /** Sets {@link Allowance#ofServingMicros}. */
    public void allow(long micros) {
        allowanceMicros = micros;
    }

    /** A payment between this peer and another that counts, either way; or what stands for one at the beginning. */
    public void deal(PeerId name, long micros, long nowSeconds) {
        if (micros > 0) {

            dealt.add(name, micros, nowSeconds);
        }
    }

    /** Forgets what was dealt with a peer. */
    public void forget(PeerId name) {
        dealt.remove(name);
        lost.remove(name);
    }

    /** Sets what was dealt with a peer so far, and clears what was lost to it. */
    public void believe(PeerId name, long micros, long atSeconds) {
        expire(atSeconds);
        forget(name);
        deal(name, micros, atSeconds);
    }

    /** Everybody with whom anything was dealt. */
    public List<PeerId> known() {
        return dealt.peers().stream().sorted().toList();
    }

    /** Everybody who is excluded. */
    public List<PeerId> excluded() {
        return nothing.stream().sorted().toList();
    }

    /** What was dealt with a peer, halved since. */
    public long dealtMicros(PeerId name, long nowSeconds) {
        return dealt.micros(name, nowSeconds);
    }

    /**
     * What stays at risk with a consumer for service that it has not paid within {@link #riskSeconds}. Its trust limit is not lowered
     * instead, because that also decides who is an anchor.
     */
    public long lostMicros(PeerId consumer, long nowSeconds) {
        expire(nowSeconds);
        return lost.micros(consumer, nowSeconds);
    }

    /** Adds to {@link #lostMicros}. */
    public void lose(PeerId consumer, long micros, long atSeconds) {
        if (micros > 0 && terms.has(MoneyRule.LASTING_LOSS) && dealt.peers().contains(consumer)) {
            lost.add(consumer, micros, atSeconds);
        }
    }

    /** A lock has added trust, so its risk ends without a loss. */
    public void earned(Hash lock, long nowSeconds) {
        expire(nowSeconds);
        risks.computeIfPresent(lock, (id, risk) -> risk.with(risk.knownMicros(), risk.strangersMicros(), false));
    }

    /** Believes nothing of a peer any more: it is a proven liar, or its user is not wanted. */
    public void exclude(PeerId name) {
        nothing.add(name);
    }

    public boolean isExcluded(PeerId name) {
        return nothing.contains(name);
    }

    /** What a peer is believed for. */
    public long believedMicros(PeerId name, long nowSeconds) {
        return isExcluded(name) ? 0 : dealtMicros(name, nowSeconds);
    }

    /** What a peer is believed for, less what is at risk with it. */
    public long spareMicros(PeerId name, long nowSeconds) {
        expire(nowSeconds);
        return Math.max(
                0, believedMicros(name, nowSeconds) - atRisk.getOrDefault(name, 0L) - lost.micros(name, nowSeconds));
    }

    /** What is left of the allowance for strangers whom this peer serves. */
    public long leftMicros(long nowSeconds) {
        expire(nowSeconds);
        return terms.has(MoneyRule.ALLOWANCE) ? Math.max(0, allowanceMicros - servedAtRisk) : Long.MAX_VALUE;
    }

    /** What is left of an allowance for strangers whom this peer pays ahead. */
    public long leftToPayMicros(long allowedMicros, long nowSeconds) {
        expire(nowSeconds);
        return terms.has(MoneyRule.ALLOWANCE) ? Math.max(0, allowedMicros - paidAtRisk) : Long.MAX_VALUE;
    }

    /** What of a risk the consumer is not believed for. */
    public long needMicros(long riskMicros, PeerId consumer, long nowSeconds) {
        return Math.max(0, riskMicros - spareMicros(consumer, nowSeconds));
    }

    /**
     * Puts something at risk because of a lock, for {@link #riskSeconds} unless it is given back before; what was at risk for
     * the lock before is replaced.
     */
    public void risk(Hash lock, long riskMicros, PeerId consumer, long nowSeconds) {
        settle(lock, 0);
        long need = needMicros(riskMicros, consumer, nowSeconds);
        if (riskMicros > 0 && terms.has(MoneyRule.BOOK)) {
            put(lock, new Risk(nowSeconds + riskSeconds(), List.of(consumer), riskMicros - need, need, false, true));
        }
    }

    /** Puts at risk what is paid a provider ahead, as {@link #risk} does what a consumer is served. */
    public void pay(Hash lock, long aheadMicros, PeerId provider, long nowSeconds) {
        settle(lock, 0);
        long known = Math.min(aheadMicros, spareMicros(provider, nowSeconds));
        if (aheadMicros > 0 && terms.has(MoneyRule.BOOK)) {
            put(lock, new Risk(nowSeconds + riskSeconds(), List.of(provider), known, aheadMicros - known, true, false));
        }
    }

    /** A lock can be relied on, or is over: gives back all but what was served and not paid. */
    public void settle(Hash lock, long lostMicros) {
        Risk risk = risks.remove(lock);
        if (risk != null) {
            add(risk, -1);
            long known = Math.min(risk.knownMicros(), lostMicros);
            long strangers = Math.min(risk.strangersMicros(), lostMicros);
            if (known > 0 || strangers > 0) {
                put(lock, risk.with(known, strangers, risk.isOwed()));
            }
        }
    }

    /** Like {@link #settle}, for a consumer whose session is over. It leaves a risk alone that this node has as a provider. */
    public void settleAdvance(Hash lock, long lostMicros) {
        Risk risk = risks.get(lock);
        if (risk != null && risk.isPaid()) {
            settle(lock, lostMicros);
        }
    }

    /** Locks because of which something is at risk. */
    public List<Hash> risked() {
        return List.copyOf(risks.keySet());
    }

    /**
     * Those who are believed for anything, for most first. What is at risk with them does not matter.
     */
    public List<PeerId> mostBelieved(long nowSeconds) {
        record Believed(PeerId name, long micros) implements Comparable<Believed> {
            @Override
            public int compareTo(Believed other) {
                return micros == other.micros ? name.compareTo(other.name) : Long.compare(other.micros, micros);
            }
        }
        List<Believed> all = new ArrayList<>(dealt.peers().size());
        for (PeerId name : dealt.peers()) {
            long micros = believedMicros(name, nowSeconds);
            if (micros > 0) {
                all.add(new Believed(name, micros));
            }
        }
        Collections.sort(all);
        return all.stream().map(Believed::name).toList();
    }

    /** What is at risk because of a lock; empty if nothing is. */
    public Optional<Risk> riskOf(Hash lock) {
        return Optional.ofNullable(risks.get(lock));
    }

    /** Puts something at risk because of a lock for which nothing is. */
    public void put(Hash lock, Risk risk) {
        risks.put(lock, risk);
        firstEndSeconds = Math.min(firstEndSeconds, risk.untilSeconds());
        add(risk, 1);
    }

    private void add(Risk risk, int sign) {
        if (risk.isPaid()) {
            paidAtRisk += sign * risk.strangersMicros();
        } else {
            servedAtRisk += sign * risk.strangersMicros();
        }
        risk.names().forEach(name -> reserve(name, sign * risk.knownMicros()));
    }

    /** Adds to what is at risk with a peer, until the caller takes it back with a negative amount. */
    public void reserve(PeerId name, long micros) {
        long sum = atRisk.getOrDefault(name, 0L) + micros;
        atRisk.compute(name, (unused, old) -> sum == 0 ? null : sum);
    }

    private void expire(long nowSeconds) {
        if (nowSeconds < firstEndSeconds) {
            return;
        }
        firstEndSeconds = Long.MAX_VALUE;
        for (Iterator<Risk> all = risks.values().iterator(); all.hasNext(); ) {
            Risk risk = all.next();
            if (risk.untilSeconds() <= nowSeconds) {
                add(risk, -1);
                all.remove();
                if (risk.isOwed()) {
                    lose(risk.names().get(risk.names().size() - 1), risk.knownMicros(), risk.untilSeconds());
                }
            } else {
                firstEndSeconds = Math.min(firstEndSeconds, risk.untilSeconds());
            }
        }
    }
}
