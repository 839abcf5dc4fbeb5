package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be read from a ledger between two inputs. Nothing here changes its behaviour. */
public interface LedgerReading {
    MoneyTerms terms();

    /** The time of the latest input. */
    long nowSeconds();

    /** False while the ledger lets no payment begin to count, because it hears too little of the network. */
    boolean isAwake();

    // ---- Balances

    /** What counts here, and so may be spent. */
    Settled counted();

    /** The part of it that is firm. */
    Settled firm();

    /** The accounts that statements name. */
    Stream<PeerId> accounts();

    /** Empty if the lock is unknown or forgotten. */
    Optional<MoneyLock> lock(Hash id);

    /** How many locks take room on the heap. */
    int heldLocks();

    // ---- The owner's account

    Wallet wallet();

    /** @param locks of the owner's account, as its chain records them */
    Wallet.Charges charges(List<Struct> locks);

    // ---- Other peers

    /** The trust limits and what is at risk. Callers use only its queries. */
    Belief belief();

    /** The introduced or named peers that are still trusted. */
    List<PeerId> anchors();

    /** The trusted peers, in the order in which they are fit to be meters. */
    List<PeerId> meters();

    /** The peers on whose word this ledger depends, and to which a host keeps links. */
    List<PeerId> neededPeers();

    /** A neighbour's weight among the others: its trust limit, capped so that one large partner does not decide alone. */
    long weightMicros(PeerId neighbour);

    // ---- Invariants

    /** Empty unless the ledger's code has a defect. */
    List<InvariantViolation> checkInvariants();

    /**
     * {@link #checkInvariants} for simulations, whose results are void after a violation.
     *
     * @param owner of this ledger, for the message
     * @throws IllegalStateException with the first violation
     */
    default void requireInvariants(String owner) {
        InvariantViolation.requireNone(owner, checkInvariants());
    }
}
