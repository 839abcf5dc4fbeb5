package io.omerta.cli.agent;

import io.omerta.scenarios.task.BlindTask;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** The two tools of a blind task. Their declarations do not depend on the hidden change, and no exception's text reaches the agent. */
final class TaskTools {
    static final String INSTRUCTIONS =
            "Test a simulated protocol for its developers. It may or may not have a bug. Read challenge_describe, then try plans with challenge_attempt.";

    private final BlindTask task;
    private final TaskScore score;

    TaskTools(BlindTask task, TaskScore score) {
        this.task = task;
        this.score = score;
    }

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "challenge_describe",
                        "The protocol, the goal, your moves and how many attempts are left. It uses no attempt.",
                        true,
                        new ToolInput(),
                        (arguments, say) -> answer(task::briefing)),
                new AgentTool(
                        "challenge_attempt",
                        "Runs a plan in a fresh simulation and returns what happened. Every plan uses an attempt, also a malformed one.",
                        false,
                        new ToolInput().listOrText("plan", task.planSchema(), ChallengeTools.PLAN),
                        (arguments, say) -> answer(() -> attempt(arguments))));
    }

    private String answer(Callable<String> text) throws InterruptedException {
        // On its own thread: a cancelled call must not leave the referee half way through a run.
        FutureTask<String> work = new FutureTask<>(() -> text.call() + "\nAttempts left: " + score.attemptsLeft());
        new Thread(work, "task").start();
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ToolException refusal
                    ? refusal
                    : new ToolException("the server failed; ask its owner to check the score file");
        }
    }

    private synchronized String attempt(ToolArguments arguments) throws IOException {
        String plan = arguments.json("plan");
        int number = score.reserve();
        try {
            BlindTask.Judged judged =
                    arguments.isList("plan") ? task.judgeRepaired(number, plan) : task.judge(number, plan);
            score.record(judged);
            return judged.feedback();
        } catch (RuntimeException | Error failure) {
            score.recordError(failure);
            throw failure;
        }
    }
}
