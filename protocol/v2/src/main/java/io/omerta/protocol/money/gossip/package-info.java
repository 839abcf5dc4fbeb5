/**
 * How statements reach all nodes: neighbours, announcements, requests and set comparisons. Nothing here is journalled.
 *
 * <p>Reads {@code ledger} and {@code risk}.
 */
@NullMarked
package io.omerta.protocol.money.gossip;

import org.jspecify.annotations.NullMarked;
