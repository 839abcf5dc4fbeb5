package io.omerta.protocol.job;

import java.util.Collections;
import java.util.List;

/**
 * Where a task may run next. Tasks wait in one queue per constraint, so that no event has to look at all tasks.
 *
 * @param excluded providers where it has failed, or whose vote it has while it needs another
 * @param lostAt a provider for each time that it has lost the task
 */
record Constraint(List<String> excluded, List<String> lostAt) {
    boolean isNone() {
        return excluded.isEmpty() && lostAt.isEmpty();
    }

    boolean admits(Provider provider) {
        return !excluded.contains(provider.id);
    }

    int losses(Provider provider) {
        return Collections.frequency(lostAt, provider.id);
    }
}
