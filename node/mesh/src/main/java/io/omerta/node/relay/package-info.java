/**
 * Relaying for peers that cannot reach each other: who may have what carried, how fast and how much. Knows nothing of
 * sockets, addresses or keys. Imports only {@code protocol.wire}.
 */
@NullMarked
package io.omerta.node.relay;

import org.jspecify.annotations.NullMarked;
