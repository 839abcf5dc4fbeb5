package io.omerta.sim.network.measured;

/**
 * A measured host, or a vertex of a topology.
 *
 * @param upload bits per second, 0 if not known
 * @param download the same
 * @param loss probability that its own link loses a message
 */
public record Host(String name, long upload, long download, double loss) {}
