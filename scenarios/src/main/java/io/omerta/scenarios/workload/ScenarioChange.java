package io.omerta.scenarios.workload;

import org.apiguardian.api.API;

/**
 * A change of a scenario, as {@code --set} makes it.
 *
 * @param key dotted, such as {@code workload.liars}
 * @param yaml the value, in flow style
 * @param appends whether the value joins the list at that key, or replaces what is there
 */
@API(status = API.Status.STABLE)
public record ScenarioChange(String key, String yaml, boolean appends) {
    public static ScenarioChange set(String key, String yaml) {
        return new ScenarioChange(key, yaml, false);
    }

    public static ScenarioChange add(String list, String yaml) {
        return new ScenarioChange(list, yaml, true);
    }
}
