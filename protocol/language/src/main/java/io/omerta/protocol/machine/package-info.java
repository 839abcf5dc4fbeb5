/**
 * Protocol machines that run: a checked transaction is compiled to one immutable {@link
 * io.omerta.protocol.machine.TransactionSpec}, whose machines take inputs one at a time. A step is a pure function of the
 * configuration, the input and the surroundings; what it asks for is returned, not done. A host that has no use for earlier
 * configurations steps a {@link io.omerta.protocol.machine.RunningMachine} in place.
 *
 * <p>Guards, actions and functions are trees of nodes. Each node interprets itself. Costly results are cached, and a
 * {@link io.omerta.protocol.machine.Referee} compares steps with and without the caches.
 *
 * <p>Imports {@code language.model}, {@code wire} and {@code crypto}. The simulator, the explorer and the node run
 * this and nothing else.
 */
@NullMarked
package io.omerta.protocol.machine;

import org.jspecify.annotations.NullMarked;
