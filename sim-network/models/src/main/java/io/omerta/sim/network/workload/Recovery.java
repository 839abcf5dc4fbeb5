package io.omerta.sim.network.workload;

import org.apiguardian.api.API;

/**
 * What is asked of a network when everything that went wrong has ended: every session that begins then comes to its end. Some
 * begin for that purpose.
 *
 * @param healedNanos virtual time from which on nothing goes wrong any more
 * @param sessions that begin from then on, beside those that the workload begins anyway
 * @param intervalNanos between two of them
 */
@API(status = API.Status.STABLE)
public record Recovery(long healedNanos, int sessions, long intervalNanos) {}
