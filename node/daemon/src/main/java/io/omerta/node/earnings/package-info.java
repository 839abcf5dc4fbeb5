/**
 * What a node remembers of its trade for its owner, beyond what the ledger keeps: recent rentals, hours per day, and its price. No decision of the node depends on it.
 */
@NullMarked
package io.omerta.node.earnings;

import org.jspecify.annotations.NullMarked;
