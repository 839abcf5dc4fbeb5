/**
 * Lookups in Kademlia (Maymounkov and Mazieres, "Kademlia: a peer-to-peer information system based on the XOR metric", IPTPS
 * 2002), beside what the random graph of Cai and Devroye ("A probabilistic analysis of Kademlia networks", ISAAC 2013) predicts.
 */
@NullMarked
package io.omerta.sim.network.kademlia;

import org.jspecify.annotations.NullMarked;
