package io.omerta.sim.network;

import org.apiguardian.api.API;

/**
 * An estimate of how long messages would have waited for busy links, in a network without contention.
 *
 * @param meanNanos mean wait of a message
 * @param longestNanos longest wait
 * @param from sender of the message that would have waited longest
 * @param to its receiver
 */
@API(status = API.Status.STABLE)
public record SkippedQueueing(double meanNanos, long longestNanos, int from, int to) {}
