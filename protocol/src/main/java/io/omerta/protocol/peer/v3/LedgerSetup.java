package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.node.TrustLimits;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a peer's ledger begins with.
 *
 * @param reader of the network's statements. Simulated peers that share one pass messages without encoding them.
 * @param store empty, or that of an earlier run of this peer. Only one peer at a time may act on it.
 * @param founder whom an empty store takes for the steward until a member list reaches the ledger
 * @param rateMicros the owner's price of an hour
 * @param introducedMicros the trust limits of a peer that has never run
 * @param memberMicros what a listed member is trusted for
 */
public record LedgerSetup(
        Reader reader,
        Store store,
        PeerId founder,
        long rateMicros,
        SortedMap<PeerId, Long> introducedMicros,

        long memberMicros,
        V3Observer observer) {
    private static final String RESTORED = "host.restored";

    /** A year; the price of a longer time could overflow. */
    public static final int MEMBER_HOURS_MAX = 366 * 24;

    /** @throws IllegalArgumentException if a number is out of range */
    public LedgerSetup {
        introducedMicros = Collections.unmodifiableSortedMap(new TreeMap<>(introducedMicros));
        requirePrices(rateMicros, memberMicros);
    }

    static void requirePrices(long rateMicros, long memberMicros) {
        requireWithin("the price of an hour", rateMicros, MoneyTerms.RATE_MAX, "micro-credits");
        requireWithin("the trust in a member", memberMicros, MoneyTerms.AMOUNT_MAX, "micro-credits");
    }

    /** Of a peer that learns its member list from its owner's commands and its neighbours. */
    public static LedgerSetup of(Reader reader, Store store, PeerId founder, long rateMicros) {
        return usual(reader, store, founder, rateMicros);
    }

    /** @param store from {@link Founding#newStore} */
    public static LedgerSetup of(Founding founding, Store store, long rateMicros) {
        return usual(founding.reader(), store, founding.appointment().steward(), rateMicros);
    }

    private static LedgerSetup usual(Reader reader, Store store, PeerId founder, long rateMicros) {
        return new LedgerSetup(
                reader,
                store,
                founder,
                rateMicros,
                new TreeMap<>(),
                TrustLimits.ofAdmission(reader.network().locks().rules(), rateMicros),
                V3Observer.NONE);
    }

    /** Notes in a store that it comes from a backup, for the next peer on it. See {@link LedgerNode#restored}. */
    public static void markRestored(Store store) {
        markIn(store).put(RESTORED, List.of());
    }

    static boolean takeRestoredMark(Store store) {
        return markIn(store).remove(RESTORED) != null;
    }

    /** Nothing reads the row's list. */
    private static Map<String, List<PeerId>> markIn(Store store) {
        return store.summary(RESTORED, Codec.TEXT, Codec.listOf(PeerId.class));
    }

    public LedgerSetup withIntroduced(SortedMap<PeerId, Long> micros) {
        return new LedgerSetup(reader, store, founder, rateMicros, micros, memberMicros, observer);
    }

    /** Trusts a listed member for so many hours at this peer's price. */
    public LedgerSetup withMemberHours(int hours) {
        requireWithin("the trust in a member", hours, MEMBER_HOURS_MAX, "hours");
        return withMemberTrustMicros(
                Price.ofSeconds((long) hours * MoneyTerms.HOUR, rateMicros, MoneyTerms.AMOUNT_MAX));
    }

    public LedgerSetup withMemberTrustMicros(long micros) {
        return new LedgerSetup(reader, store, founder, rateMicros, introducedMicros, micros, observer);
    }

    public LedgerSetup withObserver(V3Observer other) {
        return new LedgerSetup(reader, store, founder, rateMicros, introducedMicros, memberMicros, other);
    }

    public RuleSet rules() {
        return terms().rules();
    }

    public MoneyTerms terms() {
        return reader.network().locks();
    }

    public PeerLedger open(NodeIdentity identity, MoneyObserver ofMoney) {
        return new PeerLedger(this, identity, ofMoney);
    }

    private static void requireWithin(String what, long number, long most, String unit) {
        if (number < 0 || number > most) {
            throw new IllegalArgumentException(what + " must be 0 to " + most + " " + unit + ", but is " + number);
        }
    }
}
