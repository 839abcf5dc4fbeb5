/**
 * Makes the {@code LedgerNode} the ledger of a peer. {@code LedgerSetup} is what it begins with, and {@code PeerLedger} is what the peer
 * sees. These classes translate between the node and frames, member lists, commands and the natives of sessions. The node decides.
 *
 * <p>All that must outlast a restart is in the node's store, so nothing here writes to the peer's journal.
 */
@NullMarked
package io.omerta.protocol.peer.v3;

import org.jspecify.annotations.NullMarked;
