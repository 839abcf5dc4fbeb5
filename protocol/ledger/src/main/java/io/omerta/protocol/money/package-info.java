/**
 * What the ledger and the sessions of a rental share: locks, prices, the network's terms, trust limits and the allowance. The rules of
 * money are in {@code io.omerta.protocol.v3}, whose description is the place to begin.
 *
 * <p>All amounts are whole micro-credits and all times whole seconds. No rule counts identities, because they are free.
 */
@NullMarked
package io.omerta.protocol.money;

import org.jspecify.annotations.NullMarked;
