package io.omerta.node.swarm;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Gives one VM task after task and fetches what they produce, until none is left or the VM is lost. */
final class Worker {
    private static final long AGAIN_MILLIS = 1_000;

    /** Logs are fetched about every three seconds. */
    private static final int LOOKS = 15;
    /** A silent task is asked less often, down to every 15 seconds. */
    private static final int SILENT_LOOKS = 75;

    /** So long before a VM ends, the files of its unfinished task are saved. */
    private static final long LAST_CALL_MILLIS = 30_000;

    /** What the workers of a job share. */
    record Shared(
            TaskPlan plan,
            TaskBook book,
            TaskScript script,
            TaskFiles files,
            Silences silences,
            RentalTimes times,
            long tickMillis) {}

    private final Job job;
    private final Shared shared;
    private final TaskBook book;
    private final TaskFiles files;
    private final Fleet.Machine machine;

    /** How far the current attempt is. */
    private static final class Progress {
        final long beganNanos = System.nanoTime();
        long checkpointNanos = beganNanos;
        boolean wasRunning;
        boolean hasNewLogs;
        int looks = LOOKS;
        boolean isSaved;
        boolean hasEnded;
        int checkpointFailures;
        int exitCode;
        double seconds;
    }

    Worker(Job job, Shared shared, Fleet.Machine machine) {
        this.job = job;
        this.shared = shared;
        this.book = shared.book();
        this.files = shared.files();
        this.machine = machine;
    }

    void work() throws IOException {
        boolean usable = true;
        while (usable && job.wants(machine)) {
            String why = shared.silences().trouble(machine);
            if (!why.isEmpty()) { // before it takes a task, which would pay for it with a try
                job.giveUp(machine, why);
                return;
            }
            if (machine.isSilent() && book.wouldBegin(machine.id())) { // one that answers may take it meanwhile
                usable = job.pause(shared.tickMillis());
            } else if (shared.times().isTooShort(machine) && book.hasUsed(machine.id()) && book.retire(machine.id())) {
                job.tell("the VM " + machine.id() + " is released: it has less time left than a task has needed");
                return;
            } else {
                Attempt attempt = book.next(machine.id());
                usable = attempt != null && finish(attempt);
            }
        }
    }

    /** Follows an attempt to its end; returns false if the VM cannot be used any more. */
    private boolean finish(Attempt attempt) throws IOException {
        Progress progress = new Progress();
        int failures = 0;
        while (job.wants(machine)) {
            String why = shared.silences().trouble(machine);
            if (!why.isEmpty() || failures >= Job.FAILURES_MAX) {
                lose(attempt, why.isEmpty() ? "its commands keep failing" : why);
                return false;
            }
            try {
                if (!progress.hasEnded) {
                    poll(attempt, progress);
                }
                if (progress.hasEnded) {
                    keep(attempt, progress);
                    return true;
                }
                failures = 0;
            } catch (TaskFiles.UnpackingException e) {
                job.tell(String.valueOf(e.getMessage()));
                job.end();
            } catch (TaskScript.KeepingException e) {
                job.tell("results cannot be kept, and wait on their VM: " + e.getMessage());
                if (!job.pause(10 * AGAIN_MILLIS)) {
                    return false;
                }
            } catch (IOException e) {
                if (job.wants(machine)
                        && !machine.isSilent()
                        && shared.silences().trouble(machine).isEmpty()) {
                    failures++;
                    job.tell("VM " + machine.id() + ": " + e.getMessage());
                }
                if (!job.pause(AGAIN_MILLIS)) {
                    return false;
                }
            }
        }
        return false;
    }

    private boolean isNearItsEnd() {
        return shared.times().leftMillis(machine) < LAST_CALL_MILLIS;
    }

    private void lose(Attempt attempt, String why) throws IOException {
        if (isNearItsEnd() && !book.hasUsed(machine.id()) && !files.hasCheckpoint(attempt.task())) {
            book.giveUp(
                    attempt,
                    machine.id(),
                    "it outlasted a VM's whole --time; raise --time, or allow renewal with a sufficient --sum");
        }
        job.giveUp(machine, why);
    }

    private void poll(Attempt attempt, Progress progress) throws IOException {
        files.stage(machine, attempt);
        TaskScript script = shared.script();
        int looks = (int) Math.min(progress.looks, 5.0 * shared.plan().checkpointSeconds());
        int unused = machine.run(script.result(attempt, looks, progress.wasRunning) + script.times(attempt), answer -> {
            BufferedInputStream output = new BufferedInputStream(answer);
            if (TaskScript.isRunning(output)) {
                progress.hasNewLogs = files.hasNewLogs(attempt, output);
            } else {
                progress.exitCode = TaskScript.keep(output, attempt.task(), job.results());
                progress.seconds = TaskScript.seconds(output).orElse((System.nanoTime() - progress.beganNanos) / 1e9);
                progress.hasEnded = true;
            }
        });
        if (progress.hasEnded) {
            return;
        }
        progress.wasRunning = true;
        progress.looks = progress.hasNewLogs || isNearItsEnd() ? LOOKS : Math.min(progress.looks + LOOKS, SILENT_LOOKS);
        if (progress.hasNewLogs) {
            files.fetchLogs(machine, attempt);
        }
        save(attempt, progress);
    }

    private void save(Attempt attempt, Progress progress) throws IOException {
        boolean isNearItsEnd = isNearItsEnd();
        boolean isLastCall = isNearItsEnd && !progress.isSaved;
        if (isLastCall
                || TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - progress.checkpointNanos)
                        >= shared.plan().checkpointSeconds()) {
            String problem = files.fetchCheckpoint(machine, attempt, true);
            progress.checkpointFailures = problem.isEmpty() ? 0 : progress.checkpointFailures + 1;
            // One failure is usual when the task has just ended or renamed a file.
            if (progress.checkpointFailures != 1) {
                progress.checkpointNanos = System.nanoTime();
            }
            if (progress.checkpointFailures == 2) {
                job.tell("task " + attempt.task() + ": " + problem);
            }
        }
        if (isLastCall) {
            String unused = files.fetchOutputs(machine, attempt, true);
        }
        progress.isSaved = isNearItsEnd;
    }

    private void keep(Attempt attempt, Progress progress) throws IOException {
        String problem = files.collect(machine, attempt, progress.exitCode);
        book.ended(attempt, machine.id(), progress.exitCode, progress.seconds, problem);
        shared.times().took(progress.seconds);
        try {
            if (progress.exitCode == 0 && problem.isEmpty()) {
                files.tidy(attempt.task());
            }
            int unused = machine.run(shared.script().forget(attempt), output -> {});
        } catch (IOException e) {
            // The task is done; what is wrong with the VM shows at the next one.
        }
    }
}
