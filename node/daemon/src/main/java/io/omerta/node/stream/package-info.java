/**
 * Byte streams, datagrams and probes between a provider and a consumer, for one machine. They rest on messages that may be
 * lost and overtake each other, and outlive a path that is cut for as long as both nodes live. Nothing here reads a clock or
 * a socket: time and messages are passed in.
 *
 * <p>Imports nothing of ours.
 */
@NullMarked
package io.omerta.node.stream;

import org.jspecify.annotations.NullMarked;
