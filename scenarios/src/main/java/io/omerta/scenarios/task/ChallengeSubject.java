package io.omerta.scenarios.task;

import io.omerta.scenarios.campaign.ChallengeTarget;
import io.omerta.scenarios.load.challenge.ChallengeLoader;
import io.omerta.scenarios.load.challenge.TaskFile;
import io.omerta.scenarios.load.challenge.TaskFile.Hidden;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.AttackerKind;
import io.omerta.sim.agents.redteam.Referee;
import io.omerta.sim.replication.CancellationToken;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A challenge, whose hidden changes are planted flaws. */
record ChallengeSubject(ChallengeTarget target, CancellationToken cancellation) implements TaskSubject {
    static ChallengeSubject of(TaskFile task, Path folder, CancellationToken cancellation) {
        if (!task.set().isEmpty()
                || !task.hidden().set().isEmpty()
                || task.hidden().patch() != null) {
            throw new InvalidInputException("overrides and patches need a scenario; a challenge is changed by flaws");
        }
        String name = task.subject();
        return new ChallengeSubject(
                ChallengeTarget.of(
                                ChallengeLoader.load(
                                        ChallengeLoader.shippedNames().contains(name) || !name.matches(".*[./].*")
                                                ? name
                                                : folder.resolve(name).toString()),
                                task.hidden().flaws())
                        .timed(),
                cancellation);
    }

    @Override
    public boolean failsWithoutAttack() {
        return false; // all trades of a challenge are with the attacker
    }

    @Override
    public List<Hidden> mutations() {
        return target.source().challenge().flaws().stream()
                .map(flaw -> new Hidden(List.of(flaw), List.of(), null))
                .toList();
    }

    @Override
    public Optional<String> search(AttackerKind kind, long seed, long attempts) {
        // Nobody reads the outcomes of these runs.
        return Referee.of(target.referee().challenge().withTimedOutcomes(false))
                .search(kind, seed, attempts, cancellation::isCancelled)
                .map(win -> Json.tree(win.proposal().moves()).toString());
    }

    @Override
    public String minimised(String plan) {
        return Json.tree(target.minimised(target.language().parse(plan, "").plan(), cancellation)
                        .toData())
                .toString();
    }

    @Override
    public SortedMap<String, String> sources() {
        return new TreeMap<>();
    }

    @Override
    public String briefingWithoutSource() {
        return target.language().briefing();
    }
}
