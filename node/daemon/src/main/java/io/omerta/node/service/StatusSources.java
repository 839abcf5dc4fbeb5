package io.omerta.node.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.wallet.StatusLine;
import java.util.List;
import java.util.function.Function;

/** The parts of a node that add lines to {@code status}, whichever ledger it runs. Each says nothing while it has no news. */
final class StatusSources {
    private static final List<Function<RunningNode, List<StatusLine>>> ALL =
            List.of(V3Status::lines, MigrationStatus::lines);

    private StatusSources() {}

    static void addTo(ObjectNode status, RunningNode node) {
        ALL.forEach(source -> source.apply(node).forEach(line -> line.addTo(status)));
    }
}
