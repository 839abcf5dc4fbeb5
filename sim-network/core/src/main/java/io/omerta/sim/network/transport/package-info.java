/**
 * A reliable, ordered transport in the manner of TCP Reno with selective acknowledgements, simulated packet by packet. It knows the
 * network only as a {@link io.omerta.sim.network.transport.Wire}.
 */
@NullMarked
package io.omerta.sim.network.transport;

import org.jspecify.annotations.NullMarked;
