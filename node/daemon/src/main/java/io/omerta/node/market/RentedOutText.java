package io.omerta.node.market;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The notices and the queue in a node's answer to {@code rented_out}, for its owner. */
public final class RentedOutText {
    private RentedOutText() {}

    /** @param names gives the id and name for a member's key */
    public static List<String> lines(JsonNode answer, UnaryOperator<String> names) {
        List<String> lines = new ArrayList<>();
        for (JsonNode machine : answer.path("machines")) {
            if (machine.has("notice")) {
                lines.add(machine.at("/notice/text").asText().split(";", 2)[0]); // the rest is advice to the consumer
            }
        }
        List<String> waiting = answer.path("waiting")
                .valueStream()
                .map(member -> names.apply(member.path("consumer").asText()))
                .toList();
        if (!waiting.isEmpty()) {
            lines.add("waiting for a VM, in this order: " + String.join(", ", waiting));
        }
        return lines;
    }
}
