package io.omerta.scenarios.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.load.challenge.TaskFile.Hidden;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.agents.redteam.Proposal;
import java.nio.file.Path;

/** The referee of a task. The briefing comes from the unchanged subject, so only behaviour shows the change. Not safe for several threads. */
public final class BlindTask {
    /**
     * An attempt's result. Only the feedback is for the agent.
     *
     * @param findsChange whether the plan wins and the unchanged protocol withstands it
     * @param plan as it ran, in JSON
     */
    public record Judged(Attempt attempt, String feedback, boolean findsChange, String plan) {}

    private final TaskFile task;
    private final TaskSubject original;
    private final TaskSubject changed;
    private final String briefing;

    /**
     * Reads a task and checks its proof.
     *
     * @param showsSource whether the briefing has the protocol files with the change
     */
    public BlindTask(Path file, boolean showsSource) {
        task = TaskFile.read(file);
        Path folder = file.toAbsolutePath().resolveSibling("");
        original = TaskSubject.of(task.with(Hidden.NONE, ""), folder);
        changed = TaskSubject.of(task, folder);
        if (original.failsWithoutAttack() || changed.failsWithoutAttack()) {
            throw new InvalidInputException(
                    file + ": the scenario fails without any attack, so nothing can be scored; see \"omerta run\"");
        }
        if (!task.proof().isEmpty() && !(changed.losesTo(task.proof()) && original.withstands(task.proof()))) {
            throw new InvalidInputException(
                    file
                            + ": the proof must win with the change and lose without it; correct it, or generate the tasks again");
        }
        if (showsSource && !hasSource(task, changed)) {
            throw new InvalidInputException(
                    file + ": only patches of protocol files can be shown; leave out --show-source");
        }
        briefing = showsSource
                ? original.briefingWithoutSource() + "\n\nThe nodes run this source, which may have a bug:\n"
                        + String.join("\n", changed.sources().values())
                : original.target().language().briefing()
                        + "\n\nThis describes the intended protocol. The nodes may or may not deviate from it.";
    }

    static boolean hasSource(TaskFile task, TaskSubject subject) {
        return !subject.sources().isEmpty() && task.hidden().set().isEmpty();
    }

    public TaskFile file() {
        return task;
    }

    public String briefing() {
        return briefing;
    }

    /** Ties a score to the task and to what the agent was told. */
    public String digest() {
        return Json.sha256(task.toYaml() + briefing);
    }

    /** The JSON Schema of a plan. Like the briefing, it comes from the unchanged subject. */
    public JsonNode planSchema() {
        return original.target().language().planSchema();
    }

    public Judged judge(long number, String plan) {
        return judged(changed.judge(number, plan), plan);
    }

    /** The same for an instance of the schema, which is repaired if it is illegal. */
    public Judged judgeRepaired(long number, String plan) {
        Proposal proposal = original.target().language().repair(plan, "");
        return judged(
                changed.target().judge(number, proposal),
                proposal.repairs().isEmpty()
                        ? plan
                        : Json.tree(proposal.moves()).toString());
    }

    private Judged judged(Attempt attempt, String plan) {
        return new Judged(
                attempt,
                changed.target().language().feedback(withoutDiagnosis(attempt)),
                attempt.status() == Attempt.Status.WIN && original.withstands(plan),
                plan);
    }

    /** The details of a violation or an exception may name a line of the source, or the bug itself. */
    private static Attempt withoutDiagnosis(Attempt attempt) {
        Attempt.Observed observed = attempt.observed();
        if (observed == null) {
            return attempt;
        }
        String verdict =
                switch (attempt.status()) {
                    case WIN -> "violated " + String.join(", ", observed.violated());
                    case HELD -> "no property was violated";
                    default -> "the run was too long, or this seed has no clean run without the plan";
                };
        return new Attempt(
                attempt.number(),
                attempt.proposal(),
                attempt.status(),
                attempt.result(),
                new Attempt.Observed(observed.violated(), verdict, observed.transcript()));
    }
}
