/**
 * Payments without session messages: who signs what, when each peer receives it, and what its ledger makes of it. Ledger rules, trust
 * limits and the decision to serve are those of live nodes, so attacks that take months or depend on a second run in milliseconds.
 *
 * <p>{@link io.omerta.sim.network.payment.PaymentsWorkload} is the entry point, and {@code Ledgers} hides whether a peer's ledger is
 * private or shared. To add a way to attack, add a move to {@link io.omerta.sim.network.payment.AttackSpec}.
 */
@NullMarked
package io.omerta.sim.network.payment;

import org.jspecify.annotations.NullMarked;
