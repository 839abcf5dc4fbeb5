package io.omerta.scenarios.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.reports.WholeFile;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps a minimised win beside its regression, so that later attempts need not minimise it again. */
final class SavedWin {
    private static final String FILE = "win.json";

    private SavedWin() {}

    /** @param key identifies the attempt and the build */
    static void write(Target.Win win, String key, Path folder) throws IOException {
        ObjectNode json = Json.object().put("key", key).put("summary", win.summary());
        ArrayNode tables = json.putArray("tables");
        win.details()
                .forEach(table -> tables.add(
                        Json.tree(List.of(table.id(), table.title(), table.caption(), table.columns(), table.rows()))));
        WholeFile.write(folder.resolve(FILE), json + "\n");
    }

    /** Empty if it is missing, damaged or of another key. */
    static Optional<Target.Win> read(String key, Path folder) {
        Path regression = folder.resolve(Campaign.REGRESSION);
        try {
            JsonNode json = Json.read(Files.readString(folder.resolve(FILE)));
            return json.path("key").asText().equals(key) && Files.exists(regression)
                    ? Optional.of(new Target.Win(
                            json.path("summary").asText(), regression, each(json.path("tables"), SavedWin::table)))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    private static Table table(JsonNode parts) {
        return new Table(
                parts.path(0).asText(),
                parts.path(1).asText(),
                parts.path(2).asText(),
                each(parts.path(3), JsonNode::asText),
                each(parts.path(4), row -> each(row, JsonNode::asText)));
    }

    private static <T> List<T> each(JsonNode list, Function<JsonNode, T> read) {
        List<T> items = new ArrayList<>();
        list.forEach(item -> items.add(read.apply(item)));
        return items;
    }
}
