/**
 * The money of one node as a state machine without I/O, its native functions for sessions, and views for its owner.
 *
 * <p>Connects the parts {@code journal}, {@code ledger}, {@code risk}, {@code gossip} and {@code catchup}. None of them uses it.
 */
@NullMarked
package io.omerta.protocol.money.node;

import org.jspecify.annotations.NullMarked;
