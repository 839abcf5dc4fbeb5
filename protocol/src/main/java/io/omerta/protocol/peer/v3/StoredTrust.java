package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.Amounts;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.RiskAccount;
import io.omerta.protocol.money.Spending;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** A node's trust limits and allowances, kept in its store. */
final class StoredTrust implements RiskAccount.Changes {
    /** An allowance follows a hundredth of the time online, so it need not be exact to the minute. */
    private static final long ONLINE_STEP_SECONDS = 600;

    private record Amount(long micros, long atSeconds) {}

    private final Belief belief;
    private final RiskAccount account;
    private final Spending spending;

    private final Map<PeerId, Amount> dealt;
    private final Map<Hash, Belief.Risk> risks;

    /** As of the last {@link #save}. Later losses follow from {@link #risks} that have expired. */
    private final Map<PeerId, Amount> lost;

    private final Map<PeerId, Boolean> convicted;
    private final Map<PeerId, Boolean> anchors;
    private final Map<PeerId, Boolean> setByOwner;

    /** The last second of each time online, by its first. What a crash loses of it only lowers the allowance. */
    private final Map<Long, Long> online;

    /** What this node has paid for rentals, by the number of the day. */
    private final Map<Long, Long> spent;

    private long rateMicros;
    private long onlineSinceSeconds;
    private long notedSeconds;

    StoredTrust(LedgerSetup setup) {
        Store store = setup.store();
        this.belief = new Belief(setup.terms(), 0);
        this.spending = new Spending(setup.rules());
        this.account = new RiskAccount(belief, this);
        this.rateMicros = setup.rateMicros();
        this.dealt = store.summary("trust.dealt", Codec.PEER, Codec.of(Amount.class));
        this.risks = store.summary("trust.risks", Codec.HASH, Codec.of(Belief.Risk.class));
        this.lost = store.summary("trust.lost", Codec.PEER, Codec.of(Amount.class));
        this.convicted = store.summary("trust.convicted", Codec.PEER, Codec.FLAG);
        this.anchors = store.summary("trust.anchors", Codec.PEER, Codec.FLAG);
        this.setByOwner = store.summary("trust.set_by_owner", Codec.PEER, Codec.FLAG);
        this.online = store.lazySummary("trust.online", Codec.LONG, Codec.LONG);
        this.spent = store.summary("trust.spent", Codec.LONG, Codec.LONG);
        dealt.forEach((peer, amount) -> belief.deal(peer, amount.micros(), amount.atSeconds()));
        lost.forEach((peer, amount) -> account.restoreLoss(peer, amount.micros(), amount.atSeconds()));
        convicted.keySet().forEach(account::restoreConviction);
        risks.forEach(account::restoreWhole);
        spent.forEach((day, micros) -> spending.add(micros, day * MoneyTerms.DAY));
    }

    /**
     * Leaves in a store only the limits that the history does not give: those of the owner and the introducers.
     *
     * @return puts them back as they are now
     */
    static Runnable keepOnlyGivenLimits(Store store) {
        Map<PeerId, Amount> dealt = store.summary("trust.dealt", Codec.PEER, Codec.of(Amount.class));
        Map<PeerId, Boolean> anchors = store.summary("trust.anchors", Codec.PEER, Codec.FLAG);
        Map<PeerId, Boolean> setByOwner = store.summary("trust.set_by_owner", Codec.PEER, Codec.FLAG);
        dealt.keySet().removeIf(peer -> !anchors.containsKey(peer) && !setByOwner.containsKey(peer));
        Map<PeerId, Amount> given = new LinkedHashMap<>(dealt);
        return () -> {
            setByOwner.keySet().forEach(dealt::remove);
            dealt.putAll(given);
        };
    }

    Belief belief() {
        return belief;
    }

    RiskAccount account() {
        return account;
    }

    /** A node that has never run trusts its introducers. */
    void start(SortedMap<PeerId, Long> introducedMicros, long nowSeconds) {
        if (online.isEmpty()) {
            introducedMicros.forEach((peer, micros) -> set(peer, micros, nowSeconds));
        }
        onlineSinceSeconds = nowSeconds;
        noteOnline(nowSeconds);
    }

    void advance(long nowSeconds) {
        if (Math.abs(nowSeconds - notedSeconds) >= ONLINE_STEP_SECONDS) {
            noteOnline(nowSeconds);
        }
    }

    /** The allowance becomes what a start at this price would make it. */
    void reprice(long newRateMicros, long nowSeconds) {
        rateMicros = newRateMicros;
        noteOnline(nowSeconds);
    }

    private void noteOnline(long nowSeconds) {
        notedSeconds = nowSeconds;
        onlineSinceSeconds = Math.min(onlineSinceSeconds, nowSeconds);
        // After the clock was set back, no second may count twice.
        online.keySet().removeIf(first -> first > onlineSinceSeconds);
        online.replaceAll((first, last) -> Math.min(last, onlineSinceSeconds));
        online.put(onlineSinceSeconds, nowSeconds);
        online.values().removeIf(last -> last < nowSeconds - belief.riskSeconds());
        account.updateAllowance(
                online.entrySet().stream()
                        .map(span -> new long[] {span.getKey(), span.getValue()})
                        .toList(),
                rateMicros,
                nowSeconds);
    }

    /** The owner's limit replaces the trust that was earned, and that which admission grants. */
    void setByOwner(PeerId peer, long micros, long nowSeconds) {
        setByOwner.put(peer, true);
        set(peer, micros, nowSeconds);
    }

    boolean isSetByOwner(PeerId peer) {
        return setByOwner.containsKey(peer);
    }

    void set(PeerId peer, long micros, long nowSeconds) {
        belief.believe(peer, micros, nowSeconds);
        anchors.compute(peer, (unused, old) -> micros > 0 ? true : null);
        save(nowSeconds);
    }

    /** The introduced or named peers that are still trusted. */
    List<PeerId> anchors(long nowSeconds) {
        return anchors.keySet().stream()
                .filter(peer -> belief.believedMicros(peer, nowSeconds) > 0)
                .toList();
    }

    /** Writes all rows anew, which drops those of expired risks. */
    void save(long nowSeconds) {
        belief.leftMicros(nowSeconds); // lets risks expire
        dealt.clear();
        lost.clear();
        for (PeerId peer : belief.known()) {
            saveDealt(peer, nowSeconds);
            long lostMicros = belief.lostMicros(peer, nowSeconds);
            if (lostMicros > 0) {
                lost.put(peer, new Amount(lostMicros, nowSeconds));
            }
        }
        risks.clear();
        belief.risked().forEach(this::saveRisk);
        spent.keySet().removeIf(day -> day * MoneyTerms.DAY < nowSeconds - belief.riskSeconds());
    }

    // ---- What a consumer risks

    void spend(long micros, long nowSeconds) {
        spending.add(micros, nowSeconds);
        spent.merge(Math.floorDiv(nowSeconds, MoneyTerms.DAY), micros, Amounts::plus);
    }

    boolean mayPayAhead(PeerId provider, long priceMicros, long aheadSeconds, long nowSeconds) {
        return Allowance.paysAhead(
                belief, spending.micros(nowSeconds), provider, priceMicros, aheadSeconds, nowSeconds);
    }

    /** The most that the advance for a lock may be, with what is booked for it already. */
    long advanceLimitMicros(MoneyLock lock, long nowSeconds) {
        long spare = Allowance.spareToPayMicros(
                belief, spending.micros(nowSeconds), lock.provider(), lock.rateMicros(), nowSeconds);
        return Math.min(lock.amountMicros(), Amounts.plus(spare, atRiskMicros(lock.id())));
    }

    /** Puts an advance at risk, in place of a lower one for the same lock. */
    void payAhead(MoneyLock lock, long micros, long nowSeconds) {
        if (micros > atRiskMicros(lock.id())) {
            belief.pay(lock.id(), micros, lock.provider(), nowSeconds);
            saveRisk(lock.id());
        }
    }

    /** Releases an advance except for the part that was not served, and returns what stays at risk. */
    long settleAhead(Hash lock, long lostMicros) {
        belief.settleAdvance(lock, lostMicros);
        saveRisk(lock);
        return atRiskMicros(lock);
    }

    long atRiskMicros(Hash lock) {
        return belief.riskOf(lock)
                .map(risk -> risk.knownMicros() + risk.strangersMicros())
                .orElse(0L);
    }

    // ---- What a provider's account reports

    @Override
    public void risked(Hash lock) {
        saveRisk(lock);
    }

    @Override
    public void traded(PeerId peer, long nowSeconds) {
        saveDealt(peer, nowSeconds);
    }

    @Override
    public void excluded(PeerId peer) {
        convicted.put(peer, true);
    }

    private void saveRisk(Hash lock) {
        risks.compute(lock, (unused, old) -> belief.riskOf(lock).orElse(null));
    }

    private void saveDealt(PeerId peer, long nowSeconds) {
        dealt.put(peer, new Amount(belief.dealtMicros(peer, nowSeconds), nowSeconds));
    }
}
