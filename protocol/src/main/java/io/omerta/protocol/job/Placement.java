package io.omerta.protocol.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each idle VM a task, or releases it. */
final class Placement {
    /** A vote needs three providers. Their idle VMs wait two minutes for a check, about what it takes to get new ones. */
    private static final int STANDBY_VMS = 3;

    private static final int STANDBY_TICKS = 240;

    private final Board board;
    private final Rerouting rerouting;
    private final Stragglers stragglers;
    private final Renting renting;
    private final Extensions extensions;
    private final Dealing dealing;
    private final Notices notices;
    private final boolean isDetached;

    Placement(
            Board board,
            Rerouting rerouting,
            Stragglers stragglers,
            Renting renting,
            Extensions extensions,
            Dealing dealing,
            Notices notices) {
        this.board = board;
        this.rerouting = rerouting;
        this.stragglers = stragglers;
        this.renting = renting;
        this.extensions = extensions;
        this.dealing = dealing;
        this.notices = notices;
        this.isDetached = board.settings.has(JobSettings.Option.DETACH);
    }

    void place() {
        idle().forEach(this::employ);
        if (isDetached) {
            dealing.drain();
            if (renting.isSettled()) {
                dealing.deal();
            }
        }
        idle().forEach(this::useSpare);
    }

    private List<Vm> idle() {
        List<Vm> idle = new ArrayList<>(board.vms.values());
        idle.removeIf(vm -> !vm.isIdle());
        return idle;
    }

    private void employ(Vm vm) {
        if (vm.isLeaving() && vm.tasksEnded > 0) { // a new VM does one task, or turns could use up all time with boots
            notices.ended(vm);
        } else if (rerouting.avoids(vm)) {
            retire(
                    vm,
                    vm.provider.failsSetup
                            ? "the setup fails at " + vm.provider.name()
                            : "its tasks keep failing, unlike those of other providers");
        } else if (extensions.isTooShort(vm)) {
            retire(vm, "it has less time left than a task has needed");
        } else if (stragglers.isSlow(vm.provider) && renting.hasReplacement()) {
            retire(vm, "it is slow, and another provider has a free VM");
        } else if (!vm.isSilent) {
            stragglers
                    .overdue(vm)
                    .filter(task -> renting.hasReplacement())
                    .ifPresentOrElse(task -> repeat(task, vm), () -> startNext(vm));
        }
    }

    private void startNext(Vm vm) {
        for (Constraint constraint : board.constraints()) {
            if (rerouting.allows(constraint, vm.provider)) {
                board.start(board.tasks.get(board.queue(constraint).first()), vm);
                return;
            }
        }
    }

    /** For a VM that has got none of the waiting tasks. */
    private void useSpare(Vm vm) {
        if (vm.isLeaving()) {
            release(vm);
        } else if (vm.isSilent) {
            if (board.waiting() == 0) {
                release(vm);
            }
        } else if (!isDetached || !dealing.stealFor(vm)) {
            Optional<Task> slowest = stragglers.slowest(vm);
            if (slowest.isPresent()) {
                repeat(slowest.get(), vm);
            } else if (!standsBy(vm)) {
                release(vm);
            }
        }
    }

    private boolean standsBy(Vm vm) {
        return board.settings.verifyShare() > 0
                && !isDetached
                && board.running() + board.renting() > 0
                && (board.waiting() <= board.renting() || board.hasRoom())
                && vm.provider.vms == 1
                && board.vms.size() <= STANDBY_VMS
                && board.nowMillis - vm.sinceMillis < board.ticks(STANDBY_TICKS);
    }

    private void repeat(Task task, Vm vm) {
        board.say("task " + task.number + " also runs on the VM " + vm.id + "; the first result counts");
        board.start(task, vm);
    }

    private void retire(Vm vm, String why) {
        if (board.waiting() > 0) {
            board.say("the VM " + vm.id + " is released: " + why);
        }
        release(vm);
    }

    void release(Vm vm) {
        if (vm.hasServed()) {
            board.rate(vm.provider, ProviderRecord.COMPLETED);
        }
        board.rateWork(vm);
        board.release(vm);
    }
}
