package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The title of a scenario or suite file, read without checking the rest or opening the files that it names. */
public record FileTitle(String text, boolean isSuite) {

    /** Empty if the file has no title, or is no YAML. */
    public static Optional<FileTitle> of(Path file) {
        YamlNode.Mapping keys = keys(file);
        if (keys == null) {
            return Optional.empty();
        }
        YamlNode.Entry title = keys.find("title");
        return title != null && title.value() instanceof YamlNode.Scalar text
                ? Optional.of(new FileTitle(text.text(), keys.find(SuiteLoader.SUITE_KEY) != null))
                : Optional.empty();
    }

    /** Whether a file has the keys of a scenario or suite, as opposed to those of a challenge. */
    public static boolean isScenario(Path file) {
        YamlNode.Mapping keys = keys(file);
        return keys != null
                && Stream.of("workload", "network", "economy", SuiteLoader.SUITE_KEY)
                        .anyMatch(key -> keys.find(key) != null);
    }

    /** The top-level keys; null for a file that cannot be read. */
    public static YamlNode.@Nullable Mapping keys(Path file) {
        try {
            String text = TextFile.read(file, "file", TextFile.LONGEST_YAML).text();
            return YamlReader.read(Source.file(file.toString(), text), text, "file", new Problems())
                            instanceof YamlNode.Mapping keys
                    ? keys
                    : null;
        } catch (TextFile.Unreadable e) {
            return null;
        }
    }
}
