/**
 * The host side of sessions: one node's machine that runs the machines of all its sessions, admits their messages, seals
 * what they send, appends to the node's chain, answers what they ask, and restores them from its journal. Knows no
 * transaction by name.
 *
 * <p>Imports {@code machine}, {@code envelope}, {@code chain}, {@code account}, {@code health} and what they rest on.
 */
@NullMarked
package io.omerta.protocol.session;

import org.jspecify.annotations.NullMarked;
