package io.omerta.scenarios.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.scenarios.load.schema.Explanation;
import io.omerta.scenarios.load.schema.PresetSchema;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.SchemaNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The scenario language as documentation. */
public final class Schema {
    private static final String DRAFT = "https://json-schema.org/draft/2020-12/schema";

    /** Writes numbers as they are, 100 and not 1E+2. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** The files that scenarios name, by their noun with '-' for spaces; their keys are explained below it. */
    private static final Map<String, SchemaNode<?>> FILES = files();

    private Schema() {}

    private static Map<String, SchemaNode<?>> files() {
        Map<String, SchemaNode<?>> files = new LinkedHashMap<>();
        ShippedFiles.kinds().forEach(kind -> files.put(kind.noun().replace(' ', '-'), kind.root()));
        files.put("suite", SuiteLoader.ROOT);
        return files;
    }

    /** JSON Schema (draft 2020-12) of scenario files, for editors. */
    public static String jsonSchema() {
        return jsonSchema(List.of());
    }

    /**
     * The same with what plug-ins add.
     *
     * @param plugins paths of jars
     * @throws InvalidInputException if one of them cannot be used
     */
    public static String jsonSchema(List<String> plugins) {
        return document("Omerta scenario", ScenarioSchema.ROOT, Plugins.of(plugins));
    }

    /** JSON Schema (draft 2020-12) of preset files, for editors. */
    public static String presetJsonSchema() {
        return document("Omerta network preset", PresetSchema.ROOT, Extensions.shipped());
    }

    /**
     * Explains a key: type, default, allowed values, purpose, an example, and the keys below it.
     *
     * @param path dotted path as in a file, such as "workload.fanout"; a kind may stand in it ("workload.gossip.fanout");
     *     empty for all keys of a scenario; keys of other files begin with what they are ("preset.regions", "suite")
     * @throws InvalidInputException if there is no such key
     */
    public static String explain(String path) {
        return explain(path, List.of());
    }

    /**
     * The same with what plug-ins add.
     *
     * @param plugins paths of jars
     * @throws InvalidInputException if there is no such key, or one of them cannot be used
     */
    public static String explain(String path, List<String> plugins) {
        String[] steps = path.strip().split("\\.", 2);
        SchemaNode<?> other = FILES.get(steps[0]);
        return other == null
                ? Explanation.of(
                        path, "a scenario", ScenarioSchema.ROOT, Plugins.of(plugins), new FilesBeside(Path.of("")))
                : Explanation.of(
                        steps.length == 1 ? "" : steps[1],
                        "a " + steps[0] + " file",
                        other,
                        Plugins.of(plugins),
                        new FilesBeside(Path.of("")));
    }

    private static String document(String title, ObjectSchema<?> root, Extensions extensions) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("$schema", DRAFT);
        document.put("title", title);
        document.putAll(root.jsonSchema(extensions).members());
        document.put("patternProperties", Map.of("^" + YamlReader.EXTENSION, true));
        return JSON.<JsonNode>valueToTree(document).toPrettyString() + "\n";
    }
}
