package io.omerta.sim.network.shared;

import io.omerta.protocol.wire.PeerId;
import java.util.SortedMap;

/** What the owners of nodes have set. Members have the numbers that {@link SharedWorld#join} has given them. */
public interface Owners {
    /** The configured price of an hour, from which a provider's limits follow. */
    long priceMicros(int member);

    /** Whom a member trusts when its node first runs, and for how much. */
    SortedMap<PeerId, Long> trustMicros(int member);

    /** How far ahead it asks to be paid; negative to leave that to the protocol. */
    long aheadSeconds(int member);
}
