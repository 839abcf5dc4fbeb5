package io.omerta.protocol.job;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Fills the queues of a detached job's VMs, and moves tasks that have not begun while the consumer is online. */
final class Dealing {
    private final Board board;
    private final Rerouting rerouting;

    Dealing(Board board, Rerouting rerouting) {
        this.board = board;
        this.rerouting = rerouting;
    }

    /** Gives each waiting task to the VM with the shortest queue. */
    void deal() {
        for (Constraint constraint : board.constraints()) {
            List<Vm> takers = board.vms.values().stream()
                    .filter(vm -> !vm.isSilent
                            && !vm.isLeaving()
                            && vm.recalled.isEmpty()
                            && !rerouting.avoids(vm)
                            && rerouting.allows(constraint, vm.provider))
                    .toList();
            while (!takers.isEmpty() && !board.queue(constraint).isEmpty()) {
                board.start(
                        board.tasks.get(board.queue(constraint).first()),
                        Collections.min(takers, Comparator.comparingInt(vm -> vm.queue.size())));
            }
        }
    }

    /** Empties the queues of VMs that fail or must make way. They are not simply released, because they may hold results. */
    void drain() {
        for (Vm vm : board.vms.values()) {
            boolean isUnwanted = !vm.isGone && !vm.isClosing && (vm.isLeaving() || rerouting.avoids(vm));
            if (isUnwanted && !vm.isDraining) {
                vm.queue.values().stream()
                        .filter(attempt -> !attempt.isRecalled)
                        .forEach(this::recall);
            }
            vm.isDraining = isUnwanted;
        }
    }

    /** Asks for the later half of the longest queue; true if the idle VM should wait for an answer. */
    boolean stealFor(Vm idle) {
        List<Vm> answering =
                board.vms.values().stream().filter(vm -> !vm.isSilent).toList();
        if (answering.stream().anyMatch(vm -> !vm.recalled.isEmpty())) {
            return true;
        }
        List<Attempt> longest = answering.stream()
                .map(vm -> movable(vm, idle.provider))
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        longest.subList(longest.size() / 2, longest.size()).forEach(this::recall);
        return !longest.isEmpty();
    }

    private List<Attempt> movable(Vm from, Provider to) {
        return from.queue.values().stream()
                .skip(1)
                .filter(attempt -> !attempt.isRecalled && rerouting.allows(board.constraint(attempt.task), to))
                .toList();
    }

    private void recall(Attempt attempt) {
        attempt.isRecalled = true;
        attempt.vm.recalled.add(attempt.task.number);
        board.act(new JobAction.Withdraw(attempt.vm.id, attempt.task.number, attempt.number));
    }

    void answered(Attempt attempt, boolean isWithdrawn) {
        attempt.vm.recalled.remove(attempt.task.number);
        if (isWithdrawn) {
            attempt.task.begun--;
            board.remove(attempt);
        }
    }
}
