/**
 * The history of each peer as a chain of blocks that it alone signs: how a chain grows, and how a stranger verifies a part of
 * it. Imports only {@code
 * io.omerta.protocol.wire} and {@code io.omerta.protocol.crypto}; knows nothing of what the blocks mean.
 */
@NullMarked
package io.omerta.protocol.chain;

import org.jspecify.annotations.NullMarked;
