package io.omerta.node.swarm;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows one attempt on its VM: starts it, fetches its logs and checkpoints, and stores its result. For use by one thread. */
final class AttemptRun {
    /** Logs are fetched about every three seconds. */
    private static final int LOOKS = 15;
    /** A silent task is asked less often, down to every 15 seconds. */
    private static final int SILENT_LOOKS = 75;

    /** Why an attempt has failed, as far as its VM can tell. */
    enum Cause {
        NONE,
        /** The task's command has not started. */
        SETUP,
        TASK_TIME,
        MEMORY,
        DISK,
        /** It was interrupted, and has neither an exit code nor files. */
        NOTICE
    }

    /**
     * An attempt whose files are in {@link JobFolder#attempt}.
     *
     * @param problem why it has failed apart from its exit code; may be empty
     */
    record Result(int exitCode, double seconds, String problem, Cause cause) {}

    private final TaskFiles files;
    private final Fleet.Machine machine;
    private final Attempt attempt;
    private final boolean isFresh;
    private final Consumer<String> say;
    private final long beganNanos = System.nanoTime();
    private long checkpointNanos = beganNanos;
    private int checkpointFailures;
    private boolean hasCheckpointAdvanced;
    private int looks = LOOKS;
    private boolean wasRunning;
    private boolean hasNewLogs;
    private boolean isSaved;
    private double seconds;
    private @Nullable Symptoms end;
    private Optional<TaskScript.Signal> signal = Optional.empty();
    private volatile boolean isInterrupted;

    /** @param isFresh whether it saves no checkpoint and no unfinished outputs */
    AttemptRun(TaskFiles files, Fleet.Machine machine, Attempt attempt, boolean isFresh, Consumer<String> say) {
        this.files = files;
        this.machine = machine;
        this.attempt = attempt;
        this.isFresh = isFresh;
        this.say = line -> say.accept("task " + attempt.task() + ": " + line);
    }

    /**
     * Waits some seconds for the result. After an exception the VM still has everything, and the call can be repeated.
     *
     * @param isNearItsEnd whether the VM is about to end, so that unfinished files are saved
     */
    Optional<Result> poll(boolean isNearItsEnd) throws IOException {
        if (end == null) {
            ask();
        }
        if (end != null) {
            return Optional.of(signal.isPresent() ? rescue(end, signal.get()) : collect(end));
        }
        wasRunning = true;
        if (isInterrupted) {
            return Optional.empty(); // its end comes within the grace, and nothing may delay the last checkpoint
        }
        looks = hasNewLogs || isNearItsEnd ? LOOKS : Math.min(looks + LOOKS, SILENT_LOOKS);
        if (hasNewLogs) {
            files.fetchLogs(machine, attempt);
        }
        if (!isFresh) {
            save(isNearItsEnd && !isSaved);
            isSaved = isNearItsEnd;
        }
        return Optional.empty();
    }

    private void ask() throws IOException {
        files.stage(machine, attempt);
        TaskScript script = files.script();
        int patience = (int) Math.min(looks, 5.0 * files.plan().checkpointSeconds());
        List<Symptoms> reported = new ArrayList<>();
        int unused = machine.run(
                script.result(attempt, patience, wasRunning) + script.symptoms(attempt) + script.times(attempt),
                answer -> {
                    BufferedInputStream output = new BufferedInputStream(answer);
                    if (TaskScript.isRunning(output)) {
                        hasNewLogs = files.hasNewLogs(attempt, output);
                    } else {
                        signal = TaskScript.signal(output);
                        int exitCode = signal.isPresent()
                                ? -1
                                : TaskScript.keep(output, attempt.task(), files.createFolder(attempt));
                        reported.add(new Symptoms(
                                exitCode, List.of(TaskFiles.line(output).split(" ", -1))));
                        seconds = TaskScript.seconds(output).orElse((System.nanoTime() - beganNanos) / 1e9);
                    }
                });
        // Only now is it known that the connection has not cut the answer short.
        end = reported.isEmpty() ? null : reported.get(0);
    }

    private void save(boolean isLastCall) throws IOException {
        if (isLastCall
                || TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - checkpointNanos)
                        >= files.plan().checkpointSeconds()) {
            String problem = fetchCheckpoint(true);
            checkpointFailures = problem.isEmpty() ? 0 : checkpointFailures + 1;
            // One failure is usual when the task has just ended or renamed a file.
            if (checkpointFailures != 1) {
                checkpointNanos = System.nanoTime();
            }
            if (checkpointFailures == 2) {
                say.accept(problem);
            }
        }
        if (isLastCall) {
            files.fetchPartialOutputs(machine, attempt);
        }
    }

    private String fetchCheckpoint(boolean isRunning) throws IOException {
        return files.fetchCheckpoint(machine, attempt, isRunning, () -> hasCheckpointAdvanced = true);
    }

    /** For any thread: the attempt is being signalled. */
    void expectSignal() {
        isInterrupted = true;
    }

    /** Fetches the checkpoint of an interrupted attempt, and then its last logs. A full disk here must not keep the VM. */
    private Result rescue(Symptoms symptoms, TaskScript.Signal taken) throws IOException {
        String checkpoint;
        try {
            checkpoint = isFresh ? "" : fetchCheckpoint(false);
        } catch (TaskScript.KeepingException e) {
            checkpoint = "its last checkpoint cannot be stored: " + e.getMessage();
        }
        try {
            files.fetchLogs(machine, attempt);
        } catch (IOException e) {
            // The VM may be gone by now.
        }
        String problem = Stream.of(
                        taken == TaskScript.Signal.IGNORED ? "it did not exit on SIGTERM in time and was killed" : "",
                        symptoms.problem(),
                        checkpoint)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
        return new Result(-1, seconds, problem, Cause.NOTICE);
    }

    private Result collect(Symptoms symptoms) throws IOException {
        String outputs = files.collect(machine, attempt, files.createFolder(attempt), say);
        String checkpoint = symptoms.exitCode() == 0 || isFresh ? "" : fetchCheckpoint(false);
        String problem = Stream.of(symptoms.problem(), outputs, checkpoint)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
        return new Result(symptoms.exitCode(), seconds, problem, symptoms.cause());
    }

    /** Whether a checkpoint with new content has been stored since the last call. */
    boolean takeCheckpointAdvanced() {
        boolean hasAdvanced = hasCheckpointAdvanced;
        hasCheckpointAdvanced = false;
        return hasAdvanced;
    }

    /** Deletes the attempt's files on the VM. To be called only after its end is recorded durably. */
    void forget() {
        try {
            int unused = machine.run(files.script().forget(attempt), output -> {});
        } catch (IOException e) {
            // The task is done; what is wrong with the VM shows at the next one.
        }
    }
}
