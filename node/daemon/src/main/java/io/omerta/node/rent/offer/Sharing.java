package io.omerta.node.rent.offer;

import io.omerta.protocol.rental.Occupancy;

/**
 * How a provider's owner shares the computer among consumers.
 *
 * @param inputCacheBytes space for the inputs that consumers ask it to keep
 */
public record Sharing(Occupancy.Rules rules, long inputCacheBytes) {
    public static final Sharing DEFAULT = new Sharing(Occupancy.Rules.DEFAULT, 0);
}
