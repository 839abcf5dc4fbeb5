package io.omerta.scenarios.trader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.scenarios.asking.Unusable;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.llm.LetterCase;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.economics.nodes.api.Strategy;
import io.omerta.sim.economics.nodes.api.Strategy.Setting;
import io.omerta.sim.schema.text.NearestMatch;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A strategy as models, programs and outside agents read and write it. Cassettes hash the schema and the texts. */
public final class StrategyJson {
    private static final List<String> KEYS =
            Stream.of(Setting.values()).map(Setting::key).toList();
    private static final int QUOTED_MAX = 40;

    /** The message says what is wrong and what is allowed. */
    public static final class Illegal extends Unusable {
        private static final long serialVersionUID = 1;

        public Illegal(String message) {
            super(message);
        }
    }

    private StrategyJson() {}

    /** The JSON Schema of an object that has no keys yet. */
    public static ObjectNode objectSchema() {
        ObjectNode schema = Json.object().put("type", "object").put("additionalProperties", false);
        schema.putObject("properties");
        schema.putArray("required");
        return schema;
    }

    /** Adds a required key to such a schema, and returns the key's own. */
    public static ObjectNode require(ObjectNode schema, String key, String type) {
        schema.withArrayProperty("required").add(key);
        return schema.withObjectProperty("properties").putObject(key).put("type", type);
    }

    /** Adds all settings to such a schema. */
    public static void requireSettings(ObjectNode schema) {
        for (Setting setting : Setting.values()) {
            if (setting.words().isEmpty()) {
                require(schema, setting.key(), "integer")
                        .put("minimum", setting.least())
                        .put("maximum", setting.most());
            } else {
                ArrayNode words = require(schema, setting.key(), "string").putArray("enum");
                setting.words().forEach(words::add);
            }
        }
    }

    /** A line for each setting. Local servers use a schema only as a grammar, and never show it to the model. */
    public static String explanation() {
        return Stream.of(Setting.values())
                .map(setting -> setting.key() + " (" + allowed(setting) + "; honest: "
                        + value(setting, setting.honest()).asText() + "): " + setting.meaning())
                .collect(Collectors.joining("\n"));
    }

    private static String allowed(Setting setting) {
        return setting.words().isEmpty()
                ? setting.least() + " to " + setting.most()
                : String.join(", ", setting.words());
    }

    private static JsonNode value(Setting setting, int value) {
        return Json.tree(setting.words().isEmpty() ? value : setting.words().get(value));
    }

    public static ObjectNode write(Strategy strategy) {
        ObjectNode json = Json.object();
        for (Setting setting : Setting.values()) {
            json.set(setting.key(), value(setting, strategy.get(setting)));
        }
        return json;
    }

    /** Only the settings in which it differs from an honest node. */
    public static ObjectNode deviations(Strategy strategy) {
        return write(strategy)
                .remove(Stream.of(Setting.values())
                        .filter(setting -> strategy.get(setting) == setting.honest())
                        .map(Setting::key)
                        .toList());
    }

    /**
     * Reads an object.
     *
     * @param base has the settings that it leaves out
     * @param otherKey the one key that it may have besides, which the caller reads
     */
    public static Strategy read(JsonNode json, Strategy base, String otherKey) throws Illegal {
        requireObject(json, "{\"price_percent\": 90}");
        Strategy strategy = base;
        // Sorted, as a cassette stores them: a replay must meet the same mistake first.
        for (Map.Entry<String, JsonNode> entry :
                json.properties().stream().sorted(Map.Entry.comparingByKey()).toList()) {
            int index = KEYS.indexOf(entry.getKey());
            if (index >= 0) {
                Setting setting = Setting.values()[index];
                strategy = strategy.with(setting, read(setting, entry.getValue()));
            } else if (!entry.getKey().equals(otherKey)) {
                throw unknown(
                        entry.getKey(),
                        Stream.concat(KEYS.stream(), Stream.of(otherKey)).toList());
            }
        }
        return strategy;
    }

    /** Refuses anything but an object with some of these keys. */
    static void requireKeys(JsonNode json, String example, List<String> keys) throws Illegal {
        requireObject(json, example);
        for (String key : json.propertyStream().map(Map.Entry::getKey).sorted().toList()) {
            if (!keys.contains(key)) {
                throw unknown(key, keys);
            }
        }
    }

    private static void requireObject(JsonNode json, String example) throws Illegal {
        if (!json.isObject()) {
            throw new Illegal("a strategy is a JSON object, such as " + example + "; this is " + quoted(json));
        }
    }

    private static Illegal unknown(String given, List<String> keys) {
        String key = PeerText.plain(given, QUOTED_MAX);
        return new Illegal("unknown key \"" + key + "\"; " + NearestMatch.hint(key, keys));
    }

    private static int read(Setting setting, JsonNode value) throws Illegal {
        if (setting.words().isEmpty()) {
            return whole(setting.key(), value, setting.least(), setting.most());
        }
        int index = setting.words().indexOf(LetterCase.match(value.asText(), setting.words()));
        if (index < 0) {
            throw new Illegal(setting.key() + " must be one of " + allowed(setting) + "; this is " + quoted(value));
        }
        return index;
    }

    /** An integer within bounds. As in JSON Schema, 90.0 is one. */
    public static int whole(String key, JsonNode value, int least, int most) throws Illegal {
        double number = value.isNumber() ? value.doubleValue() : Double.NaN;
        if (number != Math.rint(number) || number < least || number > most) {
            throw new Illegal(
                    key + " must be a whole number from " + least + " to " + most + "; this is " + quoted(value));
        }
        return (int) number;
    }

    private static String quoted(JsonNode value) {
        return value.isMissingNode() ? "empty" : PeerText.plain(Json.text(value), QUOTED_MAX);
    }
}
