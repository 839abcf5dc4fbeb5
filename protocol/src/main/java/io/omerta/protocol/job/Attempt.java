package io.omerta.protocol.job;

import java.util.List;

/** A task on a VM. */
final class Attempt {
    final Task task;
    final int number;
    final Vm vm;
    final long order;
    final JobAction.Checkpoint checkpoint;
    boolean hasAdvanced;

    /** Whether its VM has been asked to give it back, which is done only once. */
    boolean isRecalled;

    /** Whether this scheduler has sent {@link JobAction.Interrupt}. */
    boolean isInterrupted;

    Attempt(Task task, int number, Vm vm, long order, JobAction.Checkpoint checkpoint) {
        this.task = task;
        this.number = number;
        this.vm = vm;
        this.order = order;
        this.checkpoint = checkpoint;
    }

    TaskState.Run state() {
        return new TaskState.Run(number, vm.id, vm.provider.id, order, checkpoint, hasAdvanced, vm.isClosing);
    }

    JobAction.Start start() {
        return new JobAction.Start(vm.id, task.number, number, hasAdvanced ? JobAction.Checkpoint.RESUME : checkpoint);
    }

    TaskResult result(TaskResult.Kind kind, int exitCode, long millis, String digest, String problem) {
        List<String> others = task.checkpointBy.stream()
                .filter(id -> !id.equals(vm.provider.id))
                .toList();
        return new TaskResult(number, vm.id, vm.provider.id, kind, exitCode, millis, digest, problem, others);
    }
}
