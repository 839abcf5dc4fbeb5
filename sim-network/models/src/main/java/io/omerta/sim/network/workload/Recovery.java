package io.omerta.sim.network.workload;

import org.apiguardian.api.API;

/**
 * The phase after the last fault, in which a workload must make progress: every piece of work that begins then comes to its end. Some
 * begin for that purpose.
 *
 * @param healedNanos virtual time from which on nothing goes wrong any more
 * @param sessions pieces of work that begin from then on, beside those that the workload begins anyway
 * @param intervalNanos between two of them
 */
@API(status = API.Status.STABLE)
public record Recovery(long healedNanos, int sessions, long intervalNanos) {}
