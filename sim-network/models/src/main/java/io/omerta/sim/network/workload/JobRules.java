package io.omerta.sim.network.workload;

import org.apiguardian.api.API;

/**
 * The scheduling options of a simulated batch job.
 *
 * @param microsMax the spending limit; {@link Long#MAX_VALUE} for none
 * @param tries lost VMs that end a task; 0 for a live job's default under a spending limit, and otherwise for no bound
 * @param verifyShare of the tasks that are repeated at another provider
 * @param repeatsSlow whether an idle VM repeats the slowest task
 * @param repeatsFailed whether a task that ran and failed runs again at another provider
 * @param reroutes false for a control run in which failing providers keep getting tasks
 * @param sharing who else wants its providers
 */
@API(status = API.Status.STABLE)
public record JobRules(
        long microsMax,
        int tries,
        double verifyShare,
        boolean repeatsSlow,
        boolean repeatsFailed,
        boolean reroutes,
        JobSharing sharing) {
    public static final JobRules DEFAULT = new JobRules(Long.MAX_VALUE, 0, 0, false, false, true);

    /** For a job that has its providers to itself. */
    public JobRules(
            long microsMax,
            int tries,
            double verifyShare,
            boolean repeatsSlow,
            boolean repeatsFailed,
            boolean reroutes) {
        this(microsMax, tries, verifyShare, repeatsSlow, repeatsFailed, reroutes, JobSharing.NONE);
    }
}
