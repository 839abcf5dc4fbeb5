package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.swarm.TaskTable;
import io.omerta.scenarios.model.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** What each task and each provider of a job did. */
final class JobTables {
    private JobTables() {}

    static void writeTasks(Path file, Collection<JsonNode> ends, PeerNames names) {
        try {
            TaskTable.write(file, ends.stream(), names::ofShortId);
        } catch (IOException e) {
            throw InvalidInputException.ofFile(file + " cannot be written", e);
        }
    }

    /** One line for each provider. */
    static List<String> providers(JsonNode view, PeerNames names) {
        return view.path("providers")
                .valueStream()
                .map(each -> "provider " + names.annotate(each.path("provider").asText()) + ": "
                        + count(each.path("tasks"), "task") + ", " + count(each.path("failures"), "failure")
                        + (each.path("wrong").asInt() == 0 ? "" : ", " + count(each.path("wrong"), "wrong result"))
                        + (each.path("notices").asInt() == 0 ? "" : ", " + count(each.path("notices"), "notice"))
                        + (each.path("tasks").asInt() == 0
                                ? ""
                                : ", median " + each.path("median_seconds").asText() + " s")
                        + ", " + each.path("credits").asText() + " credits")
                .toList();
    }

    private static String count(JsonNode number, String noun) {
        return number.asInt() + " " + noun + (number.asInt() == 1 ? "" : "s");
    }
}
