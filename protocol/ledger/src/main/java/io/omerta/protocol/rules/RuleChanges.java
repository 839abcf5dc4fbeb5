package io.omerta.protocol.rules;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.apiguardian.api.API;

/** The rules that a scenario or an owner has set, with their values. */
@API(status = API.Status.INTERNAL)
public record RuleChanges(Map<ProtocolRule, Long> values) {
    public static final RuleChanges NONE = new RuleChanges(Collections.emptyMap());

    /** @throws IllegalArgumentException if a value is outside its rule's limits */
    public RuleChanges {
        Map<ProtocolRule, Long> sorted = new EnumMap<>(ProtocolRule.class);
        values.forEach((rule, value) -> sorted.put(rule, rule.checked(value)));
        values = Collections.unmodifiableMap(sorted);
    }

    public boolean sets(ProtocolRule rule) {
        return values.containsKey(rule);
    }
}
