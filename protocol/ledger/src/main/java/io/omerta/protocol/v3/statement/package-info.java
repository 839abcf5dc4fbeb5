/**
 * Statements as they are signed and sent. {@link io.omerta.protocol.v3.statement.Reader} turns bytes into a {@link
 * io.omerta.protocol.v3.statement.Statement}, which gives the fact that the ledger takes; {@link
 * io.omerta.protocol.v3.statement.Author} signs new ones. Locks and closings are those of the sessions, unchanged.
 *
 * <p>Imports {@code ledger}.
 */
@NullMarked
package io.omerta.protocol.v3.statement;

import org.jspecify.annotations.NullMarked;
