/**
 * The money of version 2: what accounts, providers and witnesses have signed, what one peer makes of it from what it has heard
 * and for how long, whom it believes, and when it therefore begins to serve.
 *
 * <p>{@link io.omerta.protocol.money.Books} is the door. All amounts are whole micro-credits and all times whole seconds; no
 * rule counts names, because names are free. The rules are looked up in {@code protocol/docs/money.md}. Imports {@code wire}.
 */
@NullMarked
package io.omerta.protocol.money;

import org.jspecify.annotations.NullMarked;
