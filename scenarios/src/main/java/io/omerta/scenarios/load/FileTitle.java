package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the title of a scenario or suite file, without checking the rest or opening the files that it names. */
public final class FileTitle {
    private FileTitle() {}

    /** Empty if the file has no title, or is no YAML. */
    public static Optional<String> of(Path file) {
        YamlNode.Mapping keys = keys(file);
        YamlNode.Entry title = keys == null ? null : keys.find("title");
        return title != null && title.value() instanceof YamlNode.Scalar text
                ? Optional.of(text.text())
                : Optional.empty();
    }

    /** The top-level keys; null for a file that cannot be read. */
    static YamlNode.@Nullable Mapping keys(Path file) {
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
