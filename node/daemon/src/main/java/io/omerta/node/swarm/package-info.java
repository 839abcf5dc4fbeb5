/**
 * Jobs of many tasks on machines of many providers: which task runs where, what becomes of it when its machine is lost, and what is
 * known of all that after a crash. Machines are behind {@link io.omerta.node.swarm.Fleet}; nothing here knows how they are rented
 * or reached.
 *
 * <p>Imports {@code protocol.wire}, {@code node.file}, Jackson and Commons Compress.
 */
@NullMarked
package io.omerta.node.swarm;

import org.jspecify.annotations.NullMarked;
