package io.omerta.sim.network.session;

import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.Occupancy;
import io.omerta.sim.network.workload.JobSharing;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The one place that each provider has for the VMs of simulated jobs: the simulator's host of the live node's {@link Occupancy}.
 * Notices and waits are not simulated message by message.
 */
final class JobPlaces {
    /** How often providers decide, and consumers look, where they have to react to each other. */
    static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Told what a provider does with a VM. */
    interface Tenant {
        /** @param notice null if it is withdrawn */
        void noticed(@Nullable Notice notice);

        void ended(Notice notice);

        /** Whether the provider has deleted the VM or will not start it, which its consumer may not know. */
        boolean isGone();
    }

    private static final class Place {
        final Occupancy occupancy = new Occupancy("");
        final Map<String, Tenant> tenants = new TreeMap<>();
        int count = 1;
        long earnedMicros;
    }

    private final JobSharing sharing;
    private final JobTimers timers;
    private final Occupancy.Rules rules;
    private final Map<Integer, Place> places = new TreeMap<>();
    private int notices;
    private int turns;

    JobPlaces(JobSharing sharing, JobTimers timers) {
        this.sharing = sharing;
        this.timers = timers;
        this.rules = new Occupancy.Rules(
                TimeUnit.NANOSECONDS.toMillis(sharing.noticeNanos()),
                TimeUnit.NANOSECONDS.toMillis(sharing.turnNanos()),
                Occupancy.Rules.DEFAULT.turnNoticeMillis(),
                false);
    }

    private Place of(int provider) {
        return places.computeIfAbsent(provider, unused -> new Place());
    }

    /** Lets providers give notices and turns from now on. */
    void begin(List<Integer> providers, RandomStreams streams) {
        for (int provider : providers) {
            step(provider);
            if (sharing.lentNanos() > 0) {
                lend(provider, streams.stream("job.owners", provider));
            }
        }
    }

    private void step(int provider) {
        new TreeMap<>(of(provider).tenants).forEach((vm, tenant) -> {
            if (tenant.isGone()) {
                gone(provider, vm);
            }
        });
        decide(provider);
        timers.after(provider, STEP_NANOS, () -> step(provider));
    }

    private void lend(int provider, RandomStream times) {
        Place place = of(provider);
        place.count = 1;
        timers.after(provider, (long) (times.nextExponential() * sharing.lentNanos()), () -> {
            place.count = 0;
            List.copyOf(place.tenants.keySet()).forEach(vm -> reclaim(provider, vm));
            timers.after(provider, sharing.keptNanos(), () -> lend(provider, times));
        });
    }

    /** Gives notice, unless the VM is gone. */
    void reclaim(int provider, String vm) {
        of(provider).occupancy.reclaim(vm, Notice.Reason.OWNER, timers.nowMillis() + rules.noticeMillis());
        decide(provider);
        timers.after(provider, sharing.noticeNanos(), () -> decide(provider));
    }

    private void decide(int provider) {
        Place place = of(provider);
        for (Occupancy.Step step : place.occupancy.decide(timers.nowMillis(), place.count, rules)) {
            if (step instanceof Occupancy.Step.Give give && place.tenants.containsKey(give.vm())) {
                notices += give.notice().isUrgent() ? 1 : 0;
                turns += give.notice().isUrgent() ? 0 : 1;
                place.tenants.get(give.vm()).noticed(give.notice());
            } else if (step instanceof Occupancy.Step.Withdraw back && place.tenants.containsKey(back.vm())) {
                place.tenants.get(back.vm()).noticed(null);
            } else if (step instanceof Occupancy.Step.End end && place.tenants.containsKey(end.vm())) {
                Tenant tenant = place.tenants.get(end.vm());
                gone(provider, end.vm());
                tenant.ended(new Notice(end.reason(), timers.nowMillis()));
            }
        }
    }

    boolean offers(int provider) {
        return of(provider).count > 0;
    }

    int free(int provider, int consumer) {
        return of(provider).occupancy.free(Integer.toString(consumer), of(provider).count);
    }

    void waitAt(int provider, int consumer) {
        of(provider).occupancy.waits(Integer.toString(consumer), timers.nowMillis(), rules);
    }

    void take(int provider, int consumer, String vm, Tenant tenant) {
        of(provider).occupancy.taken(vm, Integer.toString(consumer));
        of(provider).tenants.put(vm, tenant);
    }

    void runs(int provider, String vm) {
        of(provider).occupancy.runs(vm, timers.nowMillis());
    }

    void gone(int provider, String vm) {
        of(provider).occupancy.gone(vm);
        of(provider).tenants.remove(vm);
    }

    void paid(int provider, long micros) {
        of(provider).earnedMicros += micros;
    }

    long earnedMicros(int provider) {
        return of(provider).earnedMicros;
    }

    int notices() {
        return notices;
    }

    int turns() {
        return turns;
    }
}
