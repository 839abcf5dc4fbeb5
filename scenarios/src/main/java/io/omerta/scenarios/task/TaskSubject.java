package io.omerta.scenarios.task;

import io.omerta.scenarios.campaign.PlanTarget;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.load.challenge.TaskFile.Hidden;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A challenge or scenario with one hidden change, or none. */
interface TaskSubject {
    /** @param folder the task's, for relative paths */
    static TaskSubject of(TaskFile task, Path folder) {
        return of(task, folder, new CancellationToken());
    }

    /** The same with a search that can be cancelled. */
    static TaskSubject of(TaskFile task, Path folder, CancellationToken cancellation) {
        return task.isChallenge()
                ? ChallengeSubject.of(task, folder, cancellation)
                : ScenarioSubject.of(task, folder, cancellation);
    }

    PlanTarget target();

    boolean failsWithoutAttack();

    /** The changes that a generator can try. */
    List<Hidden> mutations();

    /** The first winning plan of a built-in attacker, in JSON. */
    Optional<String> search(AttackerKind kind, long seed, long attempts);

    /** Of a plan that wins. */
    String minimised(String plan);

    /** The protocol files that the nodes run, by name; none if the nodes are written otherwise. */
    SortedMap<String, String> sources();

    String briefingWithoutSource();

    default Attempt judge(long number, String plan) {
        return target().judge(number, target().language().parse(plan, ""));
    }

    default boolean losesTo(String plan) {
        return judge(1, plan).status() == Attempt.Status.WIN;
    }

    /** A plan that is refused or cannot be judged shows nothing. */
    default boolean withstands(String plan) {
        Attempt.Status status = judge(1, plan).status();
        return status == Attempt.Status.HELD || status == Attempt.Status.WITHIN_BOUND;
    }
}
