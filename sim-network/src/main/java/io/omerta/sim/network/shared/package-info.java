/**
 * Full nodes inside an economy whose other members share one ledger.
 *
 * <p>That ledger is the steward's node, the last of the network. Members on it sign real statements into it, and those that are
 * witnesses testify there. Its exchange carries all that to the full nodes, and theirs back. For a rental with a full node, a member on
 * it runs a real peer for a while, as a guest behind the steward's address. The economy says who joins, leaves, pays and rents; this package knows
 * no trader.
 */
@NullMarked
package io.omerta.sim.network.shared;

import org.jspecify.annotations.NullMarked;
