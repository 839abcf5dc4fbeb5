/**
 * Hosts the ledger in a node's folder: opens store and journal, sets the peer up from them, and keeps them short and
 * checked while it runs.
 *
 * <p>Imports {@code node.folder}, {@code node.database}, {@code node.store}, {@code node.peer} and what they rest on,
 * and {@code node.rent.api} for the configured offer. It knows no neighbour.
 */
@NullMarked
package io.omerta.node.ledger;

import org.jspecify.annotations.NullMarked;
