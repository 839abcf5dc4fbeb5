/**
 * The interface between a peer and its ledger, {@link io.omerta.protocol.money.PeerLedger}, and what every ledger shares: locks,
 * prices, the network's terms, trust limits and the allowance.
 *
 * <p>All amounts are whole micro-credits and all times whole seconds. No rule counts identities, because they are free.
 */
@NullMarked
package io.omerta.protocol.money;

import org.jspecify.annotations.NullMarked;
