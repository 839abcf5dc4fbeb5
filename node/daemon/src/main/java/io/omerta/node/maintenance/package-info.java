/**
 * Work on a node's folder that needs no running node: backup and restore, examination, repair, export of the history,
 * and replay.
 *
 * <p>Imports {@code node.folder}, {@code node.ledger}, {@code node.migration}, {@code node.neighbours} and the socket's
 * client. No part of a running node imports it.
 */
@NullMarked
package io.omerta.node.maintenance;

import org.jspecify.annotations.NullMarked;
