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
    /** A restored steward hears its peers before it signs a list, testimony or seal. */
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
    FULL_GRACE
}
