package io.omerta.sim.schema;

import io.omerta.sim.schema.NamedFiles.Wanted;
import io.omerta.sim.schema.text.NearestMatch;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A kind of file that scenarios name: shipped ones by name, a user's own by path.
 *
 * @param noun what such a file is, such as "preset"
 * @param folder where the shipped ones are, below the package of scenarios
 * @param shipped names of the shipped ones, sorted
 * @param root declaration of the file
 */
public record NamedFile<T>(String noun, String folder, List<String> shipped, SchemaNode<T> root) {
    private static final int LONGEST_FILE = 1 << 20;

    /** The declaration of a value that names such a file, and becomes what is in it. */
    public SchemaNode<T> reference() {
        return TextSchema.free("the name of a built-in " + noun + " or the path of a " + noun + " file", shipped.get(0))
                .refine((name, node, reading) -> load(name, node.span(), reading));
    }

    /** What the inputs of a run call the shipped file of a name. */
    public String inputName(String name) {
        return noun.replace(' ', '-') + ":" + name;
    }

    /** Reads the file for a scenario that names it at {@code span}; null after problems. */
    public @Nullable T load(String nameOrPath, Span span, Reading reading) {
        boolean isPath = nameOrPath.contains("/") || nameOrPath.endsWith(".yaml") || nameOrPath.endsWith(".yml");
        if (!isPath && !shipped.contains(nameOrPath)) {
            reading.problem(
                    span,
                    "unknown " + noun + " \"" + nameOrPath + "\"",
                    RemovedNames.named(RemovedNames.Kind.CHALLENGE, nameOrPath)
                            .filter(row -> noun.equals(ChoiceSchema.word(row.kind())))
                            .map(RemovedNames.Row::hint)
                            .orElseGet(() ->
                                    NearestMatch.hint(nameOrPath, shipped) + ", or the path of a " + noun + " file"));
            return null;
        }
        String name = isPath ? nameOrPath : inputName(nameOrPath);
        String text = isPath
                ? reading.files().read(name, new Wanted(noun, noun + " file", LONGEST_FILE, ""), span, reading)
                : reading.files().shipped(folder, nameOrPath);
        if (text == null) {
            return null;
        }
        if (!isPath) {
            reading.files().used(name, text);
        }
        Names names = new Names(reading.problems());
        Reading inside = new Reading(noun, "", reading.files(), reading.extensions(), reading.problems(), names);
        YamlNode tree = reading.files().tree(name, text, noun, inside);
        SchemaNode.Bound<T> bound = tree == null ? null : root.read(tree, inside);
        names.checkReferences();
        return bound == null ? null : bound.value();
    }
}
