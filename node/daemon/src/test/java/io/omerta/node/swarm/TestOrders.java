package io.omerta.node.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.api.Binding;
import io.omerta.node.api.JobRequests.Sources;
import io.omerta.node.api.VmRequests.Rent;
import io.omerta.node.rent.Wish;

/** Parts of a {@link JobOrder}, from one JSON object that has the fields of several. */
final class TestOrders {
    static final Rent VM = Wish.of("small").request();

    private TestOrders() {}

    static <T extends Record> T part(JsonNode json, Class<T> type) {
        return Binding.read(Binding.salvaged(json, type), type);
    }

    static Submission submission(JsonNode json) {
        return new Submission(
                0,
                json.path("out").asText(),
                part(json.path("sources"), Sources.class),
                json.path("result_folders").valueStream().map(JsonNode::asText).toList());
    }
}
