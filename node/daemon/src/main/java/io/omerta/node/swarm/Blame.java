package io.omerta.node.swarm;

/** How far a failure counts against its provider. The provider's record takes it in any case. */
public enum Blame {
    /** The cause is probably on this node's side, as when its witnesses are off. */
    NONE,
    /** The cause may be on either side, as when a VM halts. It counts in this node's budget for risk only. */
    PRIVATE,
    /** This node also publishes a complaint. */
    PUBLIC
}
