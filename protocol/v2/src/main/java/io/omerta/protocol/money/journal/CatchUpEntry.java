package io.omerta.protocol.money.journal;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;

/** Findings of the jury, and the state of asking it. */
public sealed interface CatchUpEntry extends JournalEntry {
    /** The jury corrected a balance, and the account is watched from then on. With 0 it is only watched. */
    record Corrected(long seconds, PeerId account, long micros) implements CatchUpEntry, BalanceChange {
        @Override
        public Corrected with(long otherSeconds, long otherMicros) {
            return new Corrected(otherSeconds, account, otherMicros);
        }
    }

    /** Too few jurors have answered since then, or enough have answered again. */
    record JuryAbsence(long seconds, boolean isAbsent) implements CatchUpEntry {}

    /** The node returned then with a stale ledger, and reports no unverified balance before {@code untilSeconds}. */
    record Stale(long seconds, long untilSeconds) implements CatchUpEntry {}

    /** The jury has agreed with the ledger on an account. That holds until the next absence of over a day. */
    record Agreed(long seconds, PeerId account) implements CatchUpEntry {}

    /** In a checkpoint: what corrections have taken from the node's own account and not given back, the last of it at that time. */
    record Deducted(long seconds, long micros) implements CatchUpEntry {}

    /** A claim contradicted a settled payment, by this amount. */
    record LateClaim(long seconds, PeerId payer, PeerId provider, long micros) implements CatchUpEntry {}

    /** Ancestors have paid or returned this much to an account in total. Later additions to its balance count against that. */
    record Expected(long seconds, PeerId account, long micros) implements CatchUpEntry {}

    /** In a checkpoint: when a watched account was last opened or got more than was expected. Its balance may include all that came before. */
    record Raised(long seconds, PeerId account) implements CatchUpEntry {}

    /** How far a juror is behind on an account. The order is stored. */
    enum Lag {
        NONE,
        /** It names an earlier lock of this ledger. */
        BEHIND,
        /** It names none that this ledger has, and may have to open the account. */
        FAR_BEHIND,
        /** It was far behind and names the last lock now, but may still lack what the account has paid. */
        REOPENED
    }

    /** A juror's lag on an account changed. */
    record Lagging(long seconds, PeerId juror, PeerId account, Lag lag) implements CatchUpEntry {}

    /** The consequences of a double spend in a partition. */
    sealed interface Dispute extends CatchUpEntry {}

    /** These jurors confirm a lock that conflicts with this node's income. */
    record Disputed(long seconds, Hash lock, PeerId payer, long micros, List<PeerId> jurors) implements Dispute {}

    /** The owner allows the disputed income from a lock to be spent. */
    record Spendable(long seconds, Hash lock) implements Dispute {}

    /** The node has confirmed one of an account's conflicting locks. */
    record Sided(long seconds, PeerId account) implements Dispute {}
}
