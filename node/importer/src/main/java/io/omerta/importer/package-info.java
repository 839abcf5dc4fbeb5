/**
 * Reads what nodes of protocols v1 and v2 have stored, and works out what they bring to the present protocol.
 *
 * <p>{@link io.omerta.importer.Importer} is the entry. The old transactions, which are resources here, rebuild a node's chain from the inputs
 * of its sessions; {@code OldLedger} rebuilds its balances from the statements that it heard. Nothing here uses a file, a clock or a thread.
 *
 * <p>Imports only {@code protocol}.
 */
@NullMarked
package io.omerta.importer;

import org.jspecify.annotations.NullMarked;
