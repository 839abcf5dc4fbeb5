package io.omerta.protocol.v3.node;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.function.LongConsumer;

/** What a provider's sessions ask of the ledger. Calls that pass a time are inputs of the {@link LedgerNode}. */
public final class Serving {
    private final Provider provider;
    private final LongConsumer expectLock;
    private final LongConsumer wake;

    Serving(Provider provider, LongConsumer expectLock, LongConsumer wake) {
        this.provider = provider;
        this.expectLock = expectLock;
        this.wake = wake;
    }

    /** Whether to serve a lock until its price reaches a total. A session asks again before it serves more, and when the ledger changes. */
    public Service serve(Hash lock, long totalMicros, long nowMillis) {
        Service service = provider.serve(lock, totalMicros, nowMillis);
        wake.accept(nowMillis);
        return service;
    }

    /** What {@link #serve} would say to a lock that is not signed yet. It charges nothing. */
    public Service wouldServe(MoneyLock draft, long totalMicros, long nowMillis) {
        Service service = provider.wouldServe(draft, totalMicros, nowMillis);
        if (!(service instanceof Service.Refuse)) {
            expectLock.accept(nowMillis);
        }
        return service;
    }

    /** How much time a consumer is asked to pay ahead. */
    public long aheadSeconds(PeerId consumer, long rateMicros, long nowMillis) {
        return provider.aheadSeconds(consumer, rateMicros, nowMillis);
    }

    /** What is left of the trust that admission grants; 0 for a stranger. */
    public long memberSpareMicros(PeerId member) {
        return provider.memberSpareMicros(member);
    }

    /** Gives a consumer that is away credit up to a wanted total, as far as trust goes. Returns the total up to which its VM runs. */
    public long lend(Hash lock, long signedMicros, long wantedMicros, long nowMillis) {
        long totalMicros = provider.lend(lock, signedMicros, wantedMicros, nowMillis);
        wake.accept(nowMillis);
        return totalMicros;
    }

    /** A receipt for a total frees as much of a lock's credit. */
    public void signed(Hash lock, long totalMicros) {
        provider.loans().signed(lock, totalMicros);
    }

    /** The VM of a lock has ended, and has used its credit up to a total. The rest is free again. */
    public void endCredit(Hash lock, long usedTotalMicros) {
        provider.loans().end(lock, usedTotalMicros);
    }

    /** Frees the trust that a consumer has spent on credit for which it never signed. */
    public void writeOffCredit(PeerId consumer) {
        provider.loans().writeOff(consumer);
    }

    /** Says that the service for a lock is over, and what it was worth. */
    public void served(Hash lock, long totalMicros, long nowMillis) {
        provider.served(lock, totalMicros, nowMillis);
        wake.accept(nowMillis);
    }

    /** What is at risk with a member or lost to it, of the trust that admission grants. */
    public long memberRiskMicros(PeerId member) {
        return provider.memberRiskMicros(member);
    }
}
