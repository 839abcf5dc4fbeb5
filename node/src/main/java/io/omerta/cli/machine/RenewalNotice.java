package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.rent.socket.DeskClient;
import java.util.Optional;

/** What the owner of a VM has to know about its next renewal, from an entry of the list of rented VMs. */
final class RenewalNotice {
    private static final String WAITS = "renewal_waits_because";

    private RenewalNotice() {}

    /** Whether a renewal stands at the provider's trust limit. */
    static boolean waits(JsonNode machine) {
        return machine.has(WAITS);
    }

    static Optional<String> of(JsonNode machine) {
        String id = machine.path("id").asText();
        if (machine.path("renewing").asBoolean()) {
            return Optional.of(id + " is being renewed; its current lock lasts until "
                    + machine.path("locked_until").asText()
                    + (waits(machine)
                            ? ". The renewal waits: "
                                    + DeskClient.printable(machine.path(WAITS).asText())
                            : ""));
        }
        if (machine.has("renewal_problem") || !machine.has("renews_from")) {
            return failure(machine);
        }
        return Optional.of(id + " needs a renewal: this node must be online at some time between "
                + machine.path("renews_from").asText() + " and "
                + machine.path("locked_until").asText());
    }

    static Optional<String> failure(JsonNode machine) {
        return machine.has("renewal_problem")
                ? Optional.of(machine.path("id").asText() + " was not renewed: "
                        + DeskClient.printable(machine.path("renewal_problem").asText())
                        + ". Without a renewal it ends at "
                        + machine.path("locked_until").asText())
                : Optional.empty();
    }
}
