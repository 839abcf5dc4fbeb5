/**
 * Monetary policy on a live node: {@link io.omerta.node.supply.Steward} pays portions from the node's reserve, and
 * {@link io.omerta.node.supply.SupplyAudit} checks another steward's payments against its admissions.
 *
 * <p>Imports {@code node.peer}, {@code node.udp} and {@code protocol}.
 */
@NullMarked
package io.omerta.node.supply;

import org.jspecify.annotations.NullMarked;
