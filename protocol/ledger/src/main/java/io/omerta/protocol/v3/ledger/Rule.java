package io.omerta.protocol.v3.ledger;

import org.apiguardian.api.API;

/** A defence that an experiment can switch off, to show that an attack succeeds without it. A real network has all of them. */
@API(status = API.Status.INTERNAL)
public enum Rule {
    /** An account repeats an entry that has lost its slot. */
    REPEAT,
    /** An account tops up a lock that has paid less than one of its outcomes. */
    TOP_UP,
    /** A winner needs testimony or a seal to be decided. */
    TESTIMONY,
    /** A quorum is more than two thirds of the witnesses. Without this it is more than half. */
    TWO_THIRDS,
    /** A witness testifies only once in a slot. */
    TESTIFY_ONCE,
    /** A node takes a release only when its lock is due. */
    RELEASE_WHEN_DUE,
    /** The steward seals what is decided. */
    SEAL,
    /** A restored node hears a peer before it acts in an office, and a sole witness hears all. */
    RESTORED_STEWARD_WAITS,
    /** Of a former steward only the pinned chain counts. */
    PINNED_HEADS,
    /** A testimony cannot be taken back. Without this, one for a rival replaces it, as if it were an unsigned word. */
    LASTING_TESTIMONY,
    /** The beginning of a chain names the network. */
    NETWORK_BINDING,
    /** Unlisted neighbours share a daily limit. */
    UNLISTED_LIMIT,
    /** An account releases a lock that is due and has no outcome. */
    RELEASE,
    /** A provider refuses a lock with less than the network's grace period. */
    FULL_GRACE,
    /** A term begins only when over two thirds of the former witnesses have signed off for it. */
    SIGN_OFF,
    /** A seal only records a decision. Without this, the steward also seals a split in which all have testified. */
    SEAL_ONLY_DECIDED,
    /** A quorum of a former term ranks rivals. */
    OLD_QUORUM_RANKS,
    /** An admission is firm only when witnesses have decided it. */
    WITNESSED_ADMISSIONS,
    /** A testimony counts only in the term that it names. */
    VOTE_NAMES_TERM,
    /** A witness abstains where a former term may have decided for a rival. */
    CARRY_OVER,
    /** Only the present witnesses make a payment firm. */
    PRESENT_QUORUM,
    /** A member keeps to the changes of steward that it has accepted. */
    FOLLOW,
    /** A sign-off counts only with the statements that it testifies for. */
    SIGN_OFF_WAITS,
    /** A forced term outranks one that gets its sign-offs late. */
    FORCED_FIRST,
    /** An admission overrides only the removals that it names. */
    REMOVAL_WINS,
    /** An account's chain pays each of its owner's ids once. */
    PAY_ONCE
}
