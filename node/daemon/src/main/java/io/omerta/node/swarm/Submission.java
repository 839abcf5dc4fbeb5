package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
    public static final Submission NONE = of(MissingNode.getInstance());

    public Submission {
        inputPaths = List.copyOf(inputPaths);
        resultFolders = List.copyOf(resultFolders);
        for (String folder : List.of(out, inputBase)) {
            if (!folder.isEmpty() && !Path.of(folder).isAbsolute()) {
                throw new IllegalArgumentException("a job's folders must be absolute paths, not " + folder);
            }
        }
    }

    /** Reads {@code number}, {@code out}, {@code sources} and {@code result_folders} of a request or a stored job. All are optional. */
    public static Submission of(JsonNode json) {
        return new Submission(
                json.path("number").asLong(),
                json.path("out").asText(""),
                json.at("/sources/local").asText(""),
                json.at("/sources/paths").valueStream().map(JsonNode::asText).toList(),
                json.path("result_folders")
                        .valueStream()
                        .map(JsonNode::asText)
                        .distinct()
                        .toList());
    }

    /** The field {@code sources} for inputs that were packed from these paths. */
    public static ObjectNode sources(Path base, List<String> paths) {
        return sources(base.toAbsolutePath().normalize().toString(), paths);
    }

    private static ObjectNode sources(String base, List<String> paths) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("local", base);
        paths.forEach(json.putArray("paths")::add);
        return json;
    }

    /** The fields that {@link #of} reads. */
    public ObjectNode toJson() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("number", number).put("out", out);
        resultFolders.forEach(json.putArray("result_folders")::add);
        return json.set("sources", sources(inputBase, inputPaths));
    }

    Submission numbered(long next) {
        return new Submission(next, out, inputBase, inputPaths, resultFolders);
    }
}
