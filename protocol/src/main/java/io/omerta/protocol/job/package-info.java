/**
 * The scheduler of batch jobs, for live and simulated nodes alike: {@link io.omerta.protocol.job.Scheduler} turns events and the time
 * into actions. Providers and VMs are opaque names. Imports nothing else of Omerta.
 */
@NullMarked
package io.omerta.protocol.job;

import org.jspecify.annotations.NullMarked;
