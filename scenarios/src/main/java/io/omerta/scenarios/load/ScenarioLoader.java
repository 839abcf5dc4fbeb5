package io.omerta.scenarios.load;

import io.omerta.scenarios.load.override.Change;
import io.omerta.scenarios.load.override.ChangedValues;
import io.omerta.scenarios.load.override.Place;
import io.omerta.scenarios.load.yaml.TextFile;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.InvalidInputException;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Scenario.InputFile;
import io.omerta.scenarios.model.ScenarioFolder;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.schema.Extensions;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.InputNotes;
import io.omerta.sim.schema.KeptLists;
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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private final KeptLists keptLists = new KeptLists(ScenarioSchema.ABOUT_VARIANTS);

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
     * @param pointsOnDemand whether the points of Sobol's method, of which there are thousands, are read when they are asked for; of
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
     * Reads a scenario file without running any code of its author.
     *
     * @return empty if it, or one of its variants or points, has plug-ins
     * @throws InvalidInputException with every problem of the file, in order of position
     */
    @API(status = API.Status.INTERNAL)
    public static Optional<Scenario> loadWithoutPlugins(Path file) {
        ScenarioFolder folder = ScenarioFolder.withoutPlugins(file.resolveSibling(""));
        try {
            return Optional.of(load(file, folder, List.of(), false, new LostChanges()));
        } catch (Plugins.Needed needed) {
            return Optional.empty();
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

    /** The same with the files of a folder as they were first read. */
    @API(status = API.Status.INTERNAL)
    public static Scenario loadText(String name, String text, ScenarioFolder folder, List<String> overrides) {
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
        int earlier = problems.count();
        extensions = Plugins.of(tree, new FilesBeside(folder, inputs), problems);
        if (problems.count() > earlier) {
            Refusal.ofAny(problems); // all that the plug-ins add would be unknown
        }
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
            Problems found = new Problems();
            Variant variant = variant(draft, List.of(), tree, changed -> lost.inVariant(draft.name(), changed), found);
            SweepPoints.blame(draft, false, found, problems);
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
        Sweep sweep = problems.count() > 0 ? null : sweep(fields, tree);
        SwarmSchema.Draft swarm = ScenarioSchema.swarm(fields);
        if (swarm != null) {
            check(swarm.alone(), Place.of(ScenarioSchema.SWARM_KEY).removed(tree));
        }
        check(AdversarySchema.options(fields), tree);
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

    /** Null if there is none. */
    private @Nullable Sweep sweep(Fields fields, YamlNode tree) {
        SweepSchema.Draft draft = ScenarioSchema.sweep(fields);
        if (draft == null) {
            return null;
        }
        SweepPoints points = new SweepPoints(draft, ScenarioSchema.seed(fields));
        SweepPoints.Reader reader = (point, found) -> point(point, tree, found);
        if (!pointsOnDemand || !points.needsEveryPoint()) {
            return points.read(reader, problems);
        }
        List<InputFile> own = List.copyOf(inputs);
        return points.onDemand(reader, point -> new ScenarioLoader(folder, true).later(point, tree, own), problems);
    }

    private Variant later(ScenarioSchema.VariantDraft draft, YamlNode tree, List<InputFile> before) {
        inputs.addAll(before);
        extensions = Plugins.of(tree, new FilesBeside(folder, inputs), problems);
        Problems found = new Problems();
        Variant point = point(draft, tree, found);
        SweepPoints.blame(draft, false, found, problems);
        Refusal.ofAny(problems);
        return Objects.requireNonNull(point);
    }

    /** Reads the scenario with each of some changes alone, up to the first that has a problem. */
    private void check(List<ScenarioSchema.VariantDraft> drafts, YamlNode tree) {
        for (ScenarioSchema.VariantDraft draft : drafts) {
            Problems found = new Problems();
            if (changed(draft, tree, drawn -> {}, found) == null) {
                SweepPoints.blame(draft, true, found, problems);
                return; // one problem stands for those that its neighbours would have
            }
        }
    }

    private SchemaNode.@Nullable Bound<Fields> readTree(YamlNode tree, Problems found) {
        Names names = new Names(found);
        names.share(ScenarioFolder.class, folder);
        names.share(KeptLists.class, keptLists);
        SchemaNode.Bound<Fields> bound;
        try {
            bound = ScenarioSchema.ROOT.read(
                    tree, new Reading("scenario", "", new FilesBeside(folder, inputs), extensions, found, names));

        } catch (Extensions.Unusable e) {
            Plugins.forget(extensions);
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

    /** The scenario after some changes, without its sweep: else every point would read the values of all. */
    private record Changed(
            List<Change> changes, YamlNode tree, SchemaNode.Bound<Fields> bound, Extensions extensions) {}

    /**
     * Null after a problem.
     *
     * @param shown the tree with the changes
     */
    private @Nullable Changed changed(
            ScenarioSchema.VariantDraft draft, YamlNode tree, Consumer<YamlNode> shown, Problems found) {
        List<Change> all = new ArrayList<>();
        for (YamlNode.Entry entry : draft.changes().entries()) {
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
        }
        shown.accept(changed);
        YamlNode alone = Place.of(ScenarioSchema.SWEEP_KEY).removed(changed);
        Extensions common = extensions;
        if (all.stream().anyMatch(change -> change.root().equals(ScenarioSchema.PLUGINS.name()))) {
            extensions = Plugins.of(alone, new FilesBeside(folder, inputs), found);
        }
        SchemaNode.Bound<Fields> bound = found.count() == 0 ? readTree(alone, found) : null;
        Extensions own = extensions;
        extensions = common;
        if (bound != null) {
            refuseDrawn(all, bound.value(), found);
        }
        return bound == null || found.count() > 0 ? null : new Changed(all, alone, bound, own);
    }

    /**
     * Null after a problem.
     *
     * @param ofPoint the changes of the sweep that the tree has already
     * @param shown the tree with the changes of the variant
     */
    private @Nullable Variant variant(
            ScenarioSchema.VariantDraft draft,
            List<Change> ofPoint,
            YamlNode tree,
            Consumer<YamlNode> shown,
            Problems found) {
        Changed changed = changed(draft, tree, shown, found);
        if (changed == null) {
            return null;
        }
        Map<Boolean, List<Change>> stands =
                ofPoint.stream().collect(Collectors.partitioningBy(change -> change.standsIn(changed.tree())));
        if (changedValues != null) {
            InputNotes own = changed.bound().value().reading().notes();
            changedValues.ofVariant("variant " + draft.name(), changed.changes(), changed.tree(), own);
            changedValues.of(ScenarioSchema.SWEEP_KEY, stands.getOrDefault(true, List.of()), own);
        }
        return assemble(draft.name(), changed, List.of(), stands.getOrDefault(false, List.of()));
    }

    /** A point is the whole scenario with other values, as --set would give them: its variants come on top. Null after a problem. */
    private @Nullable Variant point(ScenarioSchema.VariantDraft draft, YamlNode tree, Problems found) {
        Changed changed = changed(draft, tree, lost::inPoint, found);
        if (changed == null) {
            return null;
        }
        Fields fields = changed.bound().value();
        if (changedValues != null) {
            changedValues.ofVariant(
                    ScenarioSchema.SWEEP_KEY,
                    changed.changes(),
                    changed.tree(),
                    fields.reading().notes());
        }
        Extensions common = extensions;
        extensions = changed.extensions();
        List<Variant> variants = new ArrayList<>();
        for (ScenarioSchema.VariantDraft each : ScenarioSchema.variants(fields)) {
            Problems own = new Problems();
            Optional.ofNullable(variant(each, changed.changes(), changed.tree(), any -> {}, own))
                    .ifPresent(variants::add);
            found.comparing(() -> own.inOrder()
                    .forEach(problem -> found.add(new Problem(
                            problem.span(),
                            "in variant \"" + each.name() + "\": " + problem.message(),
                            problem.hint()))));
        }
        extensions = common;
        return found.count() > 0 ? null : assemble(draft.name(), changed, variants, List.of());
    }

    /** @param overridden changes of a sweep that it takes away */
    private Variant assemble(String name, Changed changed, List<Variant> variants, List<Change> overridden) {
        Map<String, String> changes = new LinkedHashMap<>();
        Change.outerFirst(changed.changes()).forEach(change -> changes.put(change.key(), change.yaml()));
        Map<String, Resolved> resolved =
                new LinkedHashMap<>(((Resolved.Fields) changed.bound().resolved()).fields());
        if (variants.isEmpty()) {
            resolved.remove("variants");
            resolved.remove("compare");
        }
        return new Variant(
                name,
                changes,
                ScenarioSchema.assemble(
                        changed.bound().value(),
                        variants.isEmpty() ? name : null,
                        variants,
                        null,
                        new Resolved.Fields(resolved).print(),
                        folder,
                        List.copyOf(inputs)),
                Stream.concat(
                                lost.lost(changed.tree()).stream(),
                                overridden.stream().map(Change::key))
                        .distinct()
                        .toList());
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
