package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * What stands between a node and the others, for one family of addresses.
 *
 * @param address at which the others see this node, if enough of them agree
 * @param observers how many networks said so or otherwise in the last two minutes
 * @param portStep distance of the outside ports that a symmetric router gives one after another, or 0 if there is no order
 */
public record NatStatus(NatType type, @Nullable InetSocketAddress address, int observers, int portStep) {}
