package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.Default;
import io.omerta.node.api.JobPolicy;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.TaskPlan;
import io.omerta.node.api.VmRequests.Rent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file of a {@link JobOrder}. The first release that had jobs lacks the fields with defaults. */
record StoredJob(
        String id,
        int count,
        String command,
        String each,
        int machines,
        int tries,
        long microsMax,
        boolean away,
        long sinceMillis,
        Rent machine,
        @Default TaskPlan plan,
        @Default JobPolicy policy,
        @Default Filter filter,
        @Default long number,
        @Default String out,
        @Default List<String> resultFolders,
        @Default Sources sources) {
    private static final JsonMapper JSON = new JsonMapper();

    static byte[] bytes(JobOrder order) throws IOException {
        Submission submission = order.submission();
        StoredJob job = new StoredJob(
                order.id(),
                order.count(),
                order.command(),
                order.each(),
                order.machines(),
                order.tries(),
                order.microsMax(),
                order.away(),
                order.sinceMillis(),
                order.machine(),
                order.plan(),
                order.policy(),
                order.filter(),
                submission.number(),
                submission.out(),
                submission.resultFolders(),
                submission.sources());
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(Binding.write(job));
    }

    static JobOrder read(Path file) throws IOException {
        JsonNode json = JSON.readTree(file.toFile());
        if (!(json instanceof ObjectNode fields)) {
            throw new IOException(file + ": not a valid job: it holds no JSON object");
        }
        // Up to release 0.5, these three were stored as a client had sent them.
        if (json.path("micros_max").bigIntegerValue().signum() < 0) {
            fields.put("micros_max", 0);
        }
        fields.set("machine", Binding.salvaged(json.path("machine"), Rent.class));
        fields.set("filter", Binding.salvaged(json.path("filter"), Filter.class));
        try {
            return Binding.read(fields, StoredJob.class).order();
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": not a valid job: " + e.getMessage(), e);
        }
    }

    private JobOrder order() {
        return new JobOrder(
                id,
                count,
                command,
                each,
                machines,
                tries,
                microsMax,
                away,
                machine,
                sinceMillis,
                plan,
                policy,
                filter,
                new Submission(number, out, sources, resultFolders));
    }
}
