package io.omerta.scenarios.load;

import io.omerta.scenarios.load.ScenarioSchema.VariantDraft;
import io.omerta.scenarios.load.schema.Setting;
import io.omerta.scenarios.load.yaml.YamlReader;
import io.omerta.scenarios.model.PointsOnDemand;
import io.omerta.scenarios.model.Sensitivity;
import io.omerta.scenarios.model.Sweep;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.schema.text.Problem;
import io.omerta.sim.schema.text.Problems;
import io.omerta.sim.schema.text.Source;
import io.omerta.sim.schema.text.Span;
import io.omerta.sim.schema.text.YamlNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes the points of a sweep, and tells one whose values do not go together from a mistake in the sweep. */
final class SweepPoints {
    /** Reads the scenario with the changes of a point. */
    @FunctionalInterface
    interface Reader {
        /** Null after a problem. */
        @Nullable
        Variant read(VariantDraft point, Problems found);
    }

    private record Failed(int place, VariantDraft draft, Problems found) {}

    private final SweepSchema.Draft sweep;
    private final @Nullable Sensitivity sensitivity;
    private final List<VariantDraft> drafts;

    /** @param seed from which a method draws its points */
    SweepPoints(SweepSchema.Draft sweep, long seed) {
        this.sweep = sweep;
        Sensitivity.Method method = sweep.method();
        this.sensitivity = method == null
                ? null
                : new Sensitivity(sweep.settings().stream().map(Setting::factor).toList(), method, seed);
        this.drafts = sensitivity == null ? grid(sweep.settings(), sweep.span()) : at(sensitivity.points());
    }

    /** Every combination of values, the last axis varying fastest. */
    static List<VariantDraft> grid(List<Setting> axes, Span span) {
        List<VariantDraft> points = List.of(new VariantDraft("", span, new YamlNode.Mapping(span, List.of())));
        for (Setting axis : axes) {
            List<VariantDraft> longer = new ArrayList<>();
            for (VariantDraft point : points) {
                for (int i = 0; i < axis.axis().values().size(); i++) {
                    List<YamlNode.Entry> changes =
                            new ArrayList<>(point.changes().entries());
                    changes.addAll(entries(axis.axis().changes(i), axis.span()));
                    String name = (point.name().isEmpty() ? "" : point.name() + ", ") + axis.key() + "="
                            + axis.axis().values().get(i);
                    longer.add(new VariantDraft(name, span, new YamlNode.Mapping(span, changes)));
                }
            }
            points = longer;
        }
        return points;
    }

    private List<VariantDraft> at(List<double[]> places) {
        List<VariantDraft> points = new ArrayList<>();
        for (double[] place : places) {
            List<YamlNode.Entry> changes = new ArrayList<>();
            for (int i = 0; i < place.length; i++) {
                Setting setting = sweep.settings().get(i);
                changes.addAll(entries(setting.factor().changes(place[i]), setting.span()));
            }
            points.add(new VariantDraft(
                    "point " + points.size(), sweep.span(), new YamlNode.Mapping(sweep.span(), changes)));
        }
        return points;
    }

    private static List<YamlNode.Entry> entries(Map<String, String> changes, Span span) {
        return changes.entrySet().stream()
                .map(change -> new YamlNode.Entry(change.getKey(), span, node(change.getValue(), span)))
                .toList();
    }

    /** An object stands in flow style; all else is a single value. */
    private static YamlNode node(String value, Span span) {
        return value.startsWith("{")
                ? Objects.requireNonNull(YamlReader.read(Source.argument(value), value, "value", new Problems()))
                : new YamlNode.Scalar(span, value, true);
    }

    /** Whether its points are so many that they may be read on demand. None of them may be impossible. */
    boolean needsEveryPoint() {
        return sweep.method() instanceof Sensitivity.Sobol;
    }

    /**
     * Checks the points with all factors lowest and highest, and leaves the others until they are asked for.
     *
     * @param later reads one of those, and throws if it has a problem
     */
    Sweep onDemand(Reader reader, Function<VariantDraft, Variant> later, Problems problems) {
        read(at(Objects.requireNonNull(sensitivity).corners()), reader, problems);
        return sweep(new PointsOnDemand(drafts.size(), point -> later.apply(drafts.get(point))), List.of());
    }

    /** The sweep with all its points; of no use if a problem was added. */
    Sweep read(Reader reader, Problems problems) {
        return read(drafts, reader, problems);
    }

    private Sweep read(List<VariantDraft> all, Reader reader, Problems problems) {
        List<Variant> points = new ArrayList<>();
        List<Failed> failed = new ArrayList<>();
        Set<Map.Entry<String, String>> possible = new HashSet<>();
        for (int place = 0; place < all.size() && (failed.isEmpty() || !needsEveryPoint()); place++) {
            VariantDraft draft = all.get(place);
            // Points that are left out have no number, so the next one takes theirs.
            VariantDraft named = sensitivity == null
                    ? draft
                    : new VariantDraft("point " + points.size(), draft.span(), draft.changes());
            Problems found = new Problems();
            Variant point = reader.read(named, found);
            if (point == null) {
                failed.add(new Failed(place, named, found));
            } else {
                points.add(point);
                possible.addAll(changes(draft).entrySet());
            }
        }
        failed.stream()
                .filter(each -> needsEveryPoint() || points.isEmpty() || hasWrongValue(each, possible))
                .findFirst() // one stands for those that its neighbours would have
                .ifPresent(each -> refuse(each, !points.isEmpty(), problems));
        return sweep(points, failed.stream().map(SweepPoints::impossible).toList());
    }

    private void refuse(Failed point, boolean othersArePossible, Problems problems) {
        blame(point.draft(), sensitivity == null, point.found(), problems);
        if (needsEveryPoint() && othersArePossible) {
            problems.add(
                    sweep.span(),
                    "Sobol indices need every point, and this one is impossible: " + changes(point.draft()),
                    "narrow the ranges, or use morris or latin-hypercube, which leave such points out");
        }
    }

    /** Whether it fails at a value by itself, which no point can have. The values of a Latin hypercube's range occur only once anyway. */
    private boolean hasWrongValue(Failed point, Set<Map.Entry<String, String>> possible) {
        Set<Span> suspect = new HashSet<>();
        for (YamlNode.Entry entry : point.draft().changes().entries()) {
            boolean isUnique = sweep.method() instanceof Sensitivity.LatinHypercube
                    && sweep.settings().stream()
                            .anyMatch(setting ->
                                    setting.isRange() && setting.key().equals(entry.key()));
            if (!isUnique
                    && !possible.contains(Map.entry(entry.key(), entry.value().asYaml()))) {
                collectSpans(entry, suspect);
            }
        }
        return point.found().inOrder().stream()
                .anyMatch(problem ->
                        suspect.contains(problem.span()) && !point.found().isConflict(problem));
    }

    private static Map<String, String> changes(VariantDraft draft) {
        Map<String, String> changes = new LinkedHashMap<>();
        draft.changes()
                .entries()
                .forEach(entry -> changes.put(entry.key(), entry.value().asYaml()));
        return changes;
    }

    private static Sweep.Impossible impossible(Failed point) {
        return new Sweep.Impossible(
                point.place(),
                changes(point.draft()),
                point.found().inOrder().getFirst().message());
    }

    private Sweep sweep(List<Variant> points, List<Sweep.Impossible> impossible) {
        List<Sweep.Axis> axes = sensitivity == null
                ? sweep.settings().stream().map(Setting::axis).toList()
                : List.of();
        return new Sweep(axes, sensitivity, sweep.metrics(), points, impossible);
    }

    /** Passes on the problems of a variant or point. One in what it did not write is shown where it is declared.
     *
     * @param isNamed whether its name, which has its values, goes with every problem
     */
    static void blame(VariantDraft draft, boolean isNamed, Problems found, Problems problems) {
        Set<Span> own = new HashSet<>();
        draft.changes().entries().forEach(entry -> collectSpans(entry, own));
        for (Problem problem : found.inOrder()) {
            Span span = problem.span();
            String named = "in variant \"" + draft.name() + "\": " + problem.message();
            problems.add(
                    own.contains(span)
                            ? new Problem(span, isNamed ? named : problem.message(), problem.hint())
                            : new Problem(
                                    draft.span(),
                                    named + (span.line() > 0 ? " (line " + span.line() + ")" : ""),
                                    problem.hint()));
        }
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
}
