package io.omerta.protocol.money;

import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Binds the native functions of {@code shared/money.omt} that all ledgers share. A ledger adds the others if its transactions call
 * them: {@code witness_lock}, {@code lacks_witnesses} and {@code locks_at_once} in 00, and {@code own_words}, {@code own_balances}
 * and {@code hear_word} in v2's 03.
 */
public final class LedgerNatives {
    /** The library that {@code money.omt} names. */
    public static final String MONEY = "omerta.money";

    /** Names in an offer whose signatures would let a provider begin sooner. */
    private static final int BELIEVED_MAX = 20;

    private LedgerNatives() {}

    /**
     * A library with these functions added.
     *
     * @param readLock {@code StatementReader.lock}, which needs the network's hash function
     */
    public static NativeLibrary added(
            NativeLibrary library, SessionCalls calls, ProviderView provider, Function<Struct, MoneyLock> readLock) {
        NativeLibrary statements = claims(locks(library, calls), calls);
        return provider(consumer(evidence(statements, calls), calls), provider, readLock);
    }

    /** The same with the functions of keepers and audits. */
    public static NativeLibrary withKeepersAndAudits(
            NativeLibrary library,
            KeeperAndAuditCalls calls,
            ProviderView provider,
            Function<Struct, MoneyLock> readLock) {
        return added(library, calls, provider, readLock)
                .with(MONEY, "keep_claim", (at, in) -> truth(calls.keepClaim(struct(in, 0))))
                .with(MONEY, "show_claim", (at, in) -> truth(calls.showClaim(hash(in, 0))))
                .with(MONEY, "newest_claim", (at, in) -> optional(calls.newestClaim(hash(in, 0))))
                .with(MONEY, "receipt_keepers", (at, in) -> ValueList.of(calls.keepers(peer(in, 0))))
                .with(MONEY, "held_locks", (at, in) -> ValueList.of(calls.heldLocks(peer(in, 0), number(in, 1))))
                .with(MONEY, "held_closings", (at, in) -> ValueList.of(calls.heldClosings(peer(in, 0), number(in, 1))))
                .with(MONEY, "held_totals", (at, in) -> ValueList.of(calls.heldTotals(peer(in, 0), number(in, 1))))
                .with(MONEY, "hear_held", (at, in) -> truth(calls.hearHeld(list(in, 0), list(in, 1), list(in, 2))))
                .with(MONEY, "contradictions", (at, in) -> ValueList.of(calls.contradictions(peer(in, 0))));
    }

    private static NativeLibrary locks(NativeLibrary library, SessionCalls calls) {
        return library.with(MONEY, "next_lock", (at, in) -> optional(calls.nextLock()))
                .with(
                        MONEY,
                        "lock_grace",
                        (at, in) -> new Value.Int(1000
                                * calls.graceSeconds(
                                        peer(in, 0), number(in, 1), ((Value.Timestamp) in.get(2)).millis() / 1000)))
                .with(MONEY, "hear_lock", (at, in) -> truth(calls.hearLock(struct(in, 0), at.session())))
                .with(MONEY, "hear_line", (at, in) -> truth(calls.hearLine(list(in, 0))))
                .with(MONEY, "recall_lock", (at, in) -> truth(calls.recallLock(struct(in, 0))))
                .with(MONEY, "known_lock", (at, in) -> optional(calls.knownLock(hash(in, 0))))
                .with(MONEY, "last_lock", (at, in) -> calls.lastLock(peer(in, 0)))
                .with(
                        MONEY,
                        "line_after",
                        (at, in) -> ValueList.of(calls.line(peer(in, 0), hash(in, 1), number(in, 2))));
    }

    private static NativeLibrary claims(NativeLibrary library, SessionCalls calls) {
        return library.with(MONEY, "keep_receipt", (at, in) -> truth(calls.keepReceipt(struct(in, 0))))
                .with(MONEY, "keep_metered", (at, in) -> truth(calls.keepReceipt(struct(in, 0))))
                .with(MONEY, "own_closing", (at, in) -> optional(calls.close(hash(in, 0), number(in, 1))))
                .with(MONEY, "hear_closing", (at, in) -> truth(calls.hearClosing(struct(in, 0), at.session())))
                .with(MONEY, "known_closing", (at, in) -> optional(calls.knownClosing(hash(in, 0))));
    }

    private static NativeLibrary consumer(NativeLibrary library, SessionCalls calls) {
        return library.with(MONEY, "forgiven_percent", (at, in) -> new Value.Int(calls.forgivenPercent()))
                .with(
                        MONEY,
                        "pays_ahead",
                        (at, in) -> truth(calls.mayPayAhead(peer(in, 0), number(in, 1), number(in, 2) / 1000)))
                .with(MONEY, "risk_ahead", (at, in) -> truth(calls.payAhead(hash(in, 0), number(in, 1))))
                .with(MONEY, "settle_ahead", (at, in) -> new Value.Int(calls.settleAhead(hash(in, 0), number(in, 1))));
    }

    private static NativeLibrary evidence(NativeLibrary library, SessionCalls calls) {
        return library.with(
                        MONEY,
                        "convicted_meters",
                        (at, in) -> ValueList.of(
                                calls.convictMeters(hash(in, 0), list(in, 1).elements(Struct.class))))
                .with(
                        MONEY,
                        "note_health",
                        (at, in) -> ValueList.of(calls.noteHealth(peers(in, 0), peers(in, 1), number(in, 2))));
    }

    private static NativeLibrary provider(
            NativeLibrary library, ProviderView provider, Function<Struct, MoneyLock> readLock) {
        return library.with(MONEY, "hourly_rate", (at, in) -> new Value.Int(provider.hourlyMicros()))
                .with(MONEY, "would_begin", (at, in) -> member(provider.wouldBegin(readLock.apply(struct(in, 0)))))
                .with(MONEY, "begins", (at, in) -> member(provider.begins(hash(in, 0))))
                .with(MONEY, "book_risk", (at, in) -> truth(provider.bookRisk(hash(in, 0))))
                .with(
                        MONEY,
                        "ahead_asked",
                        (at, in) -> new Value.Int(1000 * provider.aheadSeconds(peer(in, 0), number(in, 1))))
                .with(MONEY, "believed_peers", (at, in) -> named(provider.trustedBesides(peer(in, 0))));
    }

    public static Value truth(boolean is) {
        return is ? Value.Bool.TRUE : Value.Bool.FALSE;
    }

    public static Value optional(Optional<? extends Value> value) {
        return value.isPresent() ? value.get() : Value.Absent.INSTANCE;
    }

    private static Value member(Beginning beginning) {
        return new Value.EnumMember(beginning.name());
    }

    private static Value named(List<PeerId> trusted) {
        return ValueList.of(trusted.stream().limit(BELIEVED_MAX).toList());
    }

    private static Struct struct(List<Value> arguments, int index) {
        return (Struct) arguments.get(index);
    }

    private static Hash hash(List<Value> arguments, int index) {
        return (Hash) arguments.get(index);
    }

    private static PeerId peer(List<Value> arguments, int index) {
        return (PeerId) arguments.get(index);
    }

    private static ValueList list(List<Value> arguments, int index) {
        return (ValueList) arguments.get(index);
    }

    private static List<PeerId> peers(List<Value> arguments, int index) {
        return list(arguments, index).elements(PeerId.class);
    }

    private static long number(List<Value> arguments, int index) {
        return ((Value.Int) arguments.get(index)).value();
    }
}
