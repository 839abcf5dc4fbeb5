package io.omerta.protocol.job;

import java.util.List;

/**
 * Gives a VM back whose provider has asked for it. The VM gets no further task. Its running task may finish if there is time, and is
 * otherwise interrupted and goes on elsewhere. That costs no try and is no failure; only {@link Waste} counts it.
 */
final class Notices {
    /** So long before the end of a notice that is not urgent, the task is interrupted. */
    private static final long LEAD_MILLIS = 120_000;

    /** The task has a third of the time left to save its checkpoint. The rest is for fetching it. */
    private static final long GRACE_DIVISOR = 3;

    private static final long GRACE_MILLIS_MAX = 30_000;

    /** What is taken to be left of a notice from before a crash, until the host reports it again. */
    private static final long UNKNOWN_MILLIS = 15_000;

    /** A provider can fake a checkpoint's progress. Where nothing bounds the cost, it is believed for so many attempts of a task. */
    private static final int ATTEMPTS_BELIEVED_MAX = 10;

    private final Board board;
    private final Outcomes outcomes;
    private final Losses losses;

    Notices(Board board, Outcomes outcomes, Losses losses) {
        this.board = board;
        this.outcomes = outcomes;
        this.losses = losses;
    }

    void noticed(Vm vm, JobEvent.Noticed notice) {
        if (vm.notice == null || vm.notice.isUrgent() != notice.isUrgent()) {
            long seconds = Math.max(0, notice.endMillis() - board.nowMillis + 500) / 1_000;
            board.say(vm.provider.name() + ": the VM " + vm.id
                    + (notice.isUrgent() ? " ends in " + seconds + " s: " : " is given back after its task: ")
                    + notice.why());
        }
        vm.notice = notice;
        vm.provider.hasGivenNotice = true;
    }

    void withdrawn(Vm vm) {
        if (vm.notice != null && !vm.isClosing) {
            vm.notice = null;
            board.say(vm.provider.name() + ": the VM " + vm.id + " may stay after all");
        }
    }

    /** Interrupts the tasks that are out of time, and stops paying for VMs that outlive their notice. */
    void advance() {
        for (Vm vm : board.vms.values().stream().filter(Vm::isLeaving).toList()) {
            long leftMillis = vm.notice == null ? UNKNOWN_MILLIS : vm.notice.endMillis() - board.nowMillis;
            vm.isClosing |= vm.notice != null && (vm.notice.isUrgent() || leftMillis <= LEAD_MILLIS);
            if (vm.isGone || !vm.isClosing) {
                continue;
            }
            if (vm.isIdle() || leftMillis <= 0) {
                ended(vm);
            } else if (!vm.current().isInterrupted) {
                interrupt(vm.current(), Math.min(leftMillis / GRACE_DIVISOR, GRACE_MILLIS_MAX));
            }
        }
    }

    private void interrupt(Attempt attempt, long graceMillis) {
        attempt.isInterrupted = true;
        board.save(attempt.task);
        board.act(new JobAction.Interrupt(attempt.vm.id, attempt.task.number, attempt.number, graceMillis));
    }

    void interrupted(Attempt attempt, JobEvent.Interrupted answer) {
        for (Attempt each : attempt.vm.queue.values()) {
            each.task.begun -= each.equals(attempt) && answer.hasBegun() ? 0 : 1;
        }
        leave(
                attempt.vm,
                answer.hasBegun()
                        ? "task " + attempt.task.number + " was interrupted"
                                + (answer.problem().isEmpty() ? "" : " (" + answer.problem() + ")")
                        : "");
    }

    /** The VM's time is over, or it has nothing left to do. */
    void ended(Vm vm) {
        leave(vm, vm.isIdle() ? "" : "task " + vm.current().task.number + " could not be saved within the notice");
    }

    private void leave(Vm vm, String what) {
        if (!vm.isIdle() && vm.current().task.begun > ATTEMPTS_BELIEVED_MAX && !losses.isCostBounded(vm.provider)) {
            vm.keptUntilMillis = Math.min(vm.keptUntilMillis, vm.sinceMillis);
        }
        if (!vm.isGone) { // else this node was down, and cannot tell what was lost
            Waste waste = vm.isRestored || (vm.isIdle() && vm.tasksEnded > 0)
                    ? Waste.ofWork(vm.keptMillis())
                    : Waste.ofNotice(board.nowMillis, vm.keptMillis(), board.nowMillis - vm.keptUntilMillis);
            board.rate(vm.provider, ProviderRecord.of(waste.notices() == 0 && vm.hasServed(), waste));
        }
        List<Attempt> attempts = board.release(vm);
        attempts.forEach(attempt -> outcomes.review(attempt.task));
        board.act(new JobAction.GaveBack(vm.provider.id));
        board.say("the VM " + vm.id + " is given back"
                + (what.isEmpty() ? "" : ": " + what + future(attempts.get(0).task)));
    }

    private static String future(Task task) {
        if (task.queuedUnder == null) {
            return "";
        }
        return task.checkpointBy.isEmpty()
                ? "; it has no checkpoint and starts over, which costs no try"
                : "; it goes on from the last checkpoint that has arrived, which costs no try";
    }
}
