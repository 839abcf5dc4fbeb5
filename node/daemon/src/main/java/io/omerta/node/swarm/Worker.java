package io.omerta.node.swarm;

import io.omerta.protocol.job.JobAction;
import io.omerta.protocol.job.JobEvent;
import io.omerta.protocol.job.TaskResult;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs on one VM the attempts that the scheduler starts there, and reports what becomes of them and of the VM. One thread follows the
 * first attempt; a second edits the VM's queue meanwhile. The job's lock may be held when this one is taken, never the reverse.
 */
final class Worker {
    private static final long AGAIN_MILLIS = 1_000;

    /** So long before a VM ends, the files of its unfinished task are saved. */
    private static final long LAST_CALL_MILLIS = 30_000;

    private static final int SETUP_EXIT_CODE = 125;

    /** What the workers of a job share. */
    record Shared(
            Fleet fleet,
            TaskScript script,
            TaskFiles files,
            AttemptResults results,
            Silences silences,
            long tickMillis) {}

    private final Job job;
    private final Shared shared;
    private final Fleet.Machine machine;
    private final VmWatch watch;
    private final ExecutorService edits;
    private final Map<Attempt, JobAction.Checkpoint> queue = new LinkedHashMap<>();
    private final Set<Attempt> withdrawing = new HashSet<>();
    private @Nullable Attempt current;
    private @Nullable AttemptRun following;

    /** How many attempts were started here, and how many of them the VM's own queue has. */
    private long started;

    private long handedOver;
    private boolean isHandingOver;
    private volatile boolean closed;

    /** Whether the VM has answered about an attempt. Only for the thread that follows them. */
    private boolean hasDelivered;

    Worker(Job job, Shared shared, Fleet.Machine machine) {
        this.job = job;
        this.shared = shared;
        this.machine = machine;
        this.watch = new VmWatch(machine, shared.silences());
        this.edits = Executors.newSingleThreadExecutor(job::newThread);
    }

    Fleet.Machine machine() {
        return machine;
    }

    VmWatch watch() {
        return watch;
    }

    String provider() {
        return ProviderRecords.id(machine.provider());
    }

    synchronized void start(Attempt attempt, JobAction.Checkpoint checkpoint) {
        queue.put(attempt, checkpoint);
        started++;
        notifyAll();
    }

    synchronized void stop(Attempt attempt) {
        queue.remove(attempt);
        edits.execute(() -> cancel(attempt));
    }

    private void cancel(Attempt attempt) {
        try {
            int unused = machine.run(shared.script().cancel(attempt), output -> {});
        } catch (IOException e) {
            // It ends with its VM at the latest.
        }
    }

    /** The thread that follows the attempt sees its end, and fetches its checkpoint. */
    synchronized void interrupt(Attempt attempt, long graceMillis) {
        if (following != null && attempt.equals(current)) {
            following.expectSignal();
        }
        edits.execute(() -> {
            if (exitCode(shared.script().interrupt(attempt, graceMillis)) == TaskScript.UNBEGUN) {
                job.report(new JobEvent.Interrupted(machine.id(), attempt.task(), attempt.number(), false, ""));
            }
        });
    }

    synchronized void withdraw(Attempt attempt) {
        boolean mayBeUnbegun = queue.containsKey(attempt) && !attempt.equals(current) && withdrawing.add(attempt);
        edits.execute(() -> {
            boolean isWithdrawn = mayBeUnbegun && exitCode(shared.script().withdraw(attempt)) == 0;
            job.report(new JobEvent.Withdrawn(machine.id(), attempt.task(), attempt.number(), isWithdrawn));
            synchronized (this) {
                withdrawing.remove(attempt);
                if (isWithdrawn) {
                    queue.remove(attempt);
                }
                notifyAll();
            }
        });
    }

    /** Asks until the VM answers: a command whose connection broke may have had its effect. Gives -1 if it never does. */
    private int exitCode(String script) {
        int failures = 0;
        do {
            try {
                return machine.run(script, output -> {});
            } catch (IOException e) {
                failures += machine.isSilent() ? 0 : 1;
            }
        } while (!closed && failures < Job.FAILURES_MAX && job.pause(AGAIN_MILLIS));
        return -1;
    }

    /** Sends the VM its queue and the files for it, so that it works without this node. To be called until {@link #isHandedOver}. */
    synchronized void handOver() {
        if (closed || isHandingOver || isHandedOver()) {
            return;
        }
        isHandingOver = true;
        long upTo = started;
        List<Attempt> attempts = List.copyOf(queue.keySet());
        edits.execute(() -> {
            boolean isSent = send(attempts);
            synchronized (this) {
                handedOver = isSent ? upTo : handedOver;
                isHandingOver = false;
            }
        });
    }

    private boolean send(List<Attempt> attempts) {
        try {
            for (Attempt attempt : attempts) {
                shared.files().stage(machine, attempt);
            }
            int unused = machine.run(shared.script().queue(attempts), output -> {});
            return true;
        } catch (IOException | RuntimeException e) {
            if (job.pause(AGAIN_MILLIS) && !closed) {
                job.tell("VM " + machine.id() + ": " + e.getMessage());
            }
            return false;
        }
    }

    synchronized boolean isHandedOver() {
        return handedOver == started;
    }

    synchronized boolean isBusy() {
        return !queue.isEmpty();
    }

    synchronized boolean has(Attempt attempt) {
        return !closed && queue.containsKey(attempt);
    }

    /** Returns when the VM is lost or released. Only this thread reports a loss, so none overtakes a result that has arrived. */
    void work() {
        String why = "";
        try {
            while (!closed && why.isEmpty()) {
                Attempt attempt = next();
                if (attempt == null && hasDelivered && !machine.isSilent()) {
                    noteFetched(); // it holds nothing more
                }
                why = attempt == null ? "" : follow(attempt);
                why = why.isEmpty() ? shared.silences().trouble(machine) : why;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            why = e.toString();
        }
        if (!closed) {
            job.lost(this, why);
        }
    }

    private synchronized @Nullable Attempt next() throws InterruptedException {
        current = queue.keySet().stream()
                .findFirst()
                .filter(first -> !withdrawing.contains(first))
                .orElse(null);
        if (current == null) {
            TimeUnit.MILLISECONDS.timedWait(this, shared.tickMillis());
        }
        return current;
    }

    private synchronized boolean isCopy(Attempt attempt) {
        return queue.get(attempt) == JobAction.Checkpoint.READ_ONLY;
    }

    /** Follows an attempt until it ends or is stopped; returns why the VM cannot be used any more, or an empty text. */
    private String follow(Attempt attempt) throws InterruptedException {
        AttemptRun run = new AttemptRun(shared.files(), machine, attempt, isCopy(attempt), job::tell);
        synchronized (this) {
            following = run;
        }
        int failures = 0;
        while (has(attempt)) {
            String why = shared.silences().trouble(machine);
            if (!why.isEmpty() || failures >= Job.FAILURES_MAX) {
                return why.isEmpty() ? "its commands keep failing" : why;
            }
            try {
                Optional<AttemptRun.Result> result = poll(attempt, run);
                if (result.isPresent() && result.get().cause() == AttemptRun.Cause.NOTICE) {
                    job.report(new JobEvent.Interrupted(
                            machine.id(),
                            attempt.task(),
                            attempt.number(),
                            true,
                            result.get().problem()));
                    synchronized (this) {
                        queue.clear(); // the release may have to wait for the disk
                    }
                    return "";
                } else if (result.isPresent()) {
                    end(attempt, run, result.get());
                    return "";
                }
                failures = 0;
            } catch (TaskScript.KeepingException e) {
                job.tell("results cannot be kept, and wait on their VM: " + e.getMessage());
                Thread.sleep(10 * AGAIN_MILLIS);
            } catch (IOException e) {
                if (has(attempt)
                        && !machine.isSilent()
                        && shared.silences().trouble(machine).isEmpty()) {
                    failures++;
                    job.tell("VM " + machine.id() + ": " + e.getMessage());
                }
                Thread.sleep(AGAIN_MILLIS);
            }
        }
        if (!closed) {
            cancel(attempt); // the last poll may have started it after it was stopped
        }
        return "";
    }

    private Optional<AttemptRun.Result> poll(Attempt attempt, AttemptRun run) throws IOException {
        try {
            Optional<AttemptRun.Result> result =
                    run.poll(watch.endMillis() - shared.fleet().nowMillis() < LAST_CALL_MILLIS);
            hasDelivered = true;
            noteFetched();
            return result;
        } catch (TaskFiles.UnpackingException e) {
            String why = String.valueOf(e.getMessage());
            shared.results().storeEmpty(attempt);
            job.cannotUnpack(provider(), why);
            return Optional.of(new AttemptRun.Result(SETUP_EXIT_CODE, 0, why, AttemptRun.Cause.SETUP));
        } finally {
            if (run.takeCheckpointAdvanced()) {
                job.report(new JobEvent.Checkpointed(machine.id(), attempt.task(), attempt.number()));
            }
        }
    }

    private void noteFetched() {
        if (machine instanceof Detachable paid) {
            paid.fetched();
        }
    }

    private void end(Attempt attempt, AttemptRun run, AttemptRun.Result result)
            throws IOException, InterruptedException {
        TaskResult.Kind ran = result.exitCode() == 0 && result.problem().isEmpty()
                ? TaskResult.Kind.SUCCEEDED
                : TaskResult.Kind.FAILED;
        job.ended(
                this,
                new JobEvent.Ended(
                        machine.id(),
                        attempt.task(),
                        attempt.number(),
                        result.cause() == AttemptRun.Cause.SETUP ? TaskResult.Kind.SETUP_FAILED : ran,
                        result.exitCode(),
                        Math.max(0, Math.round(result.seconds() * 1_000)),
                        job.order().policy().verify() > 0 ? shared.results().digest(attempt) : "",
                        result.problem()));
        synchronized (this) {
            queue.remove(attempt);
        }
        while (!job.isSaved() && !closed) {
            Thread.sleep(AGAIN_MILLIS);
        }
        if (!closed) {
            run.forget();
        }
    }

    /** Stops using the VM, which goes on. */
    synchronized void close() {
        closed = true;
        edits.shutdownNow();
        notifyAll();
    }
}
