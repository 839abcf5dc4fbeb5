package io.omerta.protocol.job;

import java.util.BitSet;
import java.util.List;

/** Decides from a task's results whether it runs again or is finished. */
final class Outcomes {
    private final Board board;
    private final Rerouting rerouting;
    private final Verification verification;
    private final Stragglers stragglers;
    private final BitSet held = new BitSet();

    Outcomes(Board board, Rerouting rerouting, Verification verification, Stragglers stragglers) {
        this.board = board;
        this.rerouting = rerouting;
        this.verification = verification;
        this.stragglers = stragglers;
    }

    void ended(Attempt attempt, JobEvent.Ended end) {
        Task task = attempt.task;
        Provider provider = attempt.vm.provider;
        boolean failedSetupBefore = provider.failsSetup;
        board.remove(attempt);
        attempt.vm.tasksEnded++;
        attempt.vm.keptUntilMillis = board.nowMillis;
        rerouting.ended(attempt.vm, end.kind());
        if (rerouting.avoidsSetupAt(provider)) {
            task.begun--;
            if (!failedSetupBefore) {
                long failing = board.providers.values().stream()
                        .filter(each -> each.failsSetup)
                        .count();
                board.say(provider.name() + ": the setup failed on the VM " + end.vm() + " (see the logs of task "
                        + task.number + "); its tasks go to other providers"
                        + (failing > 1
                                ? ". It has failed at " + failing
                                        + " providers: if it is wrong, end the job and correct it"
                                : ""));
            }
        } else {
            task.results.add(attempt.result(end.kind(), end.exitCode(), end.millis(), end.digest(), end.problem()));
        }
        if (end.kind() == TaskResult.Kind.SUCCEEDED) {
            stragglers.succeeded(attempt, end.millis());
            board.stopAttempts(task);
            task.checkpointBy.clear(); // a check starts afresh
            task.triesUsed = 0;
            if (verification.outvotes(task)) {
                reviewAll();
            }
        }
        review(task);
    }

    void reviewAll() {
        verification.recount();
        board.tasks.forEach(this::review);
    }

    void review(Task task) {
        board.dequeue(task);
        held.clear(task.number);
        if (task.end != null || !task.attempts.isEmpty()) {
            return;
        }
        if (runsAgain(task)) {
            board.enqueue(task);
        } else if (verification.isOn()) {
            held.set(task.number); // its provider may yet be outvoted
        } else {
            board.finish(task, verification.verdict(task));
        }
    }

    private boolean runsAgain(Task task) {
        List<TaskResult> results = board.results(task);
        if (results.isEmpty()) {
            return true;
        }
        boolean isWanted = results.stream().anyMatch(TaskResult::succeeded)
                ? verification.wantsRun(task)
                : board.settings.has(JobSettings.Option.REPEAT_FAILED) && rerouting.canPlace(board.constraint(task));
        return isWanted
                && results.stream().noneMatch(result -> result.kind() == TaskResult.Kind.GIVEN_UP)
                && results.stream().filter(this::countsAsFailure).count() < Math.max(2, board.settings.tries());
    }

    private boolean countsAsFailure(TaskResult result) {
        return !result.succeeded() && !rerouting.avoids(board.provider(result.provider()));
    }

    /** Whether nothing runs, and no provider is left for the checks and repeats that wait. */
    boolean isExhausted() {
        if (!isQuiet()) {
            return false;
        }
        reviewAll(); // a provider whose check came to nothing gets another
        return isQuiet();
    }

    private boolean isQuiet() {
        return board.running() == 0
                && board.constraints().stream()
                        .noneMatch(constraint -> rerouting.canPlace(constraint) || awaitsSecondProvider(constraint));
    }

    /** A queued job waits for the provider of a first check as it does for its first VM: without a time limit. */
    boolean awaitsSecondProvider(Constraint constraint) {
        return board.settings.has(JobSettings.Option.QUEUE)
                && constraint.excluded().size() == 1
                && verification.isOn()
                && board.queue(constraint).stream()
                        .anyMatch(task ->
                                board.votes(board.tasks.get(task)).valid().size() == 1);
    }

    /** Finishes every task that has a result. */
    void publish() {
        int before = board.finished();
        for (Task task : board.tasks) {
            if (task.end == null && !board.results(task).isEmpty()) {
                board.finish(task, verification.verdict(task));
            } else if (task.end == null) {
                review(task);
            }
        }
        held.clear();
        if (board.finished() > before) {
            verification.report();
        }
    }

    int held() {
        return held.cardinality();
    }
}
