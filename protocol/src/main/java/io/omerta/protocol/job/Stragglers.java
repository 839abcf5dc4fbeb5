package io.omerta.protocol.job;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the speed of providers and, on request, repeats slow tasks: the backup tasks of MapReduce (Dean and Ghemawat 2004, 3.6). */
final class Stragglers {
    private static final int SLOW_FACTOR = 2;
    private static final int ATTEMPTS_MAX = 3;

    /** Tasks differ, so fewer say little about a provider. */
    private static final int TIMED_TASKS_MIN = 3;

    private final Board board;
    private final Rerouting rerouting;
    private final boolean repeats;

    /** The mean time of a task at the median provider; 0 while unknown. */
    private long typicalMillis;

    Stragglers(Board board, Rerouting rerouting) {
        this.board = board;
        this.rerouting = rerouting;
        this.repeats = board.settings.has(JobSettings.Option.REPEAT_SLOW);
    }

    void succeeded(Attempt winner, long millis) {
        Task task = winner.task;
        if (task.checkpointBy.isEmpty() || winner.number == 1) { // it has done all the work
            time(winner.vm.provider, millis);
        }
        for (Attempt loser : task.attempts) {
            long ranMillis = board.nowMillis - loser.vm.sinceMillis;
            if (ranMillis > SLOW_FACTOR * Math.max(millis, typicalMillis)) {
                loser.vm.provider.isOutrun = true;
                time(loser.vm.provider, ranMillis);
            }
        }
        long[] means = timed().mapToLong(Provider::meanMillis).sorted().toArray();
        typicalMillis = means.length == 0 ? 0 : Math.max(1, means[(means.length - 1) / 2]);
    }

    private static void time(Provider provider, long millis) {
        provider.timedMillis += millis;
        provider.timedTasks++;
    }

    private Stream<Provider> timed() {
        return board.providers.values().stream().filter(provider -> provider.timedTasks > 0 && !provider.isOutvoted);
    }

    boolean isSlow(Provider provider) {
        return repeats
                && (provider.isOutrun || provider.timedTasks >= TIMED_TASKS_MIN)
                && provider.meanMillis() > SLOW_FACTOR * typicalMillis;
    }

    private boolean isProven(Provider provider) {
        return provider.successes > provider.losses && provider.meanMillis() <= SLOW_FACTOR * typicalMillis;
    }

    /** The task that an idle VM should repeat. */
    Optional<Task> slowest(Vm idle) {
        return slowest(idle, vm -> true);
    }

    /** The same, of the tasks that have run so long that their VM may be worth replacing. */
    Optional<Task> overdue(Vm idle) {
        return slowest(
                idle,
                vm -> typicalMillis > 0
                        && !isProven(vm.provider)
                        && board.nowMillis - vm.sinceMillis > SLOW_FACTOR * typicalMillis);
    }

    private Optional<Task> slowest(Vm idle, Predicate<Vm> among) {
        if (!repeats || isSlow(idle.provider)) {
            return Optional.empty();
        }
        return board.vms.values().stream()
                .filter(vm -> !vm.isIdle() && among.test(vm) && mayRepeat(vm.current().task, idle.provider))
                .min(Comparator.<Vm, Boolean>comparing(vm -> isProven(vm.provider))
                        .thenComparingInt(vm -> vm.current().task.attempts.size())
                        .thenComparingLong(vm -> vm.sinceMillis))
                .map(vm -> vm.current().task);
    }

    private boolean mayRepeat(Task task, Provider provider) {
        return task.attempts.size() < ATTEMPTS_MAX
                && task.attempts.stream()
                        .map(attempt -> attempt.vm.provider)
                        .noneMatch(other -> other.equals(provider) || (task.attempts.size() > 1 && isProven(other)))
                && (board.settings.has(JobSettings.Option.REPEAT_FAILED)
                        || board.results(task).stream().allMatch(TaskResult::succeeded))
                // A copy shares the checkpoint, and so would give one more vote that depends on two providers.
                && task.results.stream().allMatch(result -> result.resumedFrom().isEmpty())
                && !task.lostAt.contains(provider.id)
                && rerouting.suits(board.constraint(task), provider);
    }

    void rate() {
        if (timed().count() > 1) {
            timed().forEach(provider -> board.rate(
                    provider, ProviderRecord.speed(Math.max(1, 100 * provider.meanMillis() / typicalMillis))));
        }
    }
}
