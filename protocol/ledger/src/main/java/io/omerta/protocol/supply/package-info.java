/**
 * Monetary policy: when a steward pays portions of its reserve to the members that it has admitted. Live nodes and the economic
 * simulator both call {@link io.omerta.protocol.supply.SupplyPolicy}. Portions are ordinary gifts, so the ledger knows nothing of
 * this package. Imports {@code money} and {@code wire}.
 */
@NullMarked
package io.omerta.protocol.supply;

import org.jspecify.annotations.NullMarked;
