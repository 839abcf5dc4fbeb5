/**
 * Attackers who have the network but no node and no key: they hear what honest nodes send, and send what they like. They
 * know the encoding of messages, and nothing of what runs on the nodes.
 */
@NullMarked
package io.omerta.sim.network.session.wire;

import org.jspecify.annotations.NullMarked;
