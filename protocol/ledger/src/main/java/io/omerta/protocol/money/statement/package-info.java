/**
 * What accounts, providers and meters sign in a rental, as it travels: the structs of {@code shared/money.omt}, whether their
 * signatures are true, and what they mean to a ledger.
 *
 * <p>Imports {@code money}, {@code crypto} and {@code wire}.
 */
@NullMarked
package io.omerta.protocol.money.statement;

import org.jspecify.annotations.NullMarked;
