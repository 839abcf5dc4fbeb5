package io.omerta.scenarios.load.session;

import io.omerta.protocol.rules.Contradiction;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.schema.Dimension;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.NumberSchema;
import io.omerta.sim.schema.ObjectSchema;
import io.omerta.sim.schema.ProbabilitySchema;
import io.omerta.sim.schema.QuantitySchema;
import io.omerta.sim.schema.Range;
import io.omerta.sim.schema.SchemaNode;
import io.omerta.sim.schema.text.Span;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares the key {@code rules}, with a key for each {@link ProtocolRule}. */
public final class RulesSchema {
    /** With the place of each value, for errors that only the whole scenario reveals. */
    public record Written(RuleChanges changes, Map<ProtocolRule, Span> spans) {}

    private static final List<Key<Long>> KEYS =
            Stream.of(ProtocolRule.values()).map(RulesSchema::key).toList();

    // No key has a default to write out: a stored scenario without rules keeps its text, and with it its identity.
    public static final Key<Written> RULES = Key.optional(
            "rules",
            ObjectSchema.of("rules of the protocol", List.<Key<?>>copyOf(KEYS), RulesSchema::bind),
            "those of live nodes",
            "Other values for the rules of Omerta's ledger, sessions, trust, prices and complaints, for all nodes.");

    private RulesSchema() {}

    /** What the scenario sets, as a workload asks while it is read. */
    public static RuleChanges given(Fields workload) {
        return workload.reading().names().shared(RuleChanges.class, RuleChanges.NONE);
    }

    /** The dotted keys that set a rule, that below {@code rules} first. */
    public static List<String> paths(ProtocolRule rule) {
        List<String> paths = new ArrayList<>(List.of(RULES.name() + "." + rule.key()));
        if (rule.isParameter()) {
            paths.add(ProtocolParameters.PATH + "." + rule.name());
        } else if (rule == ProtocolRule.GRACE) {
            paths.addAll(List.of(
                    "workload.metered.grace",
                    "workload.grace",
                    "workload.challenge.world.grace_days",
                    "economy.grace"));
        } else if (rule == ProtocolRule.MEMBER_TRUST) {
            paths.addAll(List.of(
                    "workload.ledger.member_trust", "workload.challenge.ledger.member_trust", "economy.member_trust"));
        }
        return paths;
    }

    /** The rule that a dotted key below {@code rules} or a workload's parameters sets. */
    public static Optional<ProtocolRule> named(String key) {
        return Stream.of(ProtocolRule.values())
                .filter(rule -> key.equals(paths(rule).getFirst())
                        || (rule.isParameter() && paths(rule).contains(key)))
                .findFirst();
    }

    private static Key<Long> key(ProtocolRule rule) {
        String standard = rule.text(rule.standard());
        return Key.optional(
                rule.key(),
                type(rule),
                standard,
                rule.reason() + " The " + rule.unit().noun() + " is " + rule.limits() + "; live nodes have " + standard
                        + (rule.isAgreed() ? ", and must agree on it" : "") + ". Read by: " + readers(rule) + ".");
    }

    private static String readers(ProtocolRule rule) {
        return rule.scopes().stream().map(Scope::word).collect(Collectors.joining(", "));
    }

    /** Values that a design draws are rounded to the unit's smallest step. */
    private static SchemaNode<Long> type(ProtocolRule rule) {
        long min = rule.min();
        long max = rule.max();
        SchemaNode<Long> type = switch (rule.unit()) {
            case DURATION ->
                new QuantitySchema(
                                Dimension.DURATION, min * VirtualTime.MILLISECOND, max * VirtualTime.MILLISECOND, false)
                        .map(nanos -> nanos / VirtualTime.MILLISECOND);
            case MONEY -> new QuantitySchema(Dimension.MONEY, min, max, false);
            case SHARE ->
                new ProbabilitySchema("a share", new Range(min / 1e6, true, max / 1e6, true))
                        .map(share -> Math.round(share * 1e6));
            case NUMBER ->
                new NumberSchema(new Range(min / 1e3, true, max / 1e3, true)).map(number -> Math.round(number * 1e3));
        };
        return type.refine((value, node, reading) -> {
            if (rule.allows(value)) {
                return value;
            }
            reading.problem(node.span(), reading.label() + " must be " + rule.limits(), "");
            return null;
        });
    }

    private static Written bind(Fields fields) {
        Map<ProtocolRule, Long> values = new EnumMap<>(ProtocolRule.class);
        Map<ProtocolRule, Span> spans = new EnumMap<>(ProtocolRule.class);
        for (ProtocolRule rule : ProtocolRule.values()) {
            Key<Long> key = KEYS.get(rule.ordinal());
            Long value = fields.find(key);
            if (value != null) {
                values.put(rule, value);
                spans.put(rule, fields.span(key));
            }
        }
        RuleChanges changes = new RuleChanges(values);
        fields.reading().names().share(RuleChanges.class, changes);
        return new Written(changes, spans);
    }

    /**
     * Refuses rules that have no meaning in a scenario, or that contradict others.
     *
     * @param subject null if it runs nothing of the protocol
     * @param name of its workload or economy, for messages
     */
    public static void check(Fields scenario, @Nullable Ruled subject, String name) {
        Written written = Objects.requireNonNullElse(scenario.find(RULES), new Written(RuleChanges.NONE, Map.of()));
        written.spans().forEach((rule, span) -> {
            if (subject == null || !subject.reads(rule)) {
                scenario.reading()
                        .problem(
                                span,
                                "rules." + rule.key() + " has no meaning in " + name,
                                "remove it; it is read by: "
                                        + readers(rule).replace("economy", "an economy of type nodes"));
            }
        });
        Map<ProtocolRule, Span> spans = new EnumMap<>(ProtocolRule.class);
        spans.putAll(ProtocolParameters.ruleSpans(scenario.reading()));
        spans.putAll(written.spans());
        if (subject == null || spans.isEmpty()) {
            return;
        }
        RuleSet rules = subject.ruleSet();
        for (Contradiction pair : Contradiction.in(rules)) {
            Stream.of(pair.lower(), pair.higher())
                    .map(spans::get)
                    .filter(Objects::nonNull)
                    .limit(1)
                    .forEach(span -> scenario.reading().problem(span, pair.message(rules), "change one of the two"));
        }
        if (!written.spans().isEmpty()) {
            scenario.reading()
                    .notes()
                    .describe(
                            "Changed rules",
                            written.spans().keySet().stream()
                                    .map(rule -> rule.key() + ": " + rules.text(rule))
                                    .collect(Collectors.joining(", ")));
        }
    }
}
