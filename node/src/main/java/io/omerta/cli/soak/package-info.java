/**
 * A devnet under payments, rentals and kills, and the check that no payment is lost or doubled.
 *
 * <p>Imports {@code node.devnet} with what it rests on, and starts a node's process as {@code omerta node start --detach} does.
 */
@NullMarked
package io.omerta.cli.soak;

import org.jspecify.annotations.NullMarked;
