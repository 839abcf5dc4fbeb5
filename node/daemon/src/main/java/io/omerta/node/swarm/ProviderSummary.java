package io.omerta.node.swarm;

/**
 * What one provider did for a job.
 *
 * @param provider its short id
 * @param tasks attempts that ran to an end, repeats included
 * @param failures attempts that failed, in their setup too, or were lost with their VM
 * @param wrong results that were outvoted on a task that proved deterministic
 * @param medianMillis of the attempts that ran to an end
 * @param notices VMs that were given back on its request
 */
public record ProviderSummary(String provider, int tasks, long failures, long wrong, long medianMillis, long notices) {}
