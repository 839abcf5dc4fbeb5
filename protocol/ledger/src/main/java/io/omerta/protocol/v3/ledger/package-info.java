/**
 * Balances as a function of a set of statements and a member list. Nothing here knows a signature, a clock or an order of arrival.
 *
 * <p>{@link io.omerta.protocol.v3.ledger.History} takes {@link io.omerta.protocol.v3.ledger.Fact facts} and keeps the ledger and the
 * firm ledger up to date. Each rule has one class:
 *
 * <ol>
 *   <li>{@code Stewards}: which admissions and seals count, and the money that admissions, a {@link io.omerta.protocol.v3.ledger.Base} and additions create.
 *   <li>{@code Slots}: which of several rivals wins, and whether it is decided.
 *   <li>{@code Ledger}: what each entry of a winning chain costs and pays.
 *   <li>{@code Clearing}: which entries count, and which wait for money.
 * </ol>
 *
 * <p>Imports {@code store}.
 */
@NullMarked
package io.omerta.protocol.v3.ledger;

import org.jspecify.annotations.NullMarked;
