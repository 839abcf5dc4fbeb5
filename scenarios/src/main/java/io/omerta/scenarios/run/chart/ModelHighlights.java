package io.omerta.scenarios.run.chart;

import io.omerta.reports.answer.Quantity;
import io.omerta.reports.text.Sentence;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.record.Highlights.Stretch;
import io.omerta.sim.record.Metric;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.Verdict;
import io.omerta.sim.study.ReplicationFindings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds what the models of a run want shown first to what its scenario says. */
public final class ModelHighlights {
    private static final Pattern METRIC = Pattern.compile("\\{([^{}\\s]+)}");

    private ModelHighlights() {}

    /** @param findings by variant */
    public static Highlights added(
            Highlights stated,
            Map<String, List<ReplicationFindings>> findings,
            List<Metric> metrics,
            List<Verdict> verdicts) {
        List<Highlights> models = findings.values().stream()
                .flatMap(List::stream)
                .map(ReplicationFindings::highlights)
                .distinct()
                .toList();
        List<Stretch> stretches = Stream.concat(stated.stretches().stream(), stretches(findings))
                .distinct()
                .toList();
        if (!stated.lead().isEmpty() || !stated.answer().isEmpty()) {
            return new Highlights(stated.answer(), stated.lead(), stretches, LossLines.of(findings));
        }
        List<String> answers =
                models.stream().map(Highlights::answer).distinct().toList();
        // Variants are answered by comparing the first metric of the lead.
        boolean answered = findings.size() == 1
                && answers.size() == 1
                && verdicts.stream().noneMatch(verdict -> verdict.outcome() == Outcome.VIOLATED);
        return new Highlights(
                answered ? filled(answers.get(0), metrics) : "",
                models.stream()
                        .flatMap(model -> model.lead().stream())
                        .distinct()
                        .toList(),
                stretches,
                LossLines.of(findings));
    }

    /** Charts show means over replications, so only what all replications of a variant share is marked. */
    private static Stream<Stretch> stretches(Map<String, List<ReplicationFindings>> findings) {
        Map<Stretch, List<String>> variants = new LinkedHashMap<>();
        findings.forEach((variant, replications) -> replications.stream()
                .limit(1)
                .flatMap(first -> first.highlights().stretches().stream())
                .distinct()
                .filter(stretch -> replications.stream()
                        .allMatch(each -> each.highlights().stretches().contains(stretch)))
                .forEach(stretch -> variants.computeIfAbsent(stretch, any -> new ArrayList<>())
                        .add(variant)));
        return variants.entrySet().stream().map(entry -> {
            Stretch stretch = entry.getKey();
            String whose =
                    entry.getValue().size() == findings.size() ? "" : " (" + String.join(", ", entry.getValue()) + ")";
            return new Stretch(stretch.label() + whose, stretch.from(), stretch.until());
        });
    }

    static String filled(String template, List<Metric> metrics) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Quantity quantity : Quantity.of(metrics)) {
            quantity.observed().forEach(value -> texts.put(quantity.name(), quantity.text(value)));
        }
        List<String> clauses = Stream.of(template.replaceFirst("\\.$", "").split("; ", -1))
                .filter(clause -> !clause.isBlank()
                        && METRIC.matcher(clause).results().allMatch(name -> texts.containsKey(name.group(1))))
                .map(clause -> METRIC.matcher(clause)
                        .replaceAll(name -> Matcher.quoteReplacement(texts.getOrDefault(name.group(1), ""))))
                .toList();
        return clauses.isEmpty() ? "" : Sentence.of(clauses);
    }
}
