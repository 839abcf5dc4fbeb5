package io.omerta.protocol.job;

import java.util.Collections;
import java.util.List;

/**
 * The successful results of one task. Two votes agree only if no provider has a part in both.
 *
 * @param valid those in which no outvoted provider has a part
 * @param outvoted those that have lost a vote, and are not yet on their provider's record
 */
record Votes(List<TaskResult> valid, List<TaskResult> outvoted) {
    /** The votes that agree with another one; none if the output varies. */
    List<TaskResult> majority() {
        return varies()
                ? List.of()
                : valid.stream()
                        .filter(vote -> valid.stream().anyMatch(other -> agree(vote, other)))
                        .toList();
    }

    /** Whether a provider has contradicted itself, or has reproduced an outvoted output. */
    boolean varies() {
        return valid.stream()
                .anyMatch(vote -> valid.stream().anyMatch(other -> contradict(vote, other))
                        || outvoted.stream().anyMatch(other -> agree(vote, other)));
    }

    /** Whether the vote is decided, so that further runs only test if the task is deterministic. */
    boolean testsDeterminism() {
        return !outvoted.isEmpty() && !majority().isEmpty();
    }

    private static boolean agree(TaskResult one, TaskResult other) {
        return one.digest().equals(other.digest())
                && Collections.disjoint(one.authors().toList(), other.authors().toList());
    }

    private static boolean contradict(TaskResult one, TaskResult other) {
        return !one.digest().equals(other.digest())
                && one.provider().equals(other.provider())
                && one.resumedFrom().isEmpty()
                && other.resumedFrom().isEmpty();
    }
}
