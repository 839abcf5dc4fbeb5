package io.omerta.protocol.job;

/**
 * A provider whose VMs suit a job.
 *
 * @param name of the provider in messages
 * @param free VMs that it would rent out now; may be 0
 * @param micros the most that one of them costs without an extension
 */
public record VmOffer(
        String provider, String name, long free, long micros, boolean isAccelerated, ProviderRecord record) {}
