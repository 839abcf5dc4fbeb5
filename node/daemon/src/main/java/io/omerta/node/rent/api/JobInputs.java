package io.omerta.node.rent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Client;
import io.omerta.node.api.JobRequests.Filter;
import io.omerta.node.api.JobRequests.InputFiles;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.JobRequests.SubmitJob;
import io.omerta.node.swarm.InputArchive;
import io.omerta.node.swarm.LeftOut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Packs the {@code files} of a job, for clients that do not pack them themselves. */
record JobInputs(Path nodeFolder) {
    interface Start {
        @Nullable
        JsonNode of(SubmitJob packed) throws IOException;
    }

    /** Starts a job while its archive exists, and adds to the answer what was left out. */
    @Nullable
    JsonNode packing(SubmitJob request, Client client, Start start) throws IOException {
        InputFiles files = request.files();
        if (files == null) {
            return start.of(request);
        }
        Path base = LocalApi.local(files.local());
        List<String> excludes =
                Objects.requireNonNullElse(files.exclude(), request.filter().exclude());
        Path archive = Files.createTempFile(nodeFolder, "inputs", ".draft");
        try {
            LeftOut leftOut = InputArchive.write(archive, base, files.paths(), excludes, List.of(nodeFolder))
                    .leftOut();
            if (!leftOut.isEmpty()) {
                client.line(leftOut.text()); // a held job is answered before this method goes on
            }
            JsonNode job = start.of(request.packed(archive, new Filter(excludes), Sources.of(base, files.paths())));
            return job instanceof ObjectNode view ? leftOut.addTo(view) : job;
        } finally {
            Files.deleteIfExists(archive);
        }
    }
}
