package io.omerta.scenarios.maelstrom.runtime;

import io.omerta.scenarios.maelstrom.runtime.RunningNode.FileUse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses state in files, for the nodes of one replication. What a node writes to a file goes to its log instead, so a node that looks at
 * that file, be it the same or another, would not find what it finds under Maelstrom.
 */
public final class FileGuard {
    private static final int PATHS_MAX = 100_000;

    private final Set<String> written = new HashSet<>();
    private final Set<String> examined = new HashSet<>();
    private Optional<String> warning = Optional.empty();

    /** A node's {@link RunningNode#step}. A refusal replaces its own failure, which the missing file may have caused. */
    public RunningNode.Step step(RunningNode node, long nowNanos, long unixNanos, List<String> input)
            throws NodeFailure {
        RunningNode.Step step;
        try {
            step = node.step(nowNanos, unixNanos, input);
        } catch (NodeFailure failure) {
            check(node.fileUses());
            throw failure;
        }
        List<FileUse> uses = node.fileUses();
        check(uses);
        for (FileUse use : uses) {
            if (use.kind() == FileUse.Kind.MISS) { // it may go on otherwise than under Maelstrom
                throw new NodeFailure(
                        NodeFailure.Kind.UNSUPPORTED,
                        "looked for the file " + use.shown() + "; a module has no files, so build the data in");
            }
        }
        return step;
    }

    /** Present once a node has written to a file. */
    public Optional<String> warning() {
        return warning;
    }

    private void check(List<FileUse> uses) throws NodeFailure {
        for (FileUse use : uses) {
            int nameStart = use.path().lastIndexOf('/') + 1;
            boolean isWrite = use.kind() == FileUse.Kind.WRITE;
            for (String path :
                    isWrite ? List.of(use.path(), use.path().substring(0, nameStart)) : List.of(use.path())) {
                if ((isWrite ? examined : written).contains(path)) {
                    throw new NodeFailure(
                            NodeFailure.Kind.UNSUPPORTED,
                            "keeps state in the file " + use.shown() + ", which cannot be simulated;"
                                    + " keep state in memory or in the service lin-kv, and log to standard error");
                }
                Set<String> paths = isWrite ? written : examined;
                if (paths.size() < PATHS_MAX) {
                    paths.add(path);
                }
            }
            if (warning.isEmpty() && isWrite) {
                // Without its folder, which differs between computers.
                warning = Optional.of("what a node writes to the file "
                        + use.path().substring(nameStart) + " goes to the log instead");
            }
        }
    }
}
