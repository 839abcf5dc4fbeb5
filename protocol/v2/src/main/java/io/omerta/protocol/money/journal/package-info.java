/**
 * The typed entries from which the money of a node is rebuilt after a restart, and their stored form.
 *
 * <p>Uses no other part.
 */
@NullMarked
package io.omerta.protocol.money.journal;

import org.jspecify.annotations.NullMarked;
