package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The owner's commands that protocol v3 answers in its own way. */
final class V3Commands {
    private V3Commands() {}

    /** Empty for any other command. */
    static Optional<JsonNode> answer(RunningNode node, String command, JsonNode request) {
        return Optional.ofNullable(
                switch (command) {
                    case "pay" -> new V3Payments(node).pay(request);
                    default -> null;
                });
    }
}
