package io.omerta.protocol.job;

import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.rental.Occupancy;
import java.util.Map;
import java.util.TreeMap;

/** The places of a provider that runs the real {@link Occupancy}, shared by the {@link FakeHost}s of several members. */
final class FakePlaces {
    final Occupancy occupancy = new Occupancy("owner");
    final int count;
    Occupancy.Rules rules = Occupancy.Rules.DEFAULT;
    boolean isPaused;

    /** False if its offer stays during a pause, without a free VM. */
    boolean withdrawsOffer = true;

    /** False for a provider that forgets to end a VM after its notice. */
    boolean endsVms = true;

    int notices;
    int turns;

    private final Map<String, FakeHost> hosts = new TreeMap<>();

    FakePlaces(int count, long turnMillis) {
        this.count = count;
        this.rules = new Occupancy.Rules(rules.noticeMillis(), turnMillis, rules.turnNoticeMillis(), false);
    }

    int free(FakeHost host) {
        return occupancy.free(host.name, isPaused ? 0 : count);
    }

    boolean offers() {
        return !isPaused || !withdrawsOffer;
    }

    void take(String vm, FakeHost host) {
        occupancy.taken(vm, host.name);
        hosts.put(vm, host);
    }

    void gone(String vm) {
        occupancy.gone(vm);
        hosts.remove(vm);
    }

    boolean isEmpty() {
        return hosts.isEmpty();
    }

    /** The owner takes the computer back for a while. */
    void pause(FakeHost clock, long noticeMillis, long pauseMillis) {
        isPaused = true;
        clock.after(pauseMillis, () -> isPaused = false);
        hosts.keySet().forEach(vm -> occupancy.reclaim(vm, Notice.Reason.OWNER, clock.now + noticeMillis));
        decide(clock);
    }

    void decide(FakeHost clock) {
        for (Occupancy.Step step : occupancy.decide(clock.now, isPaused ? 0 : count, rules)) {
            if (step instanceof Occupancy.Step.Give give && hosts.containsKey(give.vm())) {
                notices += give.notice().isUrgent() ? 1 : 0;
                turns += give.notice().isUrgent() ? 0 : 1;
                clock.after(give.notice().endMillis() - clock.now, () -> decide(clock));
                hosts.get(give.vm()).notice(give.vm(), give.notice());
            } else if (step instanceof Occupancy.Step.Withdraw back && hosts.containsKey(back.vm())) {
                hosts.get(back.vm()).notice(back.vm(), null);
            } else if (step instanceof Occupancy.Step.End end && endsVms && hosts.containsKey(end.vm())) {
                hosts.get(end.vm()).takeBack(end.vm(), new Notice(end.reason(), clock.now));
            }
        }
    }
}
