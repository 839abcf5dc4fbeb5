package io.omerta.scenarios.load;

import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.network.fault.FaultKinds;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.NamedFiles;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.UnionSchema;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The faults that a scenario could have, including those of its plug-ins. */
public final class ScenarioParts {

    private final Extensions extensions;

    public ScenarioParts(Scenario scenario) {
        Problems problems = new Problems();
        YamlNode tree = YamlReader.read(Source.argument(""), scenario.resolvedYaml(), "scenario", problems);

        this.extensions = Plugins.of(Objects.requireNonNull(tree), new FilesBeside(scenario.folder()), problems);
        Refusal.ofAny(problems);
    }

    /** The types of {@code faults}. */
    public Map<String, UnionSchema.Kind<?>> faults() {
        return kinds(FaultKinds.UNION.in(extensions));
    }

    /** The types of a union, or of the elements of a list of them. */
    public static Map<String, UnionSchema.Kind<?>> kinds(SchemaNode<?> schema) {
        return schema instanceof UnionSchema<?> union
                ? new LinkedHashMap<>(union.kinds())
                : kinds(schema.inner().get(0));
    }

    /**
     * Reads an untrusted value by itself. Names of nodes and messages are not looked up.
     *
     * @throws InvalidInputException if it is invalid or names a file
     */
    public <T> T read(SchemaNode<T> schema, String noun, String yaml) {
        return read(schema, noun, yaml, new NoFiles());
    }

    <T> T read(SchemaNode<T> schema, String noun, String yaml, NamedFiles files) {
        Problems problems = new Problems();
        YamlNode tree = YamlReader.read(Source.file(noun, yaml), yaml, noun, problems);
        SchemaNode.Bound<T> bound = tree == null
                ? null
                : schema.read(tree, new Reading(noun, "", files, extensions, problems, new Names(problems)));
        Refusal.ofAny(problems);
        return Objects.requireNonNull(bound).value();
    }

    private static final class NoFiles implements NamedFiles {
        private static InvalidInputException refusal() {
            return new InvalidInputException("a move cannot name a file");
        }

        @Override
        public String read(String path, Wanted wanted, Span span, Reading reading) {
            throw refusal();
        }

        @Override
        public String shipped(String folder, String name) {
            throw refusal();
        }

        @Override
        public YamlNode tree(String name, String text, String noun, Reading reading) {
            throw refusal();
        }

        @Override
        public boolean exists(String path) {
            throw refusal();
        }

        @Override
        public String place(String path) {
            throw refusal();
        }

        @Override
        public void used(String name, String text) {
            throw refusal();
        }
    }
}
