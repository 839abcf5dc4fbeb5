package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.Confinement;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The files that a scenario names, found relative to it.
 *
 * @param folder the scenario's
 * @param inputs every file read so far, this method's among them
 */
public record FilesBeside(ScenarioFolder folder, Set<InputFile> inputs) implements NamedFiles {
    public FilesBeside(Path directory) {
        this(new ScenarioFolder(directory));
    }

    public FilesBeside(ScenarioFolder folder) {
        this(folder, new LinkedHashSet<>());
    }

    Path directory() {
        return folder.path();
    }

    @Override
    public @Nullable String read(String path, Wanted wanted, Span span, Reading reading) {
        return read(path, false, wanted, span, reading);
    }

    @Override
    public @Nullable String readGrowing(String path, Wanted wanted, Span span, Reading reading) {
        return read(path, true, wanted, span, reading);
    }

    private @Nullable String read(String path, boolean grows, Wanted wanted, Span span, Reading reading) {
        try {
            Path place = directory().resolve(path);
            ScenarioFolder.Reader<byte[], TextFile.Unreadable> disk =
                    () -> TextFile.bytes(place, wanted.kind(), wanted.longestBytes());
            TextFile file =
                    TextFile.decode(place, grows ? folder.contentNow(place, disk) : folder.content(place, disk));
            inputs.add(new InputFile(path, file.sha256()));
            return file.text();
        } catch (TextFile.Unreadable e) {
            reading.problem(span, wanted.noun() + " " + e.asDetail(), wanted.remedy());
        } catch (InvalidPathException e) {
            reading.problem(span, "\"" + path + "\" is not a path", "");
        }
        return null;
    }

    @Override
    public String shipped(String kind, String name) {
        return TextFile.resource(Scenario.class, "/io/omerta/scenarios/" + kind + "/" + name + ".yaml")
                .text();
    }

    @Override
    public @Nullable YamlNode tree(String name, String text, String noun, Reading reading) {
        return YamlReader.read(Source.file(name, text), text, noun, reading.problems());
    }

    @Override
    public boolean exists(String path) {
        try {
            Path file = directory().resolve(path);
            // What may not be read counts as there: reading it is refused, and nothing is told about it.
            return folder.hasRead(file) || Confinement.againstReading(file).isPresent() || Files.exists(file);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    @Override
    public String place(String path) {
        return directory().resolve(path).toString();
    }

    @Override
    public void used(String name, String text) {
        inputs.add(new InputFile(name, TextFile.ofText(text).sha256()));
    }
}
