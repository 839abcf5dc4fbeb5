/**
 * An honest node. {@link io.omerta.protocol.v3.node.LedgerNode} is what a host builds and calls, with its three faces:
 * {@code Links} to peers, {@code Serving} for a provider's sessions, and {@code Office} for an owner's commands on members and offices. The others are its parts:
 *
 * <ul>
 *   <li>{@code Intake} and its {@code WaitingRoom} decide which statements reach the ledger.
 *   <li>{@code Payer}, {@code Witness} and {@code Steward} sign what each role owes. They wake at changes and deadlines.
 *   <li>{@code Provider} decides whom to serve, and charges what may stay unpaid to a limit.
 * </ul>
 *
 * <p>Imports all other packages of this module.
 */
@NullMarked
package io.omerta.protocol.v3.node;

import org.jspecify.annotations.NullMarked;
