package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.TaskResult;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.random.RandomStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The progress of a simulated job's attempts, and the checkpoints that its consumer holds. An attempt advances while its VM works. */
final class JobWork {
    /** After which a broken setup or task fails. */
    private static final long FAILING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** An attempt on a VM. */
    record Run(JobAction.Start start, JobRental rental, Progress from, long workedBeforeNanos) {}

    /** @param error what a provider has falsified; empty for nothing */
    record Progress(long leftNanos, String error) {}

    /**
     * An attempt that has been signalled.
     *
     * @param nanos until it has exited or is killed
     * @param progress what it saves; null for nothing
     * @param unsavedNanos its work since its last regular checkpoint
     */
    record Saving(Run run, long nanos, @Nullable Progress progress, long unsavedNanos) {}

    private final Job job;
    private final MachineLives machines;
    private final JobProviders providers;
    private final JobMetrics metrics;
    private final long[] workNanos;
    private final Map<Integer, Progress> checkpoints = new TreeMap<>();
    private final Map<String, Run> runs = new LinkedHashMap<>();

    JobWork(Job job, MachineLives machines, JobProviders providers, JobMetrics metrics, RandomStream sizes) {
        this.job = job;
        this.machines = machines;
        this.providers = providers;
        this.metrics = metrics;
        this.workNanos = new long[job.tasks()];
        for (int task = 0; task < workNanos.length; task++) {
            workNanos[task] = Math.max(
                    1, job.workNanos() + (long) (job.workNanos() * job.spread() * (2 * sizes.nextDouble() - 1)));
        }
    }

    long workNanos(int task) {
        return workNanos[task];
    }

    Optional<Run> on(String vm) {
        return Optional.ofNullable(runs.get(vm));
    }

    Run start(JobAction.Start start, JobRental rental) {
        if (start.checkpoint() == JobAction.Checkpoint.DISCARD) {
            checkpoints.remove(start.task());
        }
        Progress from = checkpoints.getOrDefault(start.task(), new Progress(workNanos[start.task()], ""));
        Run run = new Run(start, rental, from, machines.workedNanos(rental.session));
        runs.put(rental.id, run);
        return run;
    }

    private long workedNanos(Run run) {
        return machines.workedNanos(run.rental.session) - run.workedBeforeNanos;
    }

    private boolean fails(Run run) {
        return providers.outcome(run.rental.provider) != TaskResult.Kind.SUCCEEDED;
    }

    private long checkpointsInAll(Run run) {
        return job.checkpointNanos() == 0 || fails(run) || run.start.checkpoint() == JobAction.Checkpoint.READ_ONLY
                ? 0
                : (run.from.leftNanos - 1) / job.checkpointNanos();
    }

    private double stepNanos(Run run) {
        return job.checkpointNanos() * providers.slowdown(run.rental.provider) + job.savingNanos();
    }

    private long checkpointsSoFar(Run run) {
        return Math.min(checkpointsInAll(run), (long) (workedNanos(run) / stepNanos(run)));
    }

    /** At most {@link Long#MAX_VALUE}. */
    private long lengthNanos(Run run) {
        return fails(run)
                ? FAILING_NANOS
                : (long) (run.from.leftNanos * providers.slowdown(run.rental.provider)
                        + (double) checkpointsInAll(run) * job.savingNanos());
    }

    long missingNanos(Run run) {
        return lengthNanos(run) - workedNanos(run);
    }

    private String error(Run run) {
        return run.from.error.isEmpty() ? providers.error(run.rental.provider) : run.from.error;
    }

    /** Stores the latest checkpoint, if there is a new one. */
    Optional<JobEvent> fetchCheckpoint(Run run) {
        long count = checkpointsSoFar(run);
        if (count == 0) {
            return Optional.empty();
        }
        return store(run, new Progress(run.from.leftNanos - count * job.checkpointNanos(), error(run)));
    }

    private Optional<JobEvent> store(Run run, Progress progress) {
        return progress.equals(checkpoints.put(run.start.task(), progress))
                ? Optional.empty()
                : Optional.of(new JobEvent.Checkpointed(run.rental.id, run.start.task(), run.start.attempt()));
    }

    /** A task with checkpoints saves one more, if the grace is long enough. Any other exits at once. */
    Saving interrupt(Run run, long graceNanos) {
        long regular = checkpointsSoFar(run);
        long unsavedNanos = unsavedNanos(run);
        stop(run);
        if (job.checkpointNanos() == 0 || fails(run) || run.start.checkpoint() == JobAction.Checkpoint.READ_ONLY) {
            return new Saving(run, 0, null, unsavedNanos);
        }
        boolean isInTime = job.savingNanos() <= graceNanos;
        long lastNanos =
                Math.min(job.checkpointNanos(), (long) (unsavedNanos / providers.slowdown(run.rental.provider)));
        long doneNanos = regular * job.checkpointNanos() + (isInTime ? lastNanos : 0);
        long nanos = Math.min(job.savingNanos(), graceNanos);
        metrics.savingNanos += nanos;
        return new Saving(
                run,
                nanos,
                doneNanos == 0 ? null : new Progress(Math.max(1, run.from.leftNanos - doneNanos), error(run)),
                isInTime && lastNanos > 0 ? 0 : unsavedNanos);
    }

    /** The time of a {@link Saving} is over. */
    Optional<JobEvent> saved(Saving saving, boolean arrives) {
        metrics.lostNanos += arrives ? saving.unsavedNanos : unsavedNanos(saving.run);
        return arrives && saving.progress != null ? store(saving.run, saving.progress) : Optional.empty();
    }

    private long unsavedNanos(Run run) {
        return workedNanos(run) - (long) (checkpointsSoFar(run) * stepNanos(run));
    }

    /** The digest of a right result is empty. */
    JobEvent.Ended end(Run run) {
        stop(run);
        return new JobEvent.Ended(
                run.rental.id,
                run.start.task(),
                run.start.attempt(),
                providers.outcome(run.rental.provider),
                fails(run) ? 1 : 0,
                TimeUnit.NANOSECONDS.toMillis(lengthNanos(run)),
                error(run),
                "");
    }

    void lose(Run run) {
        stop(run);
        metrics.lost++;
        metrics.lostNanos += unsavedNanos(run);
    }

    void stop(Run run) {
        runs.remove(run.rental.id);
        metrics.savingNanos += checkpointsSoFar(run) * job.savingNanos();
    }
}
