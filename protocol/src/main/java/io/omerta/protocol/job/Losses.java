package io.omerta.protocol.job;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** What a lost VM costs its tasks and its provider. */
final class Losses {
    /** A VM that is lost so close to the end of its rental has simply run out. */
    private static final long END_MILLIS = 30_000;

    /** Bounds the state of a task that is interrupted every night. */
    private static final int LOSSES_NOTED_MAX = 10;

    private final Board board;
    private final Availability availability;
    private final Rerouting rerouting;
    private final Outcomes outcomes;

    Losses(Board board, Availability availability, Rerouting rerouting, Outcomes outcomes) {
        this.board = board;
        this.availability = availability;
        this.rerouting = rerouting;
        this.outcomes = outcomes;
    }

    void lost(Vm vm, String why) {
        boolean hasRunOut = vm.endMillis - board.nowMillis < END_MILLIS;
        if (!hasRunOut && !vm.isGone && !availability.offering().isEmpty()) {
            vm.provider.losses++;
            board.rate(vm.provider, ProviderRecord.failure(board.nowMillis));
        }
        board.rateWork(vm);
        List<Attempt> attempts = board.release(vm);
        if (!attempts.isEmpty()) {
            charge(attempts.get(0), hasRunOut, why); // the others only waited there
        }
        attempts.forEach(attempt -> outcomes.review(attempt.task));
        String again = attempts.stream()
                .filter(attempt -> attempt.task.queuedUnder != null)
                .map(attempt -> "" + attempt.task.number)
                .collect(Collectors.joining(", "));
        board.say("the VM " + vm.id + " is lost: " + why
                + (again.isEmpty() ? "" : "; restarting elsewhere: task " + again));
    }

    /** The owner wants fewer VMs. */
    void dismiss(Vm vm) {
        for (Attempt attempt : board.release(vm)) {
            useTry(attempt, "the job was to have fewer VMs");
            outcomes.review(attempt.task);
        }
    }

    private void charge(Attempt attempt, boolean hasRunOut, String why) {
        Task task = attempt.task;
        Vm vm = attempt.vm;
        boolean isOwnFault = vm.isGone || (hasRunOut && wasNeglected(vm));
        if (!isOwnFault && Collections.frequency(task.lostAt, vm.provider.id) < LOSSES_NOTED_MAX) {
            task.lostAt.add(vm.provider.id);
        }
        if (!task.attempts.isEmpty() || isSpared(attempt)) {
            return;
        }
        if (hasRunOut && !isOwnFault && vm.tasksEnded == 0 && task.checkpointBy.isEmpty()) {
            giveUp(attempt, "it outlasted a VM's whole --time; raise --time, or allow renewal with a sufficient --sum");
        } else {
            useTry(attempt, hasRunOut ? "its time ran out; raise --time" : why);
        }
    }

    /** Whether the consumer, being down or suspended, asked for an extension too late or not at all. */
    private boolean wasNeglected(Vm vm) {
        long lateMillis = Math.min(END_MILLIS, board.settings.vmSeconds() * 1_000 / 4);
        return board.settings.has(JobSettings.Option.EXTEND) && vm.firstAskedMillis > vm.endMillis - lateMillis;
    }

    private boolean isSpared(Attempt attempt) {
        Constraint constraint = board.constraint(attempt.task);
        return board.settings.has(JobSettings.Option.SPARE_TRIES)
                && isCostBounded(attempt.vm.provider)
                && (attempt.hasAdvanced
                        || availability.anyUsable(
                                other -> constraint.losses(other) == 0 && rerouting.suits(constraint, other)));
    }

    boolean isCostBounded(Provider provider) {
        return board.settings.microsMax() < Long.MAX_VALUE || isFree(provider);
    }

    private boolean isFree(Provider provider) {
        return provider.hasOffered
                ? provider.offer.micros() == 0
                : availability.offering().stream().allMatch(other -> other.offer.micros() == 0);
    }

    private void useTry(Attempt attempt, String why) {
        if (++attempt.task.triesUsed >= board.settings.tries()) {
            giveUp(attempt, "it has no try left, and its last VM was lost: " + why);
        }
    }

    private static void giveUp(Attempt attempt, String problem) {
        attempt.task.results.add(attempt.result(TaskResult.Kind.GIVEN_UP, -1, 0, "", problem));
    }
}
