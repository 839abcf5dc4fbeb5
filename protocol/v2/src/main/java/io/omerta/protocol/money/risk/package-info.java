/**
 * Whom a node trusts, whether it is online, and what it risks as a provider or consumer.
 *
 * <p>Uses {@code journal} and reads {@code ledger}.
 */
@NullMarked
package io.omerta.protocol.money.risk;

import org.jspecify.annotations.NullMarked;
