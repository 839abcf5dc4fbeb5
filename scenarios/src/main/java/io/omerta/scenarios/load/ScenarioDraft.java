package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.scenarios.load.override.Place;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.workload.ScenarioChange;
import io.omerta.scenarios.workload.ScenarioValues;
import io.omerta.sim.schema.JsonForm;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.YamlNode;
import io.omerta.sim.schema.text.YamlNode.Mapping;
import io.omerta.sim.schema.text.YamlNode.Scalar;
import io.omerta.sim.schema.text.YamlNode.Sequence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The text of a scenario that programs change: parts are taken out, put in or given other values, and what is left may or may
 * not be a valid scenario. Places are written as in {@code --set}, such as {@code faults[0].at}. Immutable.
 */
public final class ScenarioDraft implements ScenarioValues {
    private static final Source SOURCE = Source.argument("");

    private final ScenarioFolder folder;
    private final YamlNode root;

    private ScenarioDraft(ScenarioFolder folder, YamlNode root) {
        this.folder = folder;
        this.root = root;
    }

    /**
     * The draft of a scenario that loads.
     *
     * @param text YAML
     * @param directory presets and other files are found relative to it
     * @throws InvalidInputException if it is no YAML
     */
    public static ScenarioDraft of(String text, Path directory) {
        return of(text, new ScenarioFolder(directory));
    }

    /** The draft of a scenario, with its files as they were when it was read. */
    public static ScenarioDraft of(Scenario scenario) {
        return of(scenario.resolvedYaml(), scenario.folder());
    }

    static ScenarioDraft of(String text, ScenarioFolder folder) {
        return new ScenarioDraft(folder, read(text));
    }

    private static YamlNode read(String text) {
        Problems problems = new Problems();
        YamlNode node = YamlReader.read(SOURCE, text, "value", problems);
        Refusal.ofAny(problems);
        return Objects.requireNonNull(node);
    }

    public Path directory() {
        return folder.path();
    }

    @Override
    public int length(String place) {
        return Place.of(place).in(root) instanceof Sequence list ? list.items().size() : 0;
    }

    /** Whether anything stands at a place. */
    public boolean has(String place) {
        return Place.of(place).in(root) != null;
    }

    @Override
    public @Nullable Object data(String place) {
        YamlNode node = Place.of(place).in(root);
        return node == null ? null : JsonForm.of(node);
    }

    @Override
    public @Nullable String value(String place) {
        return Place.of(place).in(root) instanceof Scalar value ? value.text() : null;
    }

    /** What stands at a place, in flow style; or null if nothing does. */
    public @Nullable String yaml(String place) {
        YamlNode node = Place.of(place).in(root);
        return node == null ? null : node.asYaml();
    }

    /** Places of all lists that have elements, outer ones first. */
    public List<String> lists() {
        List<String> lists = new ArrayList<>();
        visit(Place.ROOT, root, (place, node) -> {
            if (node instanceof Sequence list && !list.items().isEmpty()) {
                lists.add(place.toString());
            }
        });
        return lists;
    }

    /** Places of everything that has a key, outer ones first. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        visit(Place.ROOT, root, (place, node) -> {
            if (!place.steps().isEmpty() && place.steps().get(place.steps().size() - 1) instanceof String) {
                keys.add(place.toString());
            }
        });
        return keys;
    }

    /** Single values by place. */
    public Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        visit(Place.ROOT, root, (place, node) -> {
            if (node instanceof Scalar value) {
                values.put(place.toString(), value.text());
            }
        });
        return values;
    }

    private static void visit(Place place, YamlNode node, BiConsumer<Place, YamlNode> visitor) {
        visitor.accept(place, node);
        if (node instanceof Mapping mapping) {
            mapping.entries().forEach(entry -> visit(place.below(entry.key()), entry.value(), visitor));
        } else if (node instanceof Sequence sequence) {
            for (int i = 0; i < sequence.items().size(); i++) {
                visit(place.below(i), sequence.items().get(i), visitor);
            }
        }
    }

    /** Without what stands at a place. */
    public ScenarioDraft without(String place) {
        return new ScenarioDraft(folder, Place.of(place).removed(root));
    }

    /** Without some successive elements of a list. */
    public ScenarioDraft without(String list, int from, int to) {
        YamlNode changed = Place.of(list).changed(root, node -> {
            List<YamlNode> items = new ArrayList<>(((Sequence) Objects.requireNonNull(node)).items());
            items.subList(from, to).clear();
            return new Sequence(node.span(), items);
        });
        return new ScenarioDraft(folder, Objects.requireNonNull(changed));
    }

    /**
     * With a value at a place; mappings on the way are made if they are not there.
     *
     * @param yaml in flow style
     */
    public ScenarioDraft with(String place, String yaml) {
        return with(Map.of(place, yaml));
    }

    /** With changes, in their order. */
    public ScenarioDraft with(List<ScenarioChange> changes) {
        ScenarioDraft draft = this;
        for (ScenarioChange change : changes) {
            draft = change.appends()
                    ? draft.adding(change.key(), change.yaml())
                    : draft.with(change.key(), change.yaml());
        }
        return draft;
    }

    /** With values by their places, none of which takes another away. */
    ScenarioDraft with(Map<String, String> values) {
        Problems problems = new Problems();
        List<Change> changes = new ArrayList<>();
        values.forEach((place, yaml) -> {
            Change change = Change.ofValue(place, yaml, problems);
            Refusal.ofAny(problems);
            changes.add(Objects.requireNonNull(change));
        });
        YamlNode changed = root;
        for (Change change : Change.outerFirst(changes)) {
            changed = Synonyms.apply(change, changed, problems);
        }
        Refusal.ofAny(problems);
        return new ScenarioDraft(folder, changed);
    }

    /**
     * With another element at the end of a list, which is made if it is not there.
     *
     * @param yaml in flow style
     */
    public ScenarioDraft adding(String list, String yaml) {
        if (length(list) == 0) {
            return with(list, "[" + yaml + "]");
        }
        YamlNode changed = Place.of(list).changed(root, node -> {
            List<YamlNode> items = new ArrayList<>(((Sequence) Objects.requireNonNull(node)).items());
            items.add(read(yaml));
            return new Sequence(node.span(), items);
        });
        return new ScenarioDraft(folder, Objects.requireNonNull(changed));
    }

    /** With each text that is one of some words replaced by another. */
    public ScenarioDraft renaming(Map<String, String> words) {
        return replacing(scalar -> words.get(scalar.text()));
    }

    /**
     * With other paths for files and folders that it reads. A word that only happens to be the name of one stays, such as the type
     * of a workload whose plug-in is a folder of that name.
     */
    public ScenarioDraft withFilesAt(Map<String, String> paths) {
        return replacing(scalar -> paths.containsKey(scalar.text())
                        && (Collections.frequency(values().values(), scalar.text()) == 1 || isPath(scalar))
                ? paths.get(scalar.text())
                : null);
    }

    /** The same for a scenario with programs, whose working directories move instead of their files. */
    public ScenarioDraft withFilesAt(Map<String, String> paths, UnaryOperator<String> directories) {
        Path base = directory().resolve(Objects.requireNonNullElse(value("workload.directory"), "."));
        return new ScenarioDraft(
                folder, new ProgramPaths(base, directories, node -> replaced(node, newPaths(paths))).moved("", root));
    }

    /** A word that stands only once need not be a path here: a program's files are also found through its command and folders. */
    private Function<Scalar, @Nullable String> newPaths(Map<String, String> paths) {
        return scalar -> paths.containsKey(scalar.text()) && isPath(scalar) ? paths.get(scalar.text()) : null;
    }

    @SuppressWarnings("ReferenceEquality") // equal texts stand in several places
    private boolean isPath(Scalar name) {
        String text = name.text();
        if (text.contains(".") || text.contains("/")) {
            return true;
        }
        String longer = "./" + text;
        Scenario same = replacing(scalar -> scalar == name ? longer : null).load();
        return same != null
                && same.inputs().stream().anyMatch(input -> input.path().equals(longer));
    }

    /** @param texts gives null for what stays */
    private ScenarioDraft replacing(Function<Scalar, @Nullable String> texts) {
        return new ScenarioDraft(folder, replaced(root, texts));
    }

    private static YamlNode replaced(YamlNode node, Function<Scalar, @Nullable String> texts) {
        if (node instanceof Mapping mapping) {
            return new Mapping(
                    node.span(),
                    mapping.entries().stream()
                            .map(entry ->
                                    new YamlNode.Entry(entry.key(), entry.keySpan(), replaced(entry.value(), texts)))
                            .toList());
        }
        if (node instanceof Sequence sequence) {
            return new Sequence(
                    node.span(),
                    sequence.items().stream().map(item -> replaced(item, texts)).toList());
        }
        Scalar scalar = (Scalar) node;
        String other = texts.apply(scalar);
        return other == null ? node : new Scalar(node.span(), other, scalar.plain());
    }

    /** The scenario, or null if the draft is none that is valid. */
    public @Nullable Scenario load() {
        try {
            return ScenarioLoader.loadText("draft", root.asYaml(), folder, List.of());
        } catch (InvalidInputException invalid) {
            return null;
        }
    }

    /**
     * The scenario, read from lines that a person can be shown.
     *
     * @param name stands for a file's path in messages
     * @throws InvalidInputException with what is wrong with it
     */
    public Scenario loadAs(String name) {
        return ScenarioLoader.loadText(name, text(), folder, List.of());
    }

    /** YAML in block style. */
    public String text() {
        return resolved(root).print();
    }

    private static Resolved resolved(YamlNode node) {
        if (node instanceof Mapping mapping) {
            Map<String, Resolved> fields = new LinkedHashMap<>();
            mapping.entries().forEach(entry -> fields.put(entry.key(), resolved(entry.value())));
            return new Resolved.Fields(fields);
        }
        if (node instanceof Sequence sequence) {
            return new Resolved.Items(
                    sequence.items().stream().map(ScenarioDraft::resolved).toList());
        }
        Scalar scalar = (Scalar) node;
        return scalar.isText() ? Resolved.text(scalar.text()) : new Resolved.Value(scalar.asYaml());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScenarioDraft draft
                && folder.equals(draft.folder)
                && toString().equals(draft.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return root.asYaml();
    }
}
