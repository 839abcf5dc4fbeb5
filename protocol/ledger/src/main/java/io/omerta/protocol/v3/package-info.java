/**
 * The ledger: balances are a function of signed history. A node keeps every statement and computes balances from the set alone, so two
 * nodes with the same statements and steward have the same balances, whatever the order, the delay or their clocks.
 *
 * <p>A payment <em>counts</em> at once, also between two nodes that see nobody else. It is <em>firm</em> once more than two thirds of
 * the named witnesses have testified for it and for its funding, or the steward has sealed them. That needs trust: the witnesses choose
 * between an account's contradictory statements, and the steward says who they are.
 *
 * <p>Read the packages in this order. Each imports only those before it.
 *
 * <ol>
 *   <li>{@code store}: the port that keeps a node's state, with the history apart from the summary in the heap.
 *   <li>{@code ledger}: the rules of money. Begin with {@code Fact} and {@code History}.
 *   <li>{@code statement}: encodings and signatures.
 *   <li>{@code exchange}: how every node comes to hold every statement.
 *   <li>{@code node}: what an honest node takes, signs and risks. {@code LedgerNode} assembles it all.
 * </ol>
 *
 * <p>Two packages of this module lie beside them: {@code money} has locks, prices and trust limits, and {@code members} the first
 * member list and the network keys. {@code Peer}, in the module {@code protocol}, joins all this to the sessions of a rental.
 *
 * <p>Nothing here does I/O, reads a clock or starts a thread. If a case seems to need a timer, a vote on a balance or a correction
 * inside {@code ledger}, it is in the wrong place: an honest node puts it right by signing another statement.
 */
@NullMarked
package io.omerta.protocol.v3;

import org.jspecify.annotations.NullMarked;
