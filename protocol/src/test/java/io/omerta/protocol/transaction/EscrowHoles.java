package io.omerta.protocol.transaction;

import java.util.List;

/** Holes of the published escrow lock. */
final class EscrowHoles {
    private static final String DEADLOCK = "no deadlock";
    private static final String FAULT = "no fault";

    private EscrowHoles() {}

    /** The published lock among so many witnesses. */
    private static Exploration published(int witnesses) {
        return Exploration.of(PublishedTransactions.ESCROW_LOCK)
                .instances("Witness", witnesses)
                .call("Consumer.initiate_lock(Provider, 100)")
                .answer("READ.head_hash", "known")
                .answer("READ.balance", "100")
                .answer("VERIFY_CHAIN_SEGMENT", "true")
                .answer("CHAIN_CONTAINS_HASH", "true")
                .answer("CHAIN_CONTAINS", "true")
                .answer("CHAIN_STATE_AT", "{owner Provider, known_peers Witness}");
    }

    private static Exploration published(int witnesses, String property) {
        return published(witnesses).property(property);
    }

    static List<Hole> all() {
        return List.of(
                new Hole(
                        "H1",
                        "a stranger's result with one junk signature locks the consumer",
                        "invariant LockedByWitnesses",
                        published(2, "LockedByWitnesses").byzantine("Witness", 1, 1)),
                new Hole(
                        "H2",
                        "any balance update starts the service",
                        "invariant ServedUnderLock",
                        published(2, "ServedUnderLock").byzantine("Witness", 1, 1)),
                new Hole(
                        "H4",
                        "one sender's duplicates fill a quorum",
                        "invariant CountedOnce",
                        published(2, "CountedOnce").duplicates(1)),
                new Hole(
                        "H5",
                        "a timeout accepts a lock without votes",
                        "invariant AcceptedByVotes",
                        published(2, "AcceptedByVotes").set("WITNESS_THRESHOLD", 2)),
                new Hole(
                        "H7",
                        "nobody signs the result",
                        "invariant ResultIsSigned",
                        published(2, "ResultIsSigned").set("WITNESS_THRESHOLD", 1)),
                new Hole(
                        "H8",
                        "the selection is verified against the provider's own list",
                        "invariant DrawnFromChain",
                        published(2, "DrawnFromChain")
                                .byzantine("Provider", 1, 1)
                                .answer("CHAIN_STATE_AT", "{owner Provider, known_peers [Witness[1]]}")),
                new Hole(
                        "H9",
                        "the provider chooses its nonce knowing the consumer's",
                        "invariant DrawnBlindly",
                        published(1, "DrawnBlindly")),
                new Hole(
                        "H13",
                        "a replayed intent restarts the session",
                        "invariant OneCommitment",
                        published(1, "OneCommitment").duplicates(1)),
                new Hole(
                        "D3",
                        "a top-up signs the original lock again",
                        "invariant TopUpIsSigned",
                        published(2, "TopUpIsSigned")
                                .set("WITNESS_THRESHOLD", 1)
                                .call("Consumer.initiate_topup(0)")),
                new Hole(
                        "D5",
                        "an unknown consumer causes an error in the witness",
                        FAULT,
                        published(1, "AmountsArePositive").answer("READ.balance", "null")),
                new Hole(
                        "D5",
                        "a witness accepts a negative amount",
                        "invariant AmountsArePositive",
                        Exploration.of(PublishedTransactions.ESCROW_LOCK)
                                .property("AmountsArePositive")
                                .call("Consumer.initiate_lock(Provider, -5)")
                                .answer("READ.head_hash", "known")
                                .answer("READ.balance", "0")
                                .answer("VERIFY_CHAIN_SEGMENT", "true")
                                .answer("CHAIN_CONTAINS_HASH", "true")
                                .answer("CHAIN_CONTAINS", "true")
                                .answer("CHAIN_STATE_AT", "{owner Provider, known_peers Witness}")),
                new Hole(
                        "D6",
                        "an invalid chain deadlocks the consumer",
                        DEADLOCK,
                        published(1, "AmountsArePositive").answer("VERIFY_CHAIN_SEGMENT", "false")),
                new Hole(
                        "D6",
                        "an invalid selection deadlocks the consumer",
                        DEADLOCK,
                        published(2, "AmountsArePositive")
                                .byzantine("Provider", 1, 1)
                                .answer("CHAIN_STATE_AT", "{owner Provider, known_peers [Witness[1]]}")),
                new Hole(
                        "D7",
                        "three witnesses decide only by timeout, with two signatures",
                        "invariant AcceptedByVotes",
                        published(3, "AcceptedByVotes").lateTimers()));
    }
}
