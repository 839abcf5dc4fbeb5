package io.omerta.sim.network.session;

import io.omerta.protocol.job.JobQueue;
import io.omerta.protocol.job.VmOffer;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.session.SessionKey;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.owner.NodeOwner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A consumer with batch jobs: the simulator's host of the live node's {@link JobQueue}. A sole job needs none, and starts at once. */
final class JobOwner implements NodeOwner, NodeLifecycle {
    private final JobWorld world;
    private final JobAccount account;
    private final List<JobRun> jobs;

    /** @param jobs in the order of their submission */
    JobOwner(JobWorld world, JobAccount account, List<JobRun> jobs) {
        this.world = world;
        this.account = account;
        this.jobs = jobs;
    }

    @Override
    public @Nullable Conduct conduct() {
        return null;
    }

    @Override
    public void begin() {
        jobs.forEach(job -> job.begin(jobs.size() == 1));
        if (jobs.size() > 1) {
            round();
        }
    }

    private void round() {
        if (world.network().isUp(account.node)) {
            List<JobRun> open = jobs.stream().filter(JobRun::isOpen).toList();
            open.forEach(JobRun::unloadIfDormant);
            List<VmOffer> offers = account.offers();
            List<JobQueue.Entry> entries =
                    open.stream().map(job -> job.entry(offers)).toList();
            List<JobQueue.Verdict> verdicts = JobQueue.decide(entries);
            for (int i = 0; i < open.size(); i++) {
                if (verdicts.get(i) == JobQueue.Verdict.START) {
                    open.get(i).load();
                } else if (verdicts.get(i) == JobQueue.Verdict.TAKEN) {
                    account.waitAt(entries.get(i).awaited(world.timers().nowMillis()));
                }
            }
        }
        world.timers().after(account.node, JobPlaces.STEP_NANOS, this::round);
    }

    @Override
    public void stepped(SessionKey key, MachineInput input, Outcome outcome) {
        jobs.forEach(job -> job.stepped(key, outcome));
    }

    @Override
    public void onCrash(int crashed, boolean durableStateLost) {
        if (crashed == account.node) {
            jobs.forEach(JobRun::crash);
        }
    }
}
