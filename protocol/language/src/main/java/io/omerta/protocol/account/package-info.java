/** What a chain says of its owner, for the built-in function {@code CHAIN_STATE_AT}. */
@NullMarked
package io.omerta.protocol.account;

import org.jspecify.annotations.NullMarked;
