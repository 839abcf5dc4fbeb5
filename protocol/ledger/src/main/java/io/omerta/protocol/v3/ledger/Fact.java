package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What a statement says, once its signature is verified and what it names is looked up. Amounts are in micro-credits. */
@API(status = API.Status.INTERNAL)
public sealed interface Fact {
    Hash id();

    /** An invalid statement takes no part in the ledger. */
    default boolean isValid() {
        return true;
    }

    /** A statement that competes for a slot. */
    sealed interface Candidate extends Fact {
        Slot slot();
    }

    /** One link of an account's chain. */
    sealed interface Entry extends Candidate {
        PeerId account();

        /** Null for the account's first entry. */
        @Nullable
        Hash previous();

        /** The entry that this one counts: itself, unless it is a repeat. */
        default Entry origin() {
            return this;
        }

        @Override
        default Slot slot() {
            return Slot.after(account(), previous());
        }
    }

    record Payment(Hash id, PeerId account, @Nullable Hash previous, PeerId payee, long amountMicros) implements Entry {
        @Override
        public boolean isValid() {
            return amountMicros >= 0;
        }
    }

    /**
     * Money that is set aside for a provider until the lock has an outcome.
     *
     * @param dueSeconds from when the account may release it. The ledger never reads this.
     */
    record Lock(Hash id, PeerId account, @Nullable Hash previous, PeerId payee, long amountMicros, long dueSeconds)
            implements Entry {
        @Override
        public boolean isValid() {
            return amountMicros >= 0;
        }
    }

    /** Puts a payment or lock that has lost its slot on the winning chain. */
    record Repeat(Hash id, PeerId account, @Nullable Hash previous, Entry origin) implements Entry {
        @Override
        public boolean isValid() {
            return (origin instanceof Payment || origin instanceof Lock)
                    && origin.account().equals(account)
                    && origin.isValid();
        }
    }

    /** Raises what an earlier lock with an outcome pays. */
    record TopUp(Hash id, PeerId account, @Nullable Hash previous, Hash lock, long totalMicros) implements Entry {
        @Override
        public boolean isValid() {
            return totalMicros >= 0;
        }
    }

    /** A provider's closing or a consumer's release. */
    record Outcome(Hash id, Lock lock, long totalMicros) implements Candidate {
        @Override
        public Slot slot() {
            return Slot.outcomeOf(lock);
        }

        @Override
        public boolean isValid() {
            return totalMicros >= 0 && totalMicros <= lock.amountMicros();
        }
    }

    /** One link of a steward's chain. */
    sealed interface StewardAct extends Fact {
        PeerId steward();

        /** Null for the steward's first. */
        @Nullable
        Hash previous();
    }

    record Admission(Hash id, PeerId steward, @Nullable Hash previous, PeerId member, long grantMicros)
            implements StewardAct {}

    /** Adds to a member's balance in the base. Only the highest total counts, so a steward that has forgotten one adds nothing twice. */
    record Addition(Hash id, PeerId steward, @Nullable Hash previous, PeerId member, long totalMicros)
            implements StewardAct {
        @Override
        public boolean isValid() {
            return totalMicros >= 0 && totalMicros <= Base.MICROS_MAX;
        }
    }

    record Seal(Hash id, PeerId steward, @Nullable Hash previous, List<Hash> ids) implements StewardAct {
        public Seal {
            ids = List.copyOf(ids);
        }
    }

    record Testimony(Hash id, PeerId witness, List<Hash> ids) implements Fact {
        public Testimony {
            ids = List.copyOf(ids);
        }
    }
}
