/**
 * How a node learns what it has missed: questions to its jury, their answers, and the findings that change its ledger.
 *
 * <p>Uses {@code journal} and {@code ledger}, and reads {@code risk}.
 */
@NullMarked
package io.omerta.protocol.money.catchup;

import org.jspecify.annotations.NullMarked;
