/**
 * Runs one protocol machine in real time: a thread that gives it inputs one after another, timers, and a journal that is on
 * the disk before anything that follows from it leaves. Keeps the same contract as the simulated host. A node's periodic
 * work outside the machine is {@link io.omerta.node.host.Recurring}.
 *
 * <p>Imports {@code protocol.host} and {@code protocol.chain} for the journal, and {@code node.share}.
 */
@NullMarked
package io.omerta.node.host;

import org.jspecify.annotations.NullMarked;
