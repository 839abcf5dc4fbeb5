/**
 * A network's first member list, its keys, and what an owner orders about members. Listing tells unfamiliar members from Sybil
 * identities. The package {@code v3.ledger} works out who is listed and who holds the offices.
 *
 * <p>Imports {@code chain}, {@code crypto}, {@code host}, {@code session} and {@code wire}.
 */
@NullMarked
package io.omerta.protocol.members;

import org.jspecify.annotations.NullMarked;
