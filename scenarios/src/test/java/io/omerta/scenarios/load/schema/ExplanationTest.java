package io.omerta.scenarios.load.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.FilesBeside;
import io.omerta.scenarios.load.ScenarioSchema;
import io.omerta.scenarios.load.Schema;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.JsonForm;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ExplanationTest {
    @Test
    void aKindIsExplainedBeforeAnotherKindsKeyOfTheSameName() {
        String text = Schema.explain("economy.nodes");

        assertTrue(text.startsWith("economy.nodes: ") && text.contains("    groups (required): "), text);
        assertTrue(text.contains("Keys of the same name:\neconomy.double-spend-detection.nodes\n"), text);
    }

    @Test
    void aKindThatIsNamedAsAKeyLeadsToItsKeys() {
        assertTrue(Schema.explain("workload.sessions.until").startsWith("workload.sessions.until\n"));
        assertTrue(Schema.explain("workload.sessions").contains("workload.sessions.sessions\n"));
    }

    @Test
    void aKeyIsExplainedWithTypeDefaultAndExample() {
        assertEquals("""
                workload.gossip.fanout
                  Number of peers to which a node forwards a rumour.
                  type:    a whole number from 1 to 1000
                  default: 3
                  example: fanout: 1
                """, Schema.explain("workload.fanout"));
    }

    @Test
    void aKeyThatSeveralKindsDeclareIsExplainedForEach() {
        String text = Schema.explain("workload.interval");
        for (String kind : new String[] {"block-propagation", "gossip", "ping"}) {
            assertTrue(text.contains("workload." + kind + ".interval\n"), text);
        }
    }

    @Test
    void aKindCanStandInThePath() {
        assertTrue(Schema.explain("workload.ping.interval").startsWith("workload.ping.interval\n"));
        assertFalse(Schema.explain("workload.ping.interval").contains("gossip"));
    }

    @Test
    void aPrefixListsTheKeysBelowIt() {
        assertTrue(Schema.explain("network").contains("    nodes (required): The number of nodes"));
        assertTrue(Schema.explain("faults[0].partition").contains("    flap_period: "));
        assertTrue(Schema.explain("").contains("    schema_version (required): "));
    }

    @Test
    void anUnknownKeyIsAnsweredWithTheNearestOne() {
        InvalidInputException thrown =
                assertThrows(InvalidInputException.class, () -> Schema.explain("network.overlay.rewirng"));
        assertTrue(
                String.valueOf(thrown.getMessage())
                        .startsWith("there is no key \"rewirng\" in network.overlay; did you mean \"rewiring\"?"),
                thrown.getMessage());
    }

    @Test
    void everyKeyOfTheLanguageHasProseAndAnExplanation() {
        Map<String, Key<?>> keys = new LinkedHashMap<>();
        collect("", ScenarioSchema.ROOT, keys);
        assertTrue(keys.size() > 100, "only " + keys.size() + " keys were found");
        keys.forEach((path, key) -> {
            assertTrue(key.prose().endsWith("."), path + ": " + key.prose());
            String text = Schema.explain(path);
            assertTrue(text.contains(key.prose()), path + " is explained as " + text);
        });
    }

    @Test
    void declarationsAreReadAsTheyWouldBeInAFile() {
        Map<String, Key<?>> keys = new LinkedHashMap<>();
        collect("", ScenarioSchema.ROOT, keys);
        collect("preset", PresetSchema.ROOT, keys);
        keys.forEach((path, key) -> {
            String example = key.type().example();
            assertReadsAlike(path, example, Key.withDefault(path, key.type(), example, ""));
            if (key.defaultNode() != null) {
                assertReadsAlike(path, key.defaultText(), key);
            }
        });
    }

    @Test
    void everyExampleSatisfiesItsOwnDeclaration() {
        Map<String, Key<?>> keys = new LinkedHashMap<>();
        collect("", ScenarioSchema.ROOT, keys);
        keys.forEach((path, key) -> {
            SchemaNode<?> type = key.type().in(Extensions.shipped());
            String lead = key.prose() + "\n  type:    " + type.summary() + "\n";
            Matcher shown = Pattern.compile(Pattern.quote(lead) + ".*\n  example: [^:]+: (.*)")
                    .matcher(Schema.explain(path));
            if (shown.find()) {
                Problems problems = new Problems();
                YamlNode example =
                        YamlReader.read(Source.file("test", shown.group(1)), shown.group(1), "value", problems);
                var unused = type.read(
                        Objects.requireNonNull(example),
                        new Reading(
                                "scenario",
                                path,
                                new FilesBeside(Path.of("")),
                                Extensions.shipped(),
                                problems,
                                new Names(problems)));
                assertEquals("", problems.render(), path);
            }
        });
    }

    @Test
    void anExampleIsMovedIntoItsRange() {
        assertTrue(Schema.explain("workload.score.gossip_threshold").contains("example: gossip_threshold: -1\n"));
        assertTrue(Schema.explain("rules.grace").contains("example: grace: 7 d\n"));
    }

    private static void assertReadsAlike(String path, String yaml, Key<?> key) {
        Problems problems = new Problems();
        YamlNode parsed = YamlReader.read(Source.file("test", yaml), yaml, "value", problems);
        assertEquals("", problems.render(), path);
        assertEquals(
                JsonForm.of(Objects.requireNonNull(parsed)),
                JsonForm.of(Objects.requireNonNull(key.defaultNode())),
                path);
    }

    private static void collect(String path, SchemaNode<?> node, Map<String, Key<?>> keys) {
        if (node instanceof ObjectSchema<?> object) {
            for (Key<?> key : object.keys()) {
                String below = path.isEmpty() ? key.name() : path + "." + key.name();
                keys.put(below, key);
                collect(below, key.type(), keys);
            }
        }
        node.in(Extensions.shipped()).inner().forEach(inner -> collect(path, inner, keys));
    }
}
