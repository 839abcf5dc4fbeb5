package io.omerta.node.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.omerta.node.api.JobRequests;
import io.omerta.node.folder.PeerNames;
import io.omerta.node.ops.StatusPage;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The batch jobs on the status page: all that have or get VMs, and the latest of the others. */
final class JobSection {
    private static final int LATEST = 5;

    private JobSection() {}

    static StatusPage addTo(StatusPage page, Path socket, PeerNames names) {
        List<List<String>> jobs = new ArrayList<>();
        List<List<String>> providers = new ArrayList<>();
        JsonNode all = jobs(socket);
        for (int i = all.size() - 1; i >= 0; i--) {
            JsonNode job = all.path(i);
            if (jobs.size() < LATEST || (job.path("state").asText().equals("running") && !job.has("waiting_since"))) {
                jobs.add(row(job, job, names, "state", "tasks", "running", "waiting", "credits", "waiting_for"));
                job.path("providers")
                        .forEach(each -> providers.add(row(
                                job,
                                each,
                                names,
                                "provider",
                                "tasks",
                                "failures",
                                "wrong",
                                "notices",
                                "median_seconds",
                                "credits")));
            }
        }
        return page.heading("Batch jobs")
                .table(List.of("Job", "State", "Tasks", "Running", "Waiting", "Credits", "Note"), jobs, "None.")
                .table(
                        List.of(
                                "Job",
                                "Provider",
                                "Tasks",
                                "Failures",
                                "Wrong results",
                                "Notices",
                                "Median seconds",
                                "Credits"),
                        providers,
                        "");
    }

    private static JsonNode jobs(Path socket) {
        try {
            return DeskClient.ask(socket, new JobRequests.ListJobs()).path("jobs");
        } catch (IOException starting) {
            return MissingNode.getInstance();
        }
    }

    private static List<String> row(JsonNode job, JsonNode values, PeerNames names, String... fields) {
        return Stream.concat(
                        Stream.of(job.path("id").asText()),
                        Stream.of(fields)
                                .map(field -> names.annotate(values.path(field).asText())))
                .toList();
    }
}
