/**
 * The one host of simulated full nodes. The workloads {@code sessions}, {@code club} and {@code plan} each make a {@code World}, act as the
 * owners of its nodes, and measure. This package knows none of them.
 */
@NullMarked
package io.omerta.sim.network.world;

import org.jspecify.annotations.NullMarked;
