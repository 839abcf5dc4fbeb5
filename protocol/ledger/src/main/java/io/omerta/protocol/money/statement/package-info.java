/**
 * What accounts, providers, witnesses and meters sign, as it travels: the structs of {@code shared/money.omt}, whether their
 * signatures are true, and what they mean to a ledger.
 *
 * <p>Imports {@code money}, {@code crypto}, {@code wire}, {@code gossip} for marks and {@code chain} for its codec.
 */
@NullMarked
package io.omerta.protocol.money.statement;

import org.jspecify.annotations.NullMarked;
