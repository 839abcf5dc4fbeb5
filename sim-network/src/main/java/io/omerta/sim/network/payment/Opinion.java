package io.omerta.sim.network.payment;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.wire.PeerId;
import java.util.Map;

/**
 * What a peer thinks of a lock after it has asked others.
 *
 * @param settled what counts, with what others have heard
 * @param said by those who have answered whether the lock counts
 */
record Opinion(Settled settled, Map<PeerId, Boolean> said) {}
