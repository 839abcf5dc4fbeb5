package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tasks, VMs and providers of a job, and the actions of the current step. It keeps them consistent; the rules decide. */
final class Board {
    final JobSettings settings;
    final List<Task> tasks;
    final Map<String, Vm> vms = new LinkedHashMap<>();
    final Map<String, Provider> providers = new LinkedHashMap<>();
    long nowMillis;
    int vmsMax;

    /** As of the last tick, plus the most that can have been added since. */
    long spentMicros;

    private final Map<Constraint, NavigableSet<Integer>> queues = new LinkedHashMap<>();
    private final Set<Integer> changed = new LinkedHashSet<>();
    private final List<JobAction> actions = new ArrayList<>();
    private long lastOrder;
    private int finished;

    Board(JobSettings settings) {
        this.settings = settings;
        this.vmsMax = settings.vms();
        this.tasks = IntStream.range(0, settings.tasks()).mapToObj(Task::new).toList();
    }

    void restore(Collection<TaskState> saved, List<JobEvent.Rented> present) {
        present.forEach(vm -> add(vm.vm(), vm.provider()).isRestored = true);
        List<Attempt> running = new ArrayList<>();
        for (TaskState state : saved) {
            Task task = tasks.get(state.task());
            task.restore(state);
            finished += state.end() == null ? 0 : 1;
            for (TaskResult result : state.results()) {
                provider(result.provider()).isOutvoted |=
                        result.kind() == TaskResult.Kind.OUTVOTED || result.kind() == TaskResult.Kind.WRONG;
            }
            if (state.end() != null && vms.containsKey(state.end().vm())) {
                vms.get(state.end().vm()).tasksEnded++;
            }
            for (TaskState.Run run : state.runs()) {
                Vm vm = vms.get(run.vm());
                if (vm == null) {
                    vm = add(run.vm(), run.provider());
                    vm.isGone = true;
                    vm.isSilent = true;
                }
                vm.isClosing |= run.isClosing();
                Attempt attempt = new Attempt(task, run.attempt(), vm, run.order(), run.checkpoint());
                attempt.hasAdvanced = run.hasAdvanced();
                running.add(attempt);
            }
        }
        running.sort(Comparator.comparingLong(attempt -> attempt.order));
        running.forEach(this::place);
    }

    long ticks(long count) {
        return count * settings.tickMillis();
    }

    Provider provider(String id) {
        return providers.computeIfAbsent(id, Provider::new);
    }

    Vm add(String id, String provider) {
        Vm vm = new Vm(id, provider(provider), nowMillis);
        vm.provider.vms++;
        vms.put(id, vm);
        return vm;
    }

    /** Gives a VM back, and returns the attempts that it had. */
    List<Attempt> release(Vm vm) {
        List<Attempt> attempts = List.copyOf(vm.queue.values());
        attempts.forEach(this::remove);
        vms.remove(vm.id);
        vm.provider.vms--;
        spentMicros += vm.extensionMicros;
        if (!vm.isGone) {
            act(new JobAction.Release(vm.id));
        }
        return attempts;
    }

    void start(Task task, Vm vm) {
        dequeue(task);
        JobAction.Checkpoint checkpoint = JobAction.Checkpoint.RESUME;
        if (!task.attempts.isEmpty()) {
            checkpoint = JobAction.Checkpoint.READ_ONLY;
        } else if (settings.verifyShare() > 0 && task.lastAttempt > 0 && task.checkpointBy.isEmpty()) {
            checkpoint = JobAction.Checkpoint.DISCARD;
        }
        task.begun++;
        place(new Attempt(task, ++task.lastAttempt, vm, lastOrder + 1, checkpoint));
        save(task);
    }

    private void place(Attempt attempt) {
        lastOrder = attempt.order;
        if (attempt.vm.isIdle()) {
            attempt.vm.sinceMillis = nowMillis;
        }
        attempt.vm.queue.put(attempt.task.number, attempt);
        attempt.task.attempts.add(attempt);
        if (!attempt.vm.isGone) {
            act(attempt.start());
        }
    }

    void remove(Attempt attempt) {
        if (attempt.vm.current().equals(attempt)) {
            attempt.vm.sinceMillis = nowMillis;
        }
        attempt.vm.queue.remove(attempt.task.number);
        attempt.vm.recalled.remove(attempt.task.number);
        attempt.task.attempts.remove(attempt);
        save(attempt.task);
    }

    void stopAttempts(Task task) {
        for (Attempt attempt : List.copyOf(task.attempts)) {
            remove(attempt);
            if (!attempt.vm.isGone) {
                act(new JobAction.Stop(attempt.vm.id, task.number, attempt.number));
            }
        }
    }

    /** The results in which no outvoted provider has a part. */
    List<TaskResult> results(Task task) {
        return task.results.isEmpty()
                ? List.of()
                : task.results.stream()
                        .filter(result -> result.authors().noneMatch(this::isOutvoted))
                        .toList();
    }

    Votes votes(Task task) {
        return new Votes(
                results(task).stream().filter(TaskResult::succeeded).toList(),
                task.results.stream()
                        .filter(result -> result.kind() == TaskResult.Kind.OUTVOTED)
                        .toList());
    }

    boolean isOutvoted(String id) {
        Provider provider = providers.get(id);
        return provider != null && provider.isOutvoted;
    }

    Constraint constraint(Task task) {
        if (task.results.isEmpty() && task.lostAt.isEmpty()) {
            return new Constraint(List.of(), List.of());
        }
        Stream<TaskResult> excluding = votes(task).testsDeterminism()
                ? task.results.stream().filter(result -> !result.succeeded())
                : results(task).stream()
                        .filter(result ->
                                !result.succeeded() || result.resumedFrom().isEmpty());
        return new Constraint(
                excluding.map(TaskResult::provider).distinct().sorted().toList(),
                task.lostAt.stream().sorted().toList());
    }

    void enqueue(Task task) {
        task.queuedUnder = constraint(task);
        queues.computeIfAbsent(task.queuedUnder, unused -> new TreeSet<>()).add(task.number);
    }

    void dequeue(Task task) {
        NavigableSet<Integer> queue = queues.get(task.queuedUnder);
        if (queue != null && queue.remove(task.number) && queue.isEmpty()) {
            queues.remove(task.queuedUnder);
        }
        task.queuedUnder = null;
    }

    /** Those of the waiting tasks. Tasks that can run anywhere come last. */
    List<Constraint> constraints() {
        List<Constraint> constraints = new ArrayList<>(queues.keySet());
        constraints.sort(Comparator.comparing(Constraint::isNone));
        return constraints;
    }

    NavigableSet<Integer> queue(Constraint constraint) {
        return queues.getOrDefault(constraint, Collections.emptyNavigableSet());
    }

    void finish(Task task, TaskResult result) {
        dequeue(task);
        task.end = result;
        finished++;
        save(task);
        act(new JobAction.Finish(task.number, result));
    }

    int finished() {
        return finished;
    }

    int waiting() {
        int waiting = 0;
        for (NavigableSet<Integer> queue : queues.values()) {
            waiting += queue.size();
        }
        return waiting;
    }

    int running() {
        int running = 0;
        for (Vm vm : vms.values()) {
            running += vm.queue.size();
        }
        return running;
    }

    int renting() {
        int renting = 0;
        for (Provider provider : providers.values()) {
            renting += provider.renting.size();
        }
        return renting;
    }

    boolean hasRoom() {
        return vms.size() + renting() < vmsMax;
    }

    /** What is left of the spending limit after all that VMs may still cost. */
    long freeMicros() {
        long free = settings.microsMax() - spentMicros;
        for (Provider provider : providers.values()) {
            for (long micros : provider.renting) {
                free -= micros;
            }
        }
        for (Vm vm : vms.values()) {
            free -= vm.extensionMicros;
        }
        return Math.max(0, free);
    }

    void save(Task task) {
        changed.add(task.number);
    }

    void act(JobAction action) {
        actions.add(action);
    }

    void say(String line) {
        act(new JobAction.Say(line));
    }

    void rate(Provider provider, ProviderRecord change) {
        act(new JobAction.Rate(provider.id, change));
    }

    /** Lets the work of a VM that ends without a notice pay for what earlier notices have wasted. */
    void rateWork(Vm vm) {
        if (vm.keptMillis() > 0 && vm.provider.offer.record().waste().millis() > 0) {
            rate(vm.provider, ProviderRecord.of(false, Waste.ofWork(vm.keptMillis())));
        }
    }

    /** Ends a step. States are saved before anything follows from them. */
    List<JobAction> drain() {
        List<JobAction> all = new ArrayList<>();
        changed.forEach(task -> all.add(new JobAction.Save(tasks.get(task).state())));
        all.addAll(actions);
        changed.clear();
        actions.clear();
        return all;
    }
}
