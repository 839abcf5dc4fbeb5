package io.omerta.scenarios.run.warning;

import io.omerta.scenarios.load.ScenarioDraft;
import io.omerta.scenarios.model.DottedKeys;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.model.Variant;
import io.omerta.sim.record.Warning;
import io.omerta.sim.record.WarningId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What a variant sets about other variants: it speaks only for itself. */
final class UnusedVariantKeys {
    private UnusedVariantKeys() {}

    /** A warning for each. */
    static List<Warning> of(Variant variant, Scenario whole) {
        List<Warning> idle = new ArrayList<>();
        if (changes(variant, "compare")) {
            idle.add(new Warning(
                    WarningId.UNUSED_SETTING,
                    "compare has no effect where a variant sets it: it applies to all variants together"));
        }
        for (String list : List.of("expect", "figures")) {
            if (changes(variant, list)) {
                addUnjudged(list, variant, whole, idle);
            }
        }
        return idle;
    }

    private static boolean changes(Variant variant, String root) {
        return variant.changes().keySet().stream().anyMatch(key -> DottedKeys.isWithin(key, root));
    }

    private static void addUnjudged(String list, Variant variant, Scenario whole, List<Warning> idle) {
        ScenarioDraft common = ScenarioDraft.of(whole);
        List<String> judged = IntStream.range(0, common.length(list))
                .mapToObj(i -> String.valueOf(common.yaml(list + "[" + i + "]")))
                .toList();
        ScenarioDraft own = ScenarioDraft.of(variant.scenario());
        for (int i = 0; i < own.length(list); i++) {
            String place = list + "[" + i + "]";
            String about = own.value(place + ".variant");
            boolean isOfOthers = own.has(place + ".less") || about != null && !about.equals(variant.name());
            if (isOfOthers && !judged.contains(own.yaml(place))) {
                idle.add(new Warning(
                        WarningId.NOT_CHECKED,
                        place
                                + " is not checked: it is set by one variant and refers to another; move it to the scenario's "
                                + list));
            }
        }
    }
}
