/**
 * The statements that a node holds, the balances that follow from them, and what the node itself has signed.
 *
 * <p>Uses {@code journal}. Other parts learn of new statements from the events that it returns.
 */
@NullMarked
package io.omerta.protocol.money.ledger;

import org.jspecify.annotations.NullMarked;
