/**
 * What every ledger shares: locks, prices, the network's terms, trust limits and the allowance, and the owner's view of an account.
 *
 * <p>All amounts are whole micro-credits and all times whole seconds. No rule counts identities, because they are free.
 */
@NullMarked
package io.omerta.protocol.money;

import org.jspecify.annotations.NullMarked;
