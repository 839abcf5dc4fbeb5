/**
 * The money of a node as its owner reads and writes it: amounts in words, what the wallet shows, and money that is given away.
 *
 * <p>Imports {@code node.peer} and {@code protocol}.
 */
@NullMarked
package io.omerta.node.wallet;

import org.jspecify.annotations.NullMarked;
