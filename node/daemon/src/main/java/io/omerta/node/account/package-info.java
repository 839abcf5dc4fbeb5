/**
 * A node's own account: paying, trust limits, and the answers of {@code wallet} and {@code earnings}.
 *
 * <p>Imports {@code node.membership}, {@code node.ledger}, {@code node.wallet} and {@code node.earnings}. It sees the
 * running node as an {@code AccountHolder}.
 */
@NullMarked
package io.omerta.node.account;

import org.jspecify.annotations.NullMarked;
