package io.omerta.protocol.money;

import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;

/**
 * What the state machines of sessions ask of a ledger, apart from the {@link ProviderView}. Each method answers the native function of
 * {@code shared/money.omt} that it names, where its contract stands; structs have the forms of {@code MoneyForms}.
 */
public interface SessionCalls {
    /** A library with the natives of {@link LedgerNatives}, and with those that only this ledger's transactions need. */
    NativeLibrary added(NativeLibrary library);

    // ---- Locks

    /** {@code next_lock} */
    Optional<Struct> nextLock();

    /** {@code lock_grace} */
    long graceSeconds(PeerId provider, long amountMicros, long startSeconds);

    /** {@code hear_lock} */
    boolean hearLock(Struct signedLock, Hash session);

    /** {@code hear_line} */
    boolean hearLine(ValueList signedLocks);

    /** {@code recall_lock} */
    boolean recallLock(Struct signedLock);

    /** {@code known_lock} */
    Optional<Struct> knownLock(Hash lock);

    /** {@code last_lock} */
    Hash lastLock(PeerId account);

    /** {@code line_after} */
    List<Struct> line(PeerId account, Hash after, long most);

    // ---- Receipts and closings

    /** {@code keep_receipt} and {@code keep_metered} */
    boolean keepReceipt(Struct receipt);

    /** {@code own_closing} */
    Optional<Struct> close(Hash lock, long owedMicros);

    /** {@code hear_closing} */
    boolean hearClosing(Struct closing, Hash session);

    /** {@code known_closing} */
    Optional<Struct> knownClosing(Hash lock);

    // ---- What a consumer risks

    /** {@code forgiven_percent} */
    int forgivenPercent();

    /** {@code pays_ahead} */
    boolean mayPayAhead(PeerId provider, long rateMicros, long aheadSeconds);

    /** {@code risk_ahead} */
    boolean payAhead(Hash lock, long micros);

    /** {@code settle_ahead} */
    long settleAhead(Hash lock, long lostMicros);

    // ---- Evidence about others

    /** {@code convicted_meters} */
    List<PeerId> convictMeters(Hash lock, List<Struct> totals);

    /** {@code note_health} */
    List<PeerId> noteHealth(List<PeerId> answered, List<PeerId> silent, long misses);
}
