/**
 * The member list: the identities that a network's steward has admitted, signed by it and compared between neighbours. It tells
 * unfamiliar members from Sybil identities. It gives no trust and moves no money.
 *
 * <p>Imports {@code chain}, {@code crypto}, {@code host}, {@code session} and {@code wire}.
 */
@NullMarked
package io.omerta.protocol.members;

import org.jspecify.annotations.NullMarked;
