package io.omerta.sim.network.measured;

import io.omerta.sim.network.region.NetworkPreset;
import java.util.List;

/**
 * A preset with what its files left open.
 *
 * @param guessedLocalDelays keys of the hosts for which nothing gives the delay between two nodes at that host
 */
public record SuppliedPreset(NetworkPreset preset, List<String> guessedLocalDelays) {}
