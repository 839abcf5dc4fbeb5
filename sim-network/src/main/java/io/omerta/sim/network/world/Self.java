package io.omerta.sim.network.world;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.session.NodeIdentity;

/**
 * Who a machine is.
 *
 * @param chain as it was before the machine's first input
 */
public record Self(int node, NodeIdentity identity, Chain chain) {}
