package io.omerta.protocol.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.job.JobSettings.Option;
import io.omerta.protocol.rental.Notice;
import io.omerta.protocol.risk.Risk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/** Runs a scheduler against fake VMs in virtual time. It keeps its own books, and checks every action against them. */
final class FakeHost {

    private static final long END_MILLIS = 10 * 86_400_000L;

    final Map<String, FakeProvider> providers = new LinkedHashMap<>();
    final List<Option> options = new ArrayList<>(List.of(Option.REROUTE, Option.SPARE_TRIES, Option.EXTEND));
    final Map<Integer, TaskState> saved = new TreeMap<>();
    final List<String> lines = new ArrayList<>();

    /** The providers at which each task's command has begun. */
    final Map<Integer, List<String>> begunAt = new TreeMap<>();

    String name = "";
    long tickMillis = 15_000;
    int tries = JobSettings.DEFAULT_TRIES;

    /** How long it takes from a signal until the checkpoint has arrived. */
    long savingMillis = 5_000;

    /** False for a consumer that takes the end of a notice for a crash. */
    boolean hearsNotices = true;

    boolean keepsRecords = true;
    boolean releasesVms = true;

    /** The work of all attempts that were interrupted or have ended. */
    long workedMillis;

    int tasks = 12;
    int vmsMax = 20;
    long microsMax = 1_000_000_000;
    long vmSeconds = 3_600;
    double verify;
    long checkpointMillis;
    IntToLongFunction workMillis = task -> 60_000;

    /** The output of an honest run. */
    IntFunction<String> output = task -> "";

    /** Before each action. */
    double crashChance;

    int crashesLeft;
    int crashes;
    boolean isOutOfMoney;
    long now;

    private final SplittableRandom random;
    private final long seed;
    private final World world;
    private final Map<String, Guest> guests = new LinkedHashMap<>();
    private final Map<Integer, Progress> checkpoints = new TreeMap<>();
    private final Set<Integer> published = new TreeSet<>();
    private Scheduler scheduler;
    private long paidMicros;

    /** The members that share a clock. */
    private static final class World {
        final PriorityQueue<Timer> timers =
                new PriorityQueue<>(Comparator.comparingLong(Timer::at).thenComparingLong(Timer::order));
        final List<FakeHost> hosts = new ArrayList<>();
        long serial;
    }

    private record Timer(long at, long order, Runnable action) {}

    private record Progress(long millis, String digest) {}

    private static final class Guest {
        final Deque<JobAction.Start> queue = new ArrayDeque<>();
        final Map<String, JobEvent.Ended> ends = new TreeMap<>();
        String id;
        FakeProvider provider;
        boolean isUp;
        long since;
        long seconds;
        Notice notice;
        Progress from;
        long begunAt;

        /** The attempt that was signalled; it does not run, and neither does any other. */
        JobAction.Start signalled;

        Progress saved;
    }

    FakeHost(long seed) {
        this(seed, new World());
    }

    /** Another member, whose job is submitted at a time and runs with this one's. */
    FakeHost member(String memberName, long atMillis) {
        FakeHost other = new FakeHost(seed + world.hosts.size(), world);
        other.name = memberName;
        after(atMillis, () -> {
            other.open();
            other.tick();
        });
        return other;
    }

    private FakeHost(long seed, World world) {
        this.world = world;
        world.hosts.add(this);
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    FakeProvider provider(String id) {
        return providers.computeIfAbsent(id, FakeProvider::new);
    }

    void after(long millis, Runnable action) {
        world.timers.add(new Timer(now + millis, world.serial++, action));
    }

    /** Runs until the jobs of all members are over and no VM is left. */
    void run() {
        open();
        tick();
        while (!world.hosts.stream().allMatch(host -> host.isOver() && host.guests.isEmpty())) {
            Timer next = world.timers.remove();
            world.hosts.forEach(host -> host.now = next.at);
            assertTrue(now < END_MILLIS, () -> "stuck with the VMs " + guests.keySet() + " at " + status());
            next.action.run();
        }
        world.timers.clear();
    }

    /** Null while the consumer is down. */
    JobStatus status() {
        return scheduler == null ? null : scheduler.status();
    }

    JobQueue.Stage stage() {
        return scheduler.stage();
    }

    boolean isOver() {
        return scheduler != null && scheduler.status().isOver();
    }

    int vms() {
        return guests.size();
    }

    void retry() {
        saved.replaceAll((task, state) -> state.retriedUnchanged());
        published.removeIf(task -> saved.get(task).end() == null);
        run();
    }

    List<TaskResult> results() {
        return saved.values().stream()
                .map(TaskState::end)
                .filter(end -> end != null)
                .toList();
    }

    long right() {
        return results().stream()
                .filter(end -> end.succeeded() && end.digest().isEmpty())
                .count();
    }

    long wrong() {
        return results().stream().filter(TaskResult::succeeded).count() - right();
    }

    int runs() {
        return begunAt.values().stream().mapToInt(List::size).sum();
    }

    private void open() {
        scheduler = new Scheduler(
                new JobSettings(
                        tasks, vmsMax, tries, microsMax, vmSeconds, verify, seed, JobSettings.TICK_MILLIS, options),
                saved.values());
        List.copyOf(guests.values()).stream().filter(guest -> !guest.isUp).forEach(this::delete);
        tell(new JobEvent.Opened(guests.values().stream()
                .map(guest -> new JobEvent.Rented(guest.id, guest.provider.id))
                .toList()));
        List.copyOf(guests.values()).forEach(this::tellTerm);
        List.copyOf(guests.values()).stream()
                .filter(guest -> guest.notice != null)
                .forEach(this::tellNotice);
    }

    void crash(long downMillis) {
        scheduler = null;
        crashes++;
        after(downMillis, this::open);
    }

    private void tick() {
        providers.values().stream()
                .filter(provider -> provider.places != null)
                .forEach(provider -> provider.places.decide(this));
        tell(new JobEvent.Tick(spentMicros()));
        after(tickMillis, this::tick);
    }

    private long spentMicros() {
        long micros = paidMicros;
        for (Guest guest : guests.values()) {
            micros += guest.seconds * guest.provider.microsPerSecond;
        }
        return micros;
    }

    void tell(JobEvent event) {
        if (scheduler == null) {
            return;
        }
        for (JobAction action : scheduler.on(now, event)) {
            if (crashesLeft > 0 && random.nextDouble() < crashChance) {
                crashesLeft--;
                crash(random.nextInt(8) == 0 ? random.nextLong(7_200_000) : random.nextLong(60_000));
                return;
            }
            perform(action);
            assertTrue(spentMicros() <= microsMax, "the limit is kept");
        }
    }

    /** An answer dies with the process that has asked. */
    private void answer(long millis, Runnable answer) {
        int life = crashes;
        after(millis, () -> {
            if (life == crashes) {
                answer.run();
            }
        });
    }

    private void perform(JobAction action) {
        if (action instanceof JobAction.Save save) {
            saved.put(save.state().task(), save.state());
        } else if (action instanceof JobAction.AskOffers) {
            answer(100, () -> {
                tell(new JobEvent.Offers(offers()));
                waitForTurns();
            });
        } else if (action instanceof JobAction.Rent rent) {
            rent(provider(rent.provider()), rent.microsMax());
        } else if (action instanceof JobAction.Extend extend) {
            answer(2_000, () -> guest(extend.vm()).ifPresent(guest -> {
                guest.seconds += extend.seconds();
                tellTerm(guest);
                tell(new JobEvent.Extended(guest.id, ""));
            }));
        } else if (action instanceof JobAction.Release release) {
            guest(release.vm()).filter(guest -> releasesVms).ifPresent(this::delete);
        } else if (action instanceof JobAction.Start start) {
            assertTrue(saved.get(start.task()).attempts() >= start.attempt(), "saved before it starts");
            guest(start.vm()).ifPresent(guest -> start(guest, start));
        } else if (action instanceof JobAction.Stop stop) {
            guest(stop.vm()).ifPresent(guest -> remove(guest, stop.task()));
        } else if (action instanceof JobAction.Interrupt order) {
            guest(order.vm()).ifPresent(guest -> interrupt(guest, order));
        } else if (action instanceof JobAction.Withdraw ask) {
            answer(500, () -> guest(ask.vm()).ifPresent(guest -> {
                boolean waits = guest.queue.stream()
                        .skip(1)
                        .anyMatch(start -> start.task() == ask.task() && start.attempt() == ask.attempt());
                if (waits) {
                    remove(guest, ask.task());
                }
                tell(new JobEvent.Withdrawn(guest.id, ask.task(), ask.attempt(), waits));
            }));
        } else if (action instanceof JobAction.Finish finish) {
            assertTrue(published.add(finish.task()), "published once");
            assertEquals(finish.result(), saved.get(finish.task()).end());
        } else if (action instanceof JobAction.Rate rate) {
            FakeProvider provider = provider(rate.provider());
            provider.record = keepsRecords ? provider.record.plus(rate.change()) : provider.record;
        } else if (action instanceof JobAction.Say say) {
            lines.add(say.line());
        } else if (action instanceof JobAction.OutOfMoney) {
            isOutOfMoney = true;
        }
    }

    private void waitForTurns() {
        for (String id : scheduler == null ? List.<String>of() : scheduler.awaited()) {
            FakePlaces places = provider(id).places;
            if (places != null) {
                places.occupancy.waits(name, now, places.rules);
            }
        }
    }

    /** @param notice null if it is withdrawn */
    void notice(String vm, Notice notice) {
        guest(vm).ifPresent(guest -> {
            guest.notice = notice;
            tellNotice(guest);
        });
    }

    private void tellNotice(Guest guest) {
        if (hearsNotices) {
            tell(JobEvent.ofNotice(guest.id, guest.notice));
        }
    }

    /** The provider ends a VM, which may not have booted yet. */
    void takeBack(String vm, Notice notice) {
        notice(vm, notice);
        guest(vm).ifPresent(this::lose);
    }

    /** A VM remembers the signal, so that it is repeated without harm after a crash. */
    private void interrupt(Guest guest, JobAction.Interrupt order) {
        if (guest.ends.containsKey(order.task() + "." + order.attempt())) {
            return;
        }
        JobAction.Start head = guest.queue.peek();
        if (head != null && head.task() == order.task() && head.attempt() == order.attempt()) {
            long doneMillis = guest.provider.idles || guest.provider.failsSetup
                    ? 0
                    : (long) ((now - guest.begunAt) / guest.provider.slowdown);
            workedMillis += doneMillis;
            guest.signalled = head;
            boolean saves = checkpointMillis > 0
                    && head.checkpoint() != JobAction.Checkpoint.READ_ONLY
                    && (doneMillis > 0 || guest.provider.fakesCheckpoints);
            guest.saved = saves ? new Progress(guest.from.millis + doneMillis, guest.from.digest) : null;
        }
        guest.queue.clear();
        boolean hasBegun = guest.signalled != null && guest.signalled.task() == order.task();
        answer(savingMillis, () -> {
            if (hasBegun && guest.saved != null && guests.containsKey(guest.id) && isFollowed(guest.signalled)) {
                checkpoints.put(order.task(), guest.saved);
                tell(new JobEvent.Checkpointed(guest.id, order.task(), order.attempt()));
            }
            if (guests.containsKey(guest.id)) {
                tell(new JobEvent.Interrupted(guest.id, order.task(), order.attempt(), hasBegun, ""));
            }
        });
    }

    private Optional<Guest> guest(String id) {
        return Optional.ofNullable(guests.get(id));
    }

    private List<VmOffer> offers() {
        List<VmOffer> offers = new ArrayList<>();
        for (FakeProvider provider : providers.values()) {
            int free = now < provider.fullUntilMillis ? 0 : provider.slots;
            for (Guest guest : guests.values()) {
                free -= guest.provider.equals(provider) ? 1 : 0;
            }
            free = provider.places == null ? free : provider.places.free(this);
            if (now >= provider.offersFromMillis && (provider.places == null || provider.places.offers())) {
                offers.add(new VmOffer(
                        provider.id,
                        provider.id,
                        free,
                        provider.microsPerSecond * vmSeconds,
                        provider.microsPerSecond * Math.min(60, vmSeconds),
                        provider.isAccelerated,
                        provider.record,
                        true,
                        Risk.NONE));
            }
        }
        return offers;
    }

    private void rent(FakeProvider provider, long micros) {
        if (provider.places != null && provider.places.free(this) == 0) {
            answer(100, () -> tell(new JobEvent.NotRented(provider.id, false, "it is taken")));
            return;
        }
        Guest guest = new Guest();
        guest.id = name + provider.id + "-" + ++provider.rentals;
        guest.provider = provider;
        guest.seconds =
                provider.microsPerSecond == 0 ? vmSeconds : Math.min(vmSeconds, micros / provider.microsPerSecond);
        guests.put(guest.id, guest);
        assertTrue(guests.size() <= vmsMax, "no more VMs than allowed");
        if (provider.places != null) {
            provider.places.take(guest.id, this);
        }
        answer(provider.bootMillis, () -> {
            if (provider.failsBoot || !guests.containsKey(guest.id)) {
                delete(guest);
                tell(new JobEvent.NotRented(provider.id, false, "it did not boot"));
                return;
            }
            guest.isUp = true;
            guest.since = now;
            if (provider.lifeMillis > 0) {
                after(provider.lifeMillis, () -> lose(guest));
            }
            if (provider.places != null) {
                provider.places.occupancy.runs(guest.id, now);
            }
            if (provider.noticeAfterMillis > 0) {
                after(provider.noticeAfterMillis, () -> {
                    provider.places.occupancy.reclaim(guest.id, Notice.Reason.OWNER, now + 25_000);
                    provider.places.decide(this);
                });
            }
            expire(guest);
            tell(new JobEvent.Rented(guest.id, provider.id));
            tellTerm(guest);
        });
    }

    private void tellTerm(Guest guest) {
        tell(new JobEvent.Term(guest.id, guest.since + guest.seconds * 1_000, guest.provider.microsPerSecond * 3_600));
    }

    private void expire(Guest guest) {
        long leftMillis = guest.since + guest.seconds * 1_000 - now;
        if (leftMillis > 0) {
            after(leftMillis, () -> expire(guest));
        } else {
            lose(guest);
        }
    }

    private void lose(Guest guest) {
        delete(guest);
        tell(new JobEvent.Lost(guest.id, "it has ended"));
    }

    private void delete(Guest guest) {
        if (guests.remove(guest.id) != null && guest.isUp) {
            long micros = (now - guest.since) / 1_000 * guest.provider.microsPerSecond;
            paidMicros += micros;
            guest.provider.paidMicros += micros;
        }
        if (guest.provider.places != null) {
            guest.provider.places.gone(guest.id);
        }
        guest.queue.clear();
    }

    private void start(Guest guest, JobAction.Start start) {
        JobEvent.Ended end = guest.ends.get(start.task() + "." + start.attempt());
        if (end != null) {
            answer(0, () -> tell(end));
        } else if (guest.signalled == null
                && guest.queue.stream()
                        .noneMatch(known -> known.task() == start.task() && known.attempt() == start.attempt())) {
            if (start.checkpoint() == JobAction.Checkpoint.DISCARD) {
                checkpoints.remove(start.task());
            }
            guest.queue.add(start);
            if (guest.queue.size() == 1) {
                begin(guest, start);
            }
        }
    }

    private void remove(Guest guest, int task) {
        JobAction.Start head = guest.queue.peek();
        guest.queue.stream().filter(start -> start.task() == task).findFirst().ifPresent(guest.queue::remove);
        if (!guest.queue.isEmpty() && !guest.queue.peek().equals(head)) {
            begin(guest, guest.queue.peek());
        }
    }

    private void begin(Guest guest, JobAction.Start start) {
        FakeProvider provider = guest.provider;
        guest.begunAt = now;
        guest.from = checkpoints.getOrDefault(start.task(), new Progress(0, ""));
        if (provider.idles) {
            return;
        }
        if (provider.failsSetup) {
            end(guest, start, TaskResult.Kind.SETUP_FAILED, 1_000, "");
            return;
        }
        begunAt.computeIfAbsent(start.task(), task -> new ArrayList<>()).add(provider.id);
        if (provider.fails.test(start.task())) {
            end(guest, start, TaskResult.Kind.FAILED, 1_000, "");
            return;
        }
        Progress from = checkpoints.getOrDefault(start.task(), new Progress(0, output.apply(start.task())));
        String digest = provider.lies.test(start.task()) ? provider.id : from.digest;
        long leftMillis = workMillis.applyAsLong(start.task()) - from.millis;
        boolean saves = checkpointMillis > 0 && start.checkpoint() != JobAction.Checkpoint.READ_ONLY;
        for (long done = checkpointMillis; saves && done < leftMillis; done += checkpointMillis) {
            Progress progress = new Progress(from.millis + done, digest);
            after((long) (done * provider.slowdown), () -> {
                if (scheduler != null && start.equals(guest.queue.peek()) && isFollowed(start)) {
                    checkpoints.put(start.task(), progress);
                    tell(new JobEvent.Checkpointed(guest.id, start.task(), start.attempt()));
                }
            });
        }
        end(guest, start, TaskResult.Kind.SUCCEEDED, (long) (leftMillis * provider.slowdown), digest);
    }

    /** After a crash, a VM may still run an attempt that was to be stopped. */
    private boolean isFollowed(JobAction.Start start) {
        return saved.get(start.task()).runs().stream().anyMatch(run -> run.attempt() == start.attempt());
    }

    private void end(Guest guest, JobAction.Start start, TaskResult.Kind kind, long millis, String digest) {
        after(millis, () -> {
            if (start.equals(guest.queue.peek())) {
                JobEvent.Ended end = new JobEvent.Ended(
                        guest.id,
                        start.task(),
                        start.attempt(),
                        kind,
                        kind == TaskResult.Kind.SUCCEEDED ? 0 : 1,
                        millis,
                        digest,
                        "");
                workedMillis += (long) (millis / guest.provider.slowdown);
                guest.ends.put(start.task() + "." + start.attempt(), end);
                remove(guest, start.task());
                tell(end);
            }
        });
    }
}
