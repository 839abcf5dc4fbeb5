package io.omerta.node.swarm;

import io.omerta.node.api.JobRequests.Sources;
import java.nio.file.Path;
import java.util.List;

/**
 * Where a job stands among the others, and which of its owner's folders belong to it.
 *
 * @param number rises with each job of a node, whatever its clock does; 0 for a job of an earlier release
 * @param out the folder that gets the results when the job is over; may be empty
 * @param inputBase the folder at which the input paths start; empty if it is not known
 * @param resultFolders every {@code --out} that the job has had, which are never among its inputs
 */
public record Submission(
        long number, String out, String inputBase, List<String> inputPaths, List<String> resultFolders) {
    public static final Submission NONE = new Submission(0, "", "", List.of(), List.of());

    public Submission {
        inputPaths = List.copyOf(inputPaths);
        resultFolders = resultFolders.stream().distinct().toList();
        for (String folder : List.of(out, inputBase)) {
            if (!folder.isEmpty() && !Path.of(folder).isAbsolute()) {
                throw new IllegalArgumentException("a job's folders must be absolute paths, not " + folder);
            }
        }
    }

    public Submission(long number, String out, Sources sources, List<String> resultFolders) {
        this(number, out, sources.local(), sources.paths(), resultFolders);
    }

    public Sources sources() {
        return new Sources(inputBase, inputPaths);
    }

    Submission numbered(long next) {
        return new Submission(next, out, inputBase, inputPaths, resultFolders);
    }
}
