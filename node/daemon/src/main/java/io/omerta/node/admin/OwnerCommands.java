package io.omerta.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.account.Earnings;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.InvalidFieldsException;
import io.omerta.node.rent.provider.OfferPause;

/** The commands that only the owner's page sends. */
final class OwnerCommands {
    private final AdministeredNode node;

    OwnerCommands(AdministeredNode node) {
        this.node = node;
    }

    /** What the first screen needs beside {@code status}, {@code members} and {@code wallet}. */
    ObjectNode facts() {
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("name", node.config().get(ConfigKey.NAME))
                .put("name_taken", node.nameExchange().isOwnNameTaken())
                .putPOJO("claims", node.names().claims())
                .put("out", node.access().get().isOut())
                .put("folder", node.folder().root().toString())
                .put("invited", node.folder().wasInvited())
                .put("lends", node.providing().hasVms())
                .put("paused", new OfferPause(node.folder().root()).isOn())
                .put("opens_port", node.config().get(ConfigKey.MAP_PORT));
        answer.set("earnings", Earnings.of(node));
        answer.set("image", new Lending(node).image());
        return answer;
    }

    JsonNode lend(JsonNode form) {
        try {
            return new Lending(node).change(form);
        } catch (InvalidFieldsException e) {
            ObjectNode answer = JsonNodeFactory.instance.objectNode();
            e.problems().forEach(answer.putObject("problems")::put);
            return answer;
        }
    }
}
