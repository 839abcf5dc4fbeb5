/**
 * GossipSub v1.1 (Vyzovitis et al., "GossipSub: attack-resilient message propagation in the Filecoin and ETH2.0 networks", 2020;
 * libp2p specification pubsub/gossipsub): a mesh of few peers that carries messages, gossip that repairs it, and scores that keep
 * bad peers out of it.
 */
@NullMarked
package io.omerta.sim.network.gossipsub;

import org.jspecify.annotations.NullMarked;
