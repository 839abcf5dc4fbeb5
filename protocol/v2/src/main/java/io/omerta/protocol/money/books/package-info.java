/**
 * The balances of protocol v2: what one peer makes of the statements that it has heard, and of how long it has held them.
 *
 * <p>{@link io.omerta.protocol.money.books.Books} is the entry point. The rules are in {@code docs/money-v2.md}.
 */
@NullMarked
package io.omerta.protocol.money.books;

import org.jspecify.annotations.NullMarked;
