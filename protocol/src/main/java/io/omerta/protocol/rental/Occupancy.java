package io.omerta.protocol.rental;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A provider's decisions about its places: which VM gets notice, when it ends, and for whom a freed place is held. VMs and members
 * are opaque names. Mutable; all times are in milliseconds.
 *
 * <p>Members with the fewest VMs come first, then those who have waited longest, and a member whose VM ends goes to the back. So
 * nobody without a VM is overtaken twice by the same member, other than an owner with priority.
 */
public final class Occupancy {
    /** A wait lapses unless it is repeated within this time. */
    public static final long WAIT_MILLIS = 60_000;

    /** How long a free place is held for the member whose turn it is. */
    public static final long HOLD_MILLIS = 60_000;

    /** How long a member that has not taken its place cannot wait: it could otherwise keep the place empty for good. */
    public static final long BARRED_MILLIS = 600_000;

    public static final int WAITING_MAX = 256;

    private static final long NEVER = Long.MAX_VALUE;

    /**
     * What the owner has set.
     *
     * @param noticeMillis the notice before the owner's own use
     * @param turnMillis how long a VM runs before it is asked to make room; 0 for no turns
     * @param turnNoticeMillis how long it may then go on, to finish its task
     * @param ownerFirst whether other members' VMs end when the owner waits
     */
    public record Rules(long noticeMillis, long turnMillis, long turnNoticeMillis, boolean ownerFirst) {
        /** The notice leaves five of thirty seconds for removing the VM. */
        public static final Rules DEFAULT = new Rules(25_000, 0, 12 * 3_600_000, false);
    }

    /** What the provider does now. */
    public sealed interface Step {
        /** Tell the consumer; it replaces an earlier notice. */
        record Give(String vm, String consumer, Notice notice) implements Step {}

        /** Tell the consumer that the VM goes on. */
        record Withdraw(String vm, String consumer) implements Step {}

        /** Remove the VM, and call {@link Occupancy#gone}. */
        record End(String vm, String consumer, Notice.Reason reason) implements Step {}
    }

    private static final class Vm {
        final String id;
        final String consumer;
        long runsSinceMillis = NEVER;
        long askedMillis;
        boolean isUnheard;
        boolean isEnding;

        @Nullable
        Notice notice;

        @Nullable
        Notice told;

        Vm(String id, String consumer) {
            this.id = id;
            this.consumer = consumer;
        }

        boolean runs() {
            return runsSinceMillis != NEVER;
        }

        boolean leavesSoon() {
            return isEnding || (notice != null && notice.isUrgent());
        }
    }

    private static final class Waiter {
        final String member;
        long heardMillis;
        long heldSinceMillis = NEVER;

        Waiter(String member) {
            this.member = member;
        }

        boolean isHeld() {
            return heldSinceMillis != NEVER;
        }
    }

    private final String owner;
    private final Map<String, Vm> vms = new LinkedHashMap<>();
    private final Map<String, Waiter> waiters = new LinkedHashMap<>();
    private final Map<String, Long> barredUntilMillis = new TreeMap<>();
    private Rules rules = Rules.DEFAULT;

    public Occupancy(String owner) {
        this.owner = owner;
    }

    /** A place is reserved, which ends its consumer's wait. */
    public void taken(String vm, String consumer) {
        vms.putIfAbsent(vm, new Vm(vm, consumer));
        waiters.remove(consumer);
    }

    /** The VM's turn counts from the first such call. */
    public void runs(String vm, long nowMillis) {
        Vm known = vms.get(vm);
        if (known != null && !known.runs()) {
            known.runsSinceMillis = nowMillis;
        }
    }

    public void gone(String vm) {
        Vm known = vms.remove(vm);
        Waiter waiter = known == null ? null : waiters.remove(known.consumer);
        if (waiter != null) {
            waiters.put(waiter.member, waiter);
        }
    }

    /** A member wants a VM, or another one. False if it gets no place in the queue. */
    public boolean waits(String consumer, long nowMillis, Rules now) {
        rules = now;
        boolean isFull = waiters.size() >= WAITING_MAX && !waiters.containsKey(consumer);
        boolean isBarred = barredUntilMillis.getOrDefault(consumer, Long.MIN_VALUE) > nowMillis;
        if (!comesFirst(consumer) && (rules.turnMillis() == 0 || isFull || isBarred)) {
            return false;
        }
        waiters.computeIfAbsent(consumer, Waiter::new).heardMillis = nowMillis;
        return true;
    }

    public void leaves(String consumer) {
        waiters.remove(consumer);
    }

    /** Gives notice. The end of a VM that has one already is never put off. */
    public void reclaim(String vm, Notice.Reason reason, long endMillis) {
        Vm known = vms.get(vm);
        if (known == null || known.isEnding) {
            return;
        }
        Notice earlier = known.notice;
        if (earlier == null || !earlier.isUrgent() || endMillis < earlier.endMillis()) {
            known.notice = new Notice(reason, Math.min(endMillis, earlier == null ? NEVER : earlier.endMillis()));
        }
    }

    /** The consumer cannot be told, so an urgent notice would only keep the owner waiting. */
    public void unheard(String vm) {
        Vm known = vms.get(vm);
        if (known != null && known.leavesSoon()) {
            known.isUnheard = true;
        }
    }

    /**
     * To be called every second or so, and after each change.
     *
     * @param places how many VMs there may be at once
     */
    public List<Step> decide(long nowMillis, int places, Rules now) {
        rules = now;
        dropLapsed(nowMillis);
        List<Waiter> unserved = hold(nowMillis, places);
        // A VM beyond the places frees none by leaving.
        long coming = vms.values().stream().filter(Vm::leavesSoon).count() - Math.max(0, vms.size() - places);
        if (places > 0 && coming <= 0 && !unserved.isEmpty() && comesFirst(unserved.get(0).member)) {
            makeRoomForOwner(nowMillis);
            coming++;
        }
        askForTurns(
                unserved.stream()
                        .skip(Math.max(0, coming))
                        .filter(waiter -> places > 0 && rules.turnMillis() > 0)
                        .toList(),
                nowMillis);
        List<Step> steps = new ArrayList<>();
        vms.values().forEach(vm -> step(vm, nowMillis).ifPresent(steps::add));
        return steps;
    }

    private boolean comesFirst(String member) {
        return rules.ownerFirst() && member.equals(owner);
    }

    private void dropLapsed(long nowMillis) {
        barredUntilMillis.values().removeIf(until -> until <= nowMillis);
        for (Waiter waiter : List.copyOf(waiters.values())) {
            boolean hasMissed = waiter.isHeld() && nowMillis - waiter.heldSinceMillis > HOLD_MILLIS;
            if (hasMissed
                    || nowMillis - waiter.heardMillis > WAIT_MILLIS
                    || (rules.turnMillis() == 0 && !comesFirst(waiter.member))) {
                waiters.remove(waiter.member);
            }
            if (hasMissed && barredUntilMillis.size() < WAITING_MAX) {
                barredUntilMillis.put(waiter.member, nowMillis + BARRED_MILLIS);
            }
        }
    }

    /** Holds the free places for the first in the queue, and returns the others. */
    private List<Waiter> hold(long nowMillis, int places) {
        List<Waiter> queue = queue();
        int held = Math.min(queue.size(), Math.max(0, places - vms.size()));
        for (int i = 0; i < queue.size(); i++) {
            Waiter waiter = queue.get(i);
            waiter.heldSinceMillis = i < held ? Math.min(waiter.heldSinceMillis, nowMillis) : NEVER;
        }
        return queue.subList(held, queue.size());
    }

    private List<Waiter> queue() {
        Map<String, Integer> counts = counts();
        return waiters.values().stream()
                .sorted(Comparator.comparingInt(
                        waiter -> comesFirst(waiter.member) ? -1 : counts.getOrDefault(waiter.member, 0)))
                .toList();
    }

    private Map<String, Integer> counts() {
        Map<String, Integer> counts = new TreeMap<>();
        vms.values().forEach(vm -> counts.merge(vm.consumer, 1, Integer::sum));
        return counts;
    }

    /** Takes the VM that has least to lose, of the member that has most. */
    private void makeRoomForOwner(long nowMillis) {
        Map<String, Integer> counts = counts();
        vms.values().stream()
                .filter(vm -> !vm.consumer.equals(owner) && !vm.leavesSoon())
                .max(Comparator.<Vm>comparingInt(vm -> counts.getOrDefault(vm.consumer, 0))
                        .thenComparingLong(vm -> vm.runsSinceMillis))
                .ifPresent(vm -> reclaim(vm.id, Notice.Reason.OWN_USE, nowMillis + rules.noticeMillis()));
    }

    /** Asks one VM for each waiter, and one more for each turn that passes in vain. Other turn notices are withdrawn. */
    private void askForTurns(List<Waiter> unserved, long nowMillis) {
        Map<String, Integer> counts = counts();
        List<Vm> due = new ArrayList<>(vms.values().stream()
                .filter(vm -> !vm.leavesSoon()
                        && !comesFirst(vm.consumer)
                        && vm.runs()
                        && nowMillis - vm.runsSinceMillis >= rules.turnMillis())
                .toList());
        List<Vm> asked = new ArrayList<>();
        for (Waiter waiter : unserved) {
            int own = counts.getOrDefault(waiter.member, 0);
            List<Vm> candidates = due.stream()
                    .filter(vm -> counts.getOrDefault(vm.consumer, 0) > own)
                    .sorted(Comparator.<Vm>comparingLong(vm -> vm.notice == null ? NEVER : vm.askedMillis)
                            .thenComparingInt(vm -> -counts.getOrDefault(vm.consumer, 0))
                            .thenComparingLong(vm -> vm.runsSinceMillis))
                    .toList();
            for (Vm vm : candidates) {
                if (vm.notice == null) {
                    vm.notice = new Notice(Notice.Reason.TURN, nowMillis + rules.turnNoticeMillis());
                    vm.askedMillis = nowMillis;
                }
                due.remove(vm);
                asked.add(vm);
                if (nowMillis - vm.askedMillis < rules.turnMillis()) {
                    counts.merge(vm.consumer, -1, Integer::sum);
                    break;
                }
            }
        }
        vms.values().stream()
                .filter(vm -> !vm.leavesSoon() && !asked.contains(vm))
                .forEach(vm -> vm.notice = null);
    }

    private static Optional<Step> step(Vm vm, long nowMillis) {
        Notice notice = vm.notice;
        Notice told = vm.told;
        vm.told = notice;
        if (notice == null) {
            return told == null ? Optional.empty() : Optional.of(new Step.Withdraw(vm.id, vm.consumer));
        }
        if (vm.isEnding) {
            return Optional.empty();
        }
        // A VM that does not run yet has nothing to save.
        if (nowMillis >= notice.endMillis() || vm.isUnheard || !vm.runs()) {
            vm.isEnding = true;
            return Optional.of(new Step.End(vm.id, vm.consumer, notice.reason()));
        }
        return notice.equals(told) ? Optional.empty() : Optional.of(new Step.Give(vm.id, vm.consumer, notice));
    }

    /** The places that a member can reserve now: those that are free, and not held for others. */
    public int free(String consumer, int places) {
        int free = Math.max(0, places - vms.size());
        if (comesFirst(consumer)) {
            return free;
        }
        return free
                - (int) queue().stream()
                        .limit(free)
                        .filter(waiter -> !waiter.member.equals(consumer))
                        .count();
    }

    public Optional<Notice> notice(String vm) {
        return Optional.ofNullable(vms.get(vm)).map(known -> known.notice);
    }

    /** The members that wait, the next one first. */
    public List<String> waiting() {
        return queue().stream().map(waiter -> waiter.member).toList();
    }
}
