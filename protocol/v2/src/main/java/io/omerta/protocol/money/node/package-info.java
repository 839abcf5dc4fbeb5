/**
 * The money of one peer as one state machine: statements that it has heard and passes on, its books, whom it believes, and what
 * the machines of its sessions ask of all that. Without I/O or clock, like the rest of the protocol.
 *
 * <p>Imports {@code money}, {@code gossip} for comparing sets, {@code session} for native functions, and what they rest on.
 */
@NullMarked
package io.omerta.protocol.money.node;

import org.jspecify.annotations.NullMarked;
