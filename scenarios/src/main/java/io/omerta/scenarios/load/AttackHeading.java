package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Place;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What a suite needs to select an attack, read without loading its scenario.
 *
 * @param id empty if the file has none or cannot be read
 * @param runsFullNodes whether it runs the protocol files and is not retired
 */
record AttackHeading(String id, boolean runsFullNodes) {
    static AttackHeading of(Path file) {
        YamlNode root;
        try {
            String text =
                    TextFile.read(file, "scenario file", TextFile.LONGEST_YAML).text();
            root = YamlReader.read(Source.file(file.toString(), text), text, "scenario", new Problems());
        } catch (TextFile.Unreadable e) {
            root = null;
        }
        String type = text(root, "workload.type");

        return new AttackHeading(
                text(root, "attack.id"),
                text(root, "attack.retired").isEmpty() && (type.equals("plan") || type.equals("sessions")));
    }

    private static String text(@Nullable YamlNode root, String key) {
        return root != null && Place.of(key).in(root) instanceof YamlNode.Scalar scalar ? scalar.text() : "";
    }
}
