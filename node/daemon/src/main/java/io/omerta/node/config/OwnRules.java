package io.omerta.node.config;

import io.omerta.protocol.rules.Contradiction;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.rules.RuleChanges;
import io.omerta.protocol.rules.RuleSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the section {@code rules} of the configuration, in which an owner sets the rules that need no agreement. */
final class OwnRules {
    /** Rules that also have a key among the other settings, with that key's unit in the rule's. */
    private record Synonym(ProtocolRule rule, ConfigKey<? extends Number> key, long scale) {}

    private static final List<Synonym> SYNONYMS = List.of(
            new Synonym(ProtocolRule.MEMBER_TRUST, ConfigKey.MACHINES_MEMBER_TRUST, 1),
            new Synonym(ProtocolRule.FORGIVEN_SHARE, ConfigKey.FORGIVEN_PERCENT, 10_000));

    private OwnRules() {}

    static String path(ProtocolRule rule) {
        return "rules." + rule.key();
    }

    /** Those that an owner may set. */
    static Stream<String> paths() {
        return Stream.of(ProtocolRule.values()).filter(rule -> !rule.isAgreed()).map(OwnRules::path);
    }

    /**
     * @param given loses the keys that are rules; still has all others
     * @param problems gains one for each that cannot be used
     */
    static RuleChanges take(String file, Map<String, YamlValues.Given> given, List<String> problems) {
        Map<ProtocolRule, Long> values = new EnumMap<>(ProtocolRule.class);
        Map<ProtocolRule, String> places = new EnumMap<>(ProtocolRule.class);
        for (ProtocolRule rule : ProtocolRule.values()) {
            YamlValues.Given value = given.remove(path(rule));
            if (value == null) {
                continue;
            }
            String place = YamlValues.place(file, value.line(), value.column());
            places.put(rule, place);
            if (rule.isAgreed()) {
                problems.add(place + path(rule)
                        + " cannot be set for one node, because all members must agree on it; remove it"
                        + (rule == ProtocolRule.GRACE ? ". A founder chooses it with \"omerta node create\"" : ""));
                continue;
            }
            try {
                values.put(rule, rule.checked(rule.unit().parse(value.text())));
            } catch (IllegalArgumentException e) {
                problems.add(place + path(rule) + " cannot be \""
                        + value.text().strip().replace("\n", ", ") + "\": " + e.getMessage());
            }
        }
        SYNONYMS.stream()
                .filter(same -> places.containsKey(same.rule())
                        && given.containsKey(same.key().path()))
                .forEach(same ->
                        problems.add(places.get(same.rule()) + same.key().path() + " and " + path(same.rule())
                                + " set the same value; remove one of the two"));
        RuleChanges changes = new RuleChanges(values);
        RuleSet rules = RuleSet.STANDARD.with(changes);
        for (Contradiction pair : Contradiction.in(rules)) {
            String place = Objects.requireNonNull(places.getOrDefault(pair.lower(), places.get(pair.higher())));
            problems.add(place + pair.message(rules) + "; change one of the two");
        }
        return changes;
    }

    /** A trust in members beyond the rule's limit, which the other key allows, counts as that limit. */
    static RuleSet of(NodeConfig config, RuleChanges changes) {
        RuleSet rules = RuleSet.STANDARD;
        for (Synonym same : SYNONYMS) {
            long value = config.get(same.key()).longValue() * same.scale();
            rules = rules.with(same.rule(), Math.min(value, same.rule().max()));
        }
        return rules.with(changes);
    }
}
