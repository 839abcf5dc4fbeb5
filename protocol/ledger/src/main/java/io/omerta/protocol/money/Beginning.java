package io.omerta.protocol.money;

import io.omerta.protocol.rules.ProtocolRule;

/** When a provider begins to serve for a lock. */
public enum Beginning {
    /** Something is wrong with the lock, or with its owner. */
    NEVER,
    /** When the lock can be relied on: as a rule two hours after it came. */
    LATER,
    /** When the lock has been known for {@link ProtocolRule#RIVAL_WAIT} without a rival. */
    SOON,
    AT_ONCE;
}
