/** Balances, escrows and trust scores of protocol v1, read from signed records. */
@NullMarked
package io.omerta.protocol.v1.account;

import org.jspecify.annotations.NullMarked;
