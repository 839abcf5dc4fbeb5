package io.omerta.sim.network.session;

import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.workload.BadProviders;
import io.omerta.sim.network.workload.JobSharing;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.SessionsSpec.Job;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The batch jobs of a run, with their consumers and providers. The metrics of a job are those of the first. */
final class SimulatedJobs {
    private static final double MICROS = 1e6;
    private static final double MINUTE_NANOS = 60e9;

    private final JobWorld world;
    private final RandomStreams streams;
    private final List<JobRun> jobs = new ArrayList<>();
    private final List<Integer> providers;

    /** Whether any provider can ask for a VM back, or any job can find one taken. */
    private final boolean isShared;

    SimulatedJobs(
            SessionsSpec spec,
            Job first,
            Network network,
            SessionPopulation population,
            SessionOwners owners,
            MachineLives machines,
            MachineReach reach,
            RandomStreams streams) {
        JobSharing sharing = first.rules().sharing();
        JobTimers timers = new JobTimers(network.kernel());
        List<Integer> known = population.providersOf(network.population().indexOf(first.consumer()));
        JobProviders kinds = new JobProviders(known, first.badProviders(), streams);
        this.world = new JobWorld(
                spec, spec.ruleSet(), network, owners, machines, reach, timers, kinds, new JobPlaces(sharing, timers));
        this.streams = streams;
        this.isShared = !sharing.others().isEmpty()
                || sharing.lentNanos() > 0
                || first.badProviders().kinds().contains(BadProviders.Kind.ABUSES_NOTICES);
        Map<Integer, JobAccount> accounts = new TreeMap<>();
        for (JobRun.Order order : orders(first)) {
            JobAccount account = accounts.computeIfAbsent(
                    network.population().indexOf(order.job().consumer()),
                    node -> new JobAccount(
                            node, world, kinds.offering(population.providersOf(node)), sharing.recordsNotices()));
            jobs.add(new JobRun(world, account, order, isShared, streams, this::stopIfOver));
        }
        accounts.values().forEach(this::own);
        this.providers = accounts.keySet().stream()
                .flatMap(node -> kinds.offering(population.providersOf(node)).stream())
                .distinct()
                .sorted()
                .toList();
        providers.forEach(owners::provideFor);
    }

    private static List<JobRun.Order> orders(Job first) {
        List<JobRun.Order> orders = new ArrayList<>(List.of(new JobRun.Order(0, 0, first)));
        for (JobSharing.Other other : first.rules().sharing().others()) {
            Job job = new Job(
                    other.consumer(),
                    other.tasks(),
                    other.workNanos(),
                    other.machines(),
                    first.checkpointNanos(),
                    first.savingNanos(),
                    first.spread(),
                    first.rules(),
                    first.badProviders());
            orders.add(new JobRun.Order(orders.size(), other.atNanos(), job));
        }
        return orders;
    }

    private void own(JobAccount account) {
        JobOwner owner = new JobOwner(
                world,
                account,
                jobs.stream()
                        .filter(job -> job.node() == account.node)
                        .sorted(Comparator.comparingLong(JobRun::submittedNanos))
                        .toList());
        world.network().addLifecycle(owner);
        world.owners().leave(account.node, owner);
    }

    void start() {
        if (isShared) {
            world.places().begin(providers, streams);
        }
    }

    /** A node has not taken the command for a lock. */
    void neverLocks(Hash session) {
        jobs.forEach(job -> job.neverLocks(session));
    }

    private void stopIfOver() {
        if (isOver()) {
            world.network().kernel().stop();
        }
    }

    /** Whether all jobs have ended, and every VM is given back and paid for. */
    boolean isOver() {
        return jobs.stream().allMatch(JobRun::isOver);
    }

    /** What the run had no time for. */
    String undone() {
        long tasks = jobs.stream().mapToLong(job -> job.metrics().tasks).sum();
        return Undone.of(tasks - jobs.stream().mapToLong(JobRun::undone).sum(), tasks, "tasks");
    }

    Panel panel() {
        return jobs.get(0).metrics().panel();
    }

    /** What a study of shared providers is about. Those metrics come late among the sessions' own, where a summary omits them. */
    List<String> lead() {
        List<String> lead = new ArrayList<>();
        if (jobs.size() > 1) {
            lead.addAll(List.of("job.others_wait", "job.others_wait_max"));
        }
        if (isShared) {
            lead.addAll(
                    List.of("job.time", "job.cost", "job.work_lost", "job.done", "job.failed", "job.notices", "job"));
        }
        if (providers.stream().anyMatch(world.providers()::abusesNotices)) {
            lead.addAll(List.of("job.abuser_income", "job.provider_income"));
        }
        return lead;
    }

    List<Observation> observations() {
        List<Observation> all = new ArrayList<>(jobs.get(0).metrics().observations());
        if (jobs.size() > 1) {
            long served = jobs.stream().skip(1).filter(JobRun::hasHadAVm).count();
            long ended = jobs.stream().skip(1).filter(JobRun::hasEnded).count();
            DoubleSummaryStatistics waits = ofOthers(JobRun::waitedNanos);
            int others = jobs.size() - 1;
            all.add(new Observation(
                            "job.others_wait", "other jobs' mean wait for a working VM", "min", waits.getAverage())
                    .ofFinished(served, others));
            all.add(new Observation("job.others_wait_max", "their longest wait for a working VM", "min", waits.getMax())
                    .ofFinished(served, others));
            all.add(new Observation(
                            "job.others_time",
                            "their mean time from submission to end",
                            "min",
                            ofOthers(JobRun::tookNanos).getAverage())
                    .ofFinished(ended, others));
        }
        if (isShared) {
            all.add(Observation.count(
                    "job.notices", "urgent notices", world.places().notices()));
            all.add(Observation.count(
                    "job.turns", "requests to make way", world.places().turns()));
            all.add(new Observation(
                    "job.abuser_income", "income of a provider that abuses notices", "cr", income(true)));
            all.add(new Observation("job.provider_income", "income of any other provider", "cr", income(false)));
        }
        return all;
    }

    private DoubleSummaryStatistics ofOthers(ToDoubleFunction<JobRun> nanos) {
        return jobs.stream()
                .skip(1)
                .mapToDouble(job -> nanos.applyAsDouble(job) / MINUTE_NANOS)
                .summaryStatistics();
    }

    /** The mean, from all jobs; 0 if there is no such provider. */
    private double income(boolean ofAbusers) {
        return providers.stream()
                        .filter(provider -> world.providers().abusesNotices(provider) == ofAbusers)
                        .mapToLong(world.places()::earnedMicros)
                        .average()
                        .orElse(0)
                / MICROS;
    }
}
