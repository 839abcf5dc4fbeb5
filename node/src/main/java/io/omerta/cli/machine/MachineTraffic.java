package io.omerta.cli.machine;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.egress.TrafficRecord;
import io.omerta.node.rent.socket.DeskClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Where a rented VM has gone and where it was not let, in a few lines. */
final class MachineTraffic {
    private MachineTraffic() {}

    static List<String> lines(JsonNode machine) {
        JsonNode brief = TrafficRecord.brief(machine);
        String id = machine.path("id").asText();
        List<String> lines = new ArrayList<>();
        for (JsonNode each : brief.path("destinations")) {
            String name = each.path("name").asText();
            lines.add(id + " went to " + each.path("address").asText() + ":" + each.path("port") + "/"
                    + each.path("protocol").asText() + (name.isEmpty() ? "" : " (" + name + ")") + bytes(each));
        }
        if (brief.at("/other_destinations/contacts").asLong() > 0) {
            lines.add(id + " went to further destinations" + bytes(brief.path("other_destinations")) + "; see --json");
        }
        brief.path("refused_places")
                .properties()
                .forEach(place -> lines.add(id + " was blocked from " + place.getKey()
                        + (place.getValue().asLong() == 1 ? "" : ", " + place.getValue() + " times")));
        return lines.stream().map(DeskClient::printable).toList();
    }

    private static String bytes(JsonNode counts) {
        return String.format(
                Locale.ROOT,
                ": %,d bytes sent, %,d received",
                counts.path("sent_bytes").asLong(),
                counts.path("received_bytes").asLong());
    }
}
