/**
 * A rental is a series of ordinary sessions on one VM. These are the decisions that lead from one session to the next, without I/O,
 * for live and simulated nodes alike.
 *
 * <ol>
 *   <li>The consumer reserves the running VM for a new session and locks money for it.
 *   <li>The provider accepts the lock by the usual rules. The new session waits, and counts no time.
 *   <li>The consumer ends the old session. It signs nothing for that session afterwards.
 *   <li>The provider starts the new session when the time paid for in the old one has run out.
 * </ol>
 *
 * <p>{@link io.omerta.protocol.rental.Occupancy} decides when a provider ends a rental early, and who gets the place.
 *
 * <p>Imports {@code machine}, {@code money}, {@code session}, {@code transaction} and what they rest on.
 */
@NullMarked
package io.omerta.protocol.rental;

import org.jspecify.annotations.NullMarked;
