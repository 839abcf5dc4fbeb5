/**
 * What an audit finds in a chain: statements about a state, and discrepancies, each with a proof that convinces whoever has
 * nothing else.
 *
 * <p>Imports {@code account}, {@code gossip} and what they rest on.
 */
@NullMarked
package io.omerta.protocol.audit;

import org.jspecify.annotations.NullMarked;
