/**
 * Nodes behind real routers, in network namespaces. Needs root, iproute2 and nftables, and is skipped where they are missing.
 */
@NullMarked
package io.omerta.node.udp.routers;

import org.jspecify.annotations.NullMarked;
