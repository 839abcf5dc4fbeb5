package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.scenarios.load.override.ChangedValues;
import io.omerta.scenarios.load.override.Place;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.PointsOnDemand;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.InputNotes;
import io.omerta.sim.schema.Names;
import io.omerta.sim.schema.Reading;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Problem;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Resolved;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Reads scenario files. */
@API(status = API.Status.STABLE)
public final class ScenarioLoader {
    private static final List<String> FIXED_IN_VARIANTS =
            List.of("schema_version", "name", "variants", "sweep", Variant.ALONE_KEY);

    private final ScenarioFolder folder;
    private final Problems problems = new Problems();

    /** Of the scenario and of each variant and point read so far. */
    private final List<InputNotes> notes = new ArrayList<>();

    private final Set<InputFile> inputs = new LinkedHashSet<>();
    private Extensions extensions = Extensions.shipped();

    /** Whether the points of a design are read when they are asked for, and not checked before. */
    private final boolean pointsOnDemand;

    private final LostChanges lost;

    /** Null for a point of a design that is read on demand, which has no report. */
    private @Nullable ChangedValues changedValues;

    private ScenarioLoader(ScenarioFolder folder, boolean pointsOnDemand) {
        this(folder, pointsOnDemand, new LostChanges());
    }

    private ScenarioLoader(ScenarioFolder folder, boolean pointsOnDemand, LostChanges lost) {
        this.folder = folder;
        this.lost = lost;
        this.pointsOnDemand = pointsOnDemand;
    }

    /**
     * Reads a scenario file.
     *
     * @param file the file; presets and overlay files are found relative to it
     * @param overrides arguments of --set, each "dotted.key=value"
     * @throws InvalidInputException with every problem of the file, in order of position
     */
    public static Scenario load(Path file, List<String> overrides) {
        return load(file, overrides, false);
    }

    /**
     * Reads a scenario file of which perhaps not every point is needed.
     *
     * @param pointsOnDemand whether the points of a design, of which there are thousands, are read when they are asked for; of
     *     them, only those with all factors lowest and highest are checked at once
     * @throws InvalidInputException with every problem of the file, in order of position
     */
    public static Scenario load(Path file, List<String> overrides, boolean pointsOnDemand) {
        return load(file, ScenarioFolder.around(file), overrides, pointsOnDemand, new LostChanges());
    }

    /**
     * The same for one who reads a scenario several times, or wants to know which overrides have no effect.
     *
     * @param folder around the file, and the same each time: what is saved meanwhile has no effect
     * @param lost is told of those overrides
     */
    public static Scenario load(
            Path file, ScenarioFolder folder, List<String> overrides, boolean pointsOnDemand, LostChanges lost) {
        TextFile text;
        try {
            text = TextFile.decode(file, folder.content(file, () -> TextFile.scenarioBytes(file)));
        } catch (TextFile.Unreadable e) {
            throw Refusal.ofFile(file, new InvalidInputException(String.valueOf(e.getMessage()), e));
        }
        try {
            return new ScenarioLoader(folder, pointsOnDemand, lost).read(file.toString(), text, overrides);
        } catch (InvalidInputException e) {
            throw Refusal.ofFile(file, e);
        }
    }

    /**
     * Reads a scenario from text.
     *
     * @param name stands for the file's path in messages, and gives the scenario's name if it gives none itself
     * @param text YAML
     * @param directory presets and overlay files are found relative to it
     * @param overrides arguments of --set, each "dotted.key=value"
     * @throws InvalidInputException with every problem of the text, in order of position
     */
    public static Scenario loadText(String name, String text, Path directory, List<String> overrides) {
        return loadText(name, text, new ScenarioFolder(directory), overrides);
    }

    static Scenario loadText(String name, String text, ScenarioFolder folder, List<String> overrides) {
        return new ScenarioLoader(folder, false).read(name, TextFile.ofText(text), overrides);
    }

    private Scenario read(String path, TextFile file, List<String> overrides) {
        inputs.add(new InputFile(path, file.sha256()));
        Source source = Source.file(path, file.text());
        YamlNode root = YamlReader.read(source, file.text(), "scenario", problems);
        if (root == null) {
            Refusal.ofAny(problems);
        }
        YamlNode tree = withName(Objects.requireNonNull(root), nameOf(path));
        List<Change> changes = new ArrayList<>();
        for (String argument : overrides) {
            Change override = Change.ofArgument(argument, problems);
            if (override != null) {
                changes.add(override);
                tree = Synonyms.apply(override, override.adds() ? withDefault(tree, override) : tree, problems);
            }
        }
        extensions = Plugins.of(tree, new FilesBeside(folder, inputs), problems);
        SchemaNode.Bound<Fields> base = readTree(tree, problems);
        if (base == null) {
            Refusal.ofAny(problems);
            throw new IllegalStateException("a scenario without problems is read");
        }
        Fields fields = base.value();
        refuseDrawn(changes, fields, problems);
        lost.applied(changes, tree);
        changedValues = new ChangedValues(Objects.requireNonNull(root), changes);
        changedValues.ofScenario(tree, fields.reading().notes());
        List<Variant> variants = new ArrayList<>();
        for (ScenarioSchema.VariantDraft draft : ScenarioSchema.variants(fields)) {
            Variant variant =
                    variant(draft, "variant " + draft.name(), tree, changed -> lost.inVariant(draft.name(), changed));
            if (variant != null) {
                variants.add(variant);
                if (ScenarioSchema.compares(fields) && variant.scenario().seed() != ScenarioSchema.seed(fields)) {
                    problems.add(
                            draft.span(),
                            "variant \"" + draft.name()
                                    + "\" has another seed, but \"compare\" and differences of figures"
                                    + " pair replications of one seed",
                            "remove one of the two");
                }
            }
        }
        Sweep sweep = sweep(fields, tree);
        SwarmSchema.Draft swarm = ScenarioSchema.swarm(fields);
        if (swarm != null) {
            points(swarm.alone(), Place.of(ScenarioSchema.SWARM_KEY).removed(tree), drawn -> {});
        }
        points(AdversarySchema.options(fields), tree, drawn -> {});
        Refusal.ofAny(problems);
        Plugins.warnOfUnused(Objects.requireNonNullElse(fields.find(ScenarioSchema.PLUGINS), List.of()), notes);
        return ScenarioSchema.assemble(
                fields, null, variants, sweep, base.resolved().print(), folder, List.copyOf(inputs));
    }

    /** The tree with the default of a key written out, so that what is added to it does not take its place. */
    private YamlNode withDefault(YamlNode tree, Change adding) {
        Place place = adding.place();
        if (place.steps().size() == 1 || place.in(tree) != null) {
            return tree; // lists at the top are empty unless they are given
        }
        Problems ignored = new Problems();
        ScenarioLoader trial = new ScenarioLoader(folder, true);
        trial.extensions = Plugins.of(tree, new FilesBeside(folder), ignored);
        SchemaNode.Bound<Fields> bound = trial.readTree(tree, ignored);
        if (bound == null) {
            return tree;
        }
        String text = bound.resolved().print();
        YamlNode whole = YamlReader.read(Source.file("defaults", text), text, "scenario", ignored);
        YamlNode value = whole == null ? null : place.in(whole);
        // A default that is a mapping selects nobody, which is what an empty list does.
        return value == null || value instanceof YamlNode.Mapping
                ? tree
                : adding.putting(value).apply(tree, ignored);
    }

    /** A change of what the swarm draws would never take effect. */
    private static void refuseDrawn(List<Change> changes, Fields fields, Problems found) {
        SwarmSchema.Draft swarm = ScenarioSchema.swarm(fields);
        for (String drawn : swarm == null ? List.<String>of() : SweepSchema.keys(swarm.vary())) {
            changes.stream()
                    .filter(change -> change.isWithin(drawn))
                    .forEach(change -> found.add(
                            change.span(),
                            change.key() + " would have no effect: each replication draws " + drawn,
                            "change its values in swarm.vary, or remove it there"));
        }
    }

    /** The sweep with its points, up to the first that has a problem; null if there is none. */
    private @Nullable Sweep sweep(Fields fields, YamlNode tree) {
        SweepSchema.Draft draft = ScenarioSchema.sweep(fields);
        if (draft == null) {
            return null;
        }
        SensitivitySchema.Draft asked = draft.sensitivity();
        if (asked == null) {
            return new Sweep(draft.axes(), null, draft.metrics(), points(draft.points(), tree, lost::inPoint));
        }
        Sensitivity sensitivity = asked.sensitivity(ScenarioSchema.seed(fields));
        List<ScenarioSchema.VariantDraft> drafts = asked.points(sensitivity.points(), draft.span());
        if (!pointsOnDemand) {
            return new Sweep(List.of(), sensitivity, draft.metrics(), points(drafts, tree, lost::inPoint));
        }
        points(asked.points(sensitivity.corners(), draft.span()), tree, lost::inPoint);
        List<InputFile> own = List.copyOf(inputs);
        return new Sweep(
                List.of(),
                sensitivity,
                draft.metrics(),
                new PointsOnDemand(
                        drafts.size(), point -> new ScenarioLoader(folder, true).point(drafts.get(point), tree, own)));
    }

    private Variant point(ScenarioSchema.VariantDraft draft, YamlNode tree, List<InputFile> before) {
        inputs.addAll(before);
        extensions = Plugins.of(tree, new FilesBeside(folder, inputs), problems);
        Variant point = variant(draft, "sweep", tree, lost::inPoint);
        Refusal.ofAny(problems);
        return Objects.requireNonNull(point);
    }

    private List<Variant> points(List<ScenarioSchema.VariantDraft> drafts, YamlNode tree, Consumer<YamlNode> shown) {
        List<Variant> points = new ArrayList<>();
        for (ScenarioSchema.VariantDraft draft : drafts) {
            Variant point = variant(draft, "sweep", tree, shown);
            if (point == null) {
                break; // one problem stands for those that its neighbours would have
            }
            points.add(point);
        }
        return points;
    }

    private SchemaNode.@Nullable Bound<Fields> readTree(YamlNode tree, Problems found) {
        Names names = new Names(found);
        SchemaNode.Bound<Fields> bound;
        try {
            bound = ScenarioSchema.ROOT.read(
                    tree, new Reading("scenario", "", new FilesBeside(folder, inputs), extensions, found, names));

        } catch (Extensions.Unusable e) {
            found.add(pluginsOf(tree), String.valueOf(e.getMessage()), "");
            return null;
        }
        if (tree instanceof YamlNode.Mapping mapping && mapping.find(Variant.ALONE_KEY) != null) {
            names.incomplete(Names.Kind.VARIANT);
        }
        names.checkReferences();
        Synonyms.check(tree, found);
        if (found.count() > 0 || bound == null) {
            return null;
        }
        notes.add(bound.value().reading().notes());
        return SchemaVersion.present(Synonyms.once(tree, bound));
    }

    private static Span pluginsOf(YamlNode tree) {
        YamlNode.Entry entry =
                tree instanceof YamlNode.Mapping mapping ? mapping.find(ScenarioSchema.PLUGINS.name()) : null;
        return entry == null ? Span.whole(tree.span().source()) : entry.value().span();
    }

    /**
     * @param by what the report calls it
     * @param shown the tree with the changes of the variant
     */
    private @Nullable Variant variant(
            ScenarioSchema.VariantDraft draft, String by, YamlNode tree, Consumer<YamlNode> shown) {
        Problems found = new Problems();
        Map<String, String> changes = new LinkedHashMap<>();
        Set<Span> own = new HashSet<>();
        List<Change> all = new ArrayList<>();
        for (YamlNode.Entry entry : draft.changes().entries()) {
            collectSpans(entry, own);
            Change change = Change.ofEntry(entry, found);
            if (change == null) {
                continue;
            }
            if (FIXED_IN_VARIANTS.contains(change.root())) {
                found.add(entry.keySpan(), "a variant cannot change \"" + change.root() + "\"", "");
                continue;
            }
            all.add(change);
        }
        YamlNode changed = tree;
        for (Change change : Change.outerFirst(all)) {
            changed = Synonyms.apply(change, changed, found);
            changes.put(change.key(), change.yaml());
        }
        shown.accept(changed);
        own.remove(draft.span()); // a point of a sweep stands nowhere of its own: its name has to tell which it is
        YamlNode alone =
                Place.of(ScenarioSchema.SWEEP_KEY).removed(changed); // else every point reads the values of all
        Extensions common = extensions;
        if (all.stream().anyMatch(change -> change.root().equals(ScenarioSchema.PLUGINS.name()))) {
            extensions = Plugins.of(alone, new FilesBeside(folder, inputs), found);
        }
        SchemaNode.Bound<Fields> bound = found.count() == 0 ? readTree(alone, found) : null;
        extensions = common;
        if (bound != null) {
            refuseDrawn(all, bound.value(), found);
        }
        for (Problem problem : found.inOrder()) {
            problems.add(own.contains(problem.span()) ? problem : elsewhere(problem, draft));
        }
        if (bound == null || found.count() > 0) {
            return null;
        }
        Fields fields = bound.value();
        if (changedValues != null) {
            changedValues.ofVariant(by, all, changed, fields.reading().notes());
        }
        Map<String, Resolved> resolved = new LinkedHashMap<>(((Resolved.Fields) bound.resolved()).fields());
        resolved.remove("variants");
        resolved.remove("compare");
        return new Variant(
                draft.name(),
                changes,
                ScenarioSchema.assemble(
                        fields,
                        draft.name(),
                        List.of(),
                        null,
                        new Resolved.Fields(resolved).print(),
                        folder,
                        List.copyOf(inputs)),
                lost.lost(changed));
    }

    /** A problem that a variant causes in what it did not write is shown where the variant is. */
    private static Problem elsewhere(Problem problem, ScenarioSchema.VariantDraft draft) {
        Span span = problem.span();
        String place = span.line() > 0 ? " (line " + span.line() + ")" : "";
        return new Problem(
                draft.span(), "in variant \"" + draft.name() + "\": " + problem.message() + place, problem.hint());
    }

    private static void collectSpans(YamlNode.Entry entry, Set<Span> spans) {
        spans.add(entry.keySpan());
        collectSpans(entry.value(), spans);
    }

    private static void collectSpans(YamlNode node, Set<Span> spans) {
        spans.add(node.span());
        if (node instanceof YamlNode.Sequence sequence) {
            sequence.items().forEach(item -> collectSpans(item, spans));
        } else if (node instanceof YamlNode.Mapping mapping) {
            mapping.entries().forEach(entry -> collectSpans(entry, spans));
        }
    }

    private static YamlNode withName(YamlNode root, String name) {
        if (!(root instanceof YamlNode.Mapping mapping) || mapping.find(ScenarioSchema.NAME_KEY) != null) {
            return root;
        }
        Span span = root.span();
        List<YamlNode.Entry> entries = new ArrayList<>(mapping.entries());
        entries.add(new YamlNode.Entry(ScenarioSchema.NAME_KEY, span, new YamlNode.Scalar(span, name, false)));
        return new YamlNode.Mapping(span, entries);
    }

    /** The last part of a path without its extension, in the characters that names are made of. */
    static String nameOf(String path) {
        String file = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
        String stem = file.replaceFirst("\\.ya?ml$", "").toLowerCase(Locale.ROOT);
        String name = stem.replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
        return name.isEmpty() ? "scenario" : name.substring(0, Math.min(100, name.length()));
    }
}
