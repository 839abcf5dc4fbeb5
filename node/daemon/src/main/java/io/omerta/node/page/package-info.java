/**
 * The owner's page in a browser: its server, and what it asks of a node. It is a client of the node's sockets, as the commands are.
 *
 * <p>Imports {@code node.folder}, {@code node.market}, {@code node.ops}, {@code node.swarm} and the socket's client. No part of the node imports it.
 */
@NullMarked
package io.omerta.node.page;

import org.jspecify.annotations.NullMarked;
