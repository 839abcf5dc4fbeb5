package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.store.Added;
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

    /** @param request stands for the id that the payer's owner has given it. An account's chain pays each once. */
    record Payment(
            Hash id,
            PeerId account,
            @Nullable Hash previous,
            PeerId payee,
            long amountMicros,
            @Added @Nullable Hash request)
            implements Entry {
        public Payment(Hash id, PeerId account, @Nullable Hash previous, PeerId payee, long amountMicros) {
            this(id, account, previous, payee, amountMicros, null);
        }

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

    /** One link of a steward's two chains. One has the witnessed acts, so that a node can learn who is listed before it holds any payment. */
    sealed interface StewardAct extends Fact {
        PeerId steward();

        /** Null for the first of its chain. */
        @Nullable
        Hash previous();

        /** Whether witnesses decide it. A seal needs none, nor does an act that belongs to a member list. */
        boolean isWitnessed();
    }

    /**
     * Creates a member's grant. One that is not witnessed belongs to a member list, which caps it and says who is listed.
     *
     * @param endsGrant whether the member is to get no grant, now or later
     * @param overrides has the member's removals that the steward knew
     * @param note null unless the monetary policy has signed it
     */
    record Admission(
            Hash id,
            PeerId steward,
            @Nullable Hash previous,
            PeerId member,
            long grantMicros,
            @Added boolean isWitnessed,
            @Added boolean endsGrant,
            @Added List<Hash> overrides,
            @Added(5) @Nullable PolicyNote note)
            implements StewardAct {
        public Admission {
            overrides = List.copyOf(overrides);
        }

        /** One that the steward's owner has ordered. */
        public Admission(
                Hash id,
                PeerId steward,
                @Nullable Hash previous,
                PeerId member,
                long grantMicros,
                boolean isWitnessed,
                boolean endsGrant,
                List<Hash> overrides) {
            this(id, steward, previous, member, grantMicros, isWitnessed, endsGrant, overrides, null);
        }

        /** One that belongs to a member list. */
        public Admission(Hash id, PeerId steward, @Nullable Hash previous, PeerId member, long grantMicros) {
            this(id, steward, previous, member, grantMicros, false, false, List.of());
        }
    }

    /** Takes a member off the list. An expelled one loses the network key too, by the {@link KeyChange} that follows. */
    @Added
    record Removal(Hash id, PeerId steward, @Nullable Hash previous, PeerId member, boolean isExpulsion)
            implements StewardAct {
        @Override
        public boolean isWitnessed() {
            return true;
        }
    }

    /** @param replaced the ids of the keys that nothing had replaced, as far as its signer knew */
    record NewKey(String id, List<String> replaced) {
        /** Of an id, which the next change has to repeat. */
        private static final int CHARACTERS_MAX = 64;

        public NewKey {
            replaced = List.copyOf(replaced);
        }

        boolean isValid() {
            return id.length() <= CHARACTERS_MAX;
        }
    }

    /** @param seed from which only its signer can derive the key, so that no crash or lost disk leaves a change without its key */
    @Added
    record KeyChange(Hash id, PeerId steward, @Nullable Hash previous, NewKey key, Hash seed) implements StewardAct {
        @Override
        public boolean isValid() {
            return key.isValid();
        }

        @Override
        public boolean isWitnessed() {
            return true;
        }
    }

    /** Adds to a member's balance in the base. Only the highest total counts, so a steward that has forgotten one adds nothing twice. */
    record Addition(
            Hash id,
            PeerId steward,
            @Nullable Hash previous,
            PeerId member,
            long totalMicros,
            @Added boolean isWitnessed)
            implements StewardAct {
        public Addition(Hash id, PeerId steward, @Nullable Hash previous, PeerId member, long totalMicros) {
            this(id, steward, previous, member, totalMicros, false);
        }

        @Override
        public boolean isValid() {
            return totalMicros >= 0 && totalMicros <= Base.MICROS_MAX;
        }
    }

    /** Records what witnesses have decided, so that their testimony can be forgotten. */
    record Seal(Hash id, PeerId steward, @Nullable Hash previous, List<Hash> ids) implements StewardAct {
        public Seal {
            ids = List.copyOf(ids);
        }

        @Override
        public boolean isWitnessed() {
            return false;
        }
    }

    /** @param term null for the first, whichever member list that has */
    record Testimony(
            Hash id,
            PeerId witness,
            List<Hash> ids,
            @Added @Nullable Hash term) implements Fact {
        public Testimony {
            ids = List.copyOf(ids);
        }

        public Testimony(Hash id, PeerId witness, List<Hash> ids) {
            this(id, witness, ids, null);
        }
    }

    /** A statement on who holds the offices. */
    @Added
    sealed interface OfOffice extends Fact {
        default Needs needs() {
            return Needs.NONE;
        }
    }

    /**
     * What must have arrived before a statement counts.
     *
     * @param offices statements of office and witnessed acts. They are enough to say who is listed.
     * @param money entries, outcomes, seals and the acts of a member list, for which only the ledgers wait
     */
    record Needs(List<Hash> offices, List<Hash> money) {
        public static final Needs NONE = new Needs(List.of(), List.of());

        public Needs {
            offices = List.copyOf(offices);
            money = List.copyOf(money);
        }
    }

    /** The steward with whom a series of member lists begins, and the network key of that time. */
    record Origin(Hash id, PeerId steward, String keyId) {}

    /**
     * A member list, which is a network's first term. A new network has one. Release 0.5 signed a new one for each change.
     *
     * @param isOfLedger whether it has a part for this network's ledger. If not, {@code members} names only its steward.
     * @param listed in ascending order
     * @param keyIds the oldest first
     * @param handovers the earlier lists, and this one, that have named another steward
     * @param stewards the oldest first
     */
    record Roster(
            Hash id,
            Origin origin,
            long number,
            Members members,
            boolean isOfLedger,
            List<PeerId> listed,
            List<PeerId> withoutGrant,
            List<PeerId> expelled,
            List<String> keyIds,
            List<Hash> handovers,
            List<PeerId> stewards)
            implements OfOffice {}

    /**
     * Proposes the next steward and witnesses.
     *
     * @param signer the steward of the previous term, or a member that asks to be appointed
     * @param previous a term or a member list; null if this stands for a member list
     * @param isForced whether it begins without sign-offs
     * @param key of an appointment
     * @param expelled the steward whom an appointment replaces, who must not be given that key
     */
    record Term(
            Hash id,
            PeerId signer,
            @Nullable Hash previous,
            PeerId steward,
            List<PeerId> witnesses,
            boolean isForced,
            @Nullable NewKey key,
            List<PeerId> expelled,
            Needs needs)
            implements OfOffice {
        public Term {
            witnesses = List.copyOf(witnesses);
            expelled = List.copyOf(expelled);
        }

        @Override
        public boolean isValid() {
            return key == null || key.isValid();
        }

        /** The first term, as a member list or its stand-in gives it. */
        static Term first(Hash id, Members members) {
            return new Term(
                    id,
                    members.steward(),
                    null,
                    members.steward(),
                    members.witnesses(),
                    false,
                    null,
                    List.of(),
                    Needs.NONE);
        }

        /** How a testimony names it. */
        public @Nullable Hash name() {
            return previous == null ? null : id;
        }

        /** Whether it is a handover or an appointment. */
        public boolean changesSteward(Term before) {
            return !steward.equals(before.steward()) || !signer.equals(before.steward());
        }
    }

    /**
     * A witness's last word in a term. It counts as testimony too.
     *
     * @param successor the term that may begin
     * @param ids all that the witness has testified for and is unsealed
     * @param isWhole false for a part of the ids, which the last one needs
     */
    record SignOff(Hash id, PeerId witness, Hash successor, List<Hash> ids, boolean isWhole, Needs needs)
            implements OfOffice {
        public SignOff {
            ids = List.copyOf(ids);
        }
    }

    /** @param pinned the former stewards' last acts that count, the oldest first */
    record Opening(Hash id, PeerId steward, Hash term, List<Hash> pinned, Needs needs) implements OfOffice {
        public Opening {
            pinned = List.copyOf(pinned);
        }
    }

    /** Carries ids for which a statement has no room. A statement that names it among its offices waits for what it names, and an opening pins what it pins. */
    @Added(4)
    record Batch(Hash id, PeerId signer, List<Hash> pinned, Needs needs) implements OfOffice {
        public Batch {
            pinned = List.copyOf(pinned);
        }
    }

    /**
     * A member accepts a change of steward for good.
     *
     * @param term a term, a member list or an origin, which need not have arrived
     * @param chosenMillis when the member's owner has last chosen
     */
    record Follow(Hash id, PeerId member, Hash term, long chosenMillis) implements OfOffice {}
}
