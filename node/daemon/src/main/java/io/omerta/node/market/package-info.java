/**
 * A node as a trader of VMs: whether it offers them and at what price, how it ranks providers, and what it notes of its
 * rentals.
 *
 * <p>Imports {@code node.rent}, {@code node.earnings}, {@code node.availability}, {@code node.membership} and what they
 * rest on.
 */
@NullMarked
package io.omerta.node.market;

import org.jspecify.annotations.NullMarked;
