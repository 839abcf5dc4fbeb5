/**
 * What carries messages between peers, as the rest of a node sees it: peers are known by their keys, and where they are on
 * the network is the link's own business. Imports only {@code protocol.wire}.
 */
@NullMarked
package io.omerta.node.link;

import org.jspecify.annotations.NullMarked;
