package io.omerta.scenarios.workload;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The values in a scenario's text. Places are written as in {@code --set}, such as {@code faults[0].at}. */
@API(status = API.Status.STABLE)
public interface ScenarioValues {
    /** Elements of the list at a place; 0 if there is none. */
    int length(String place);

    /** The single value at a place, or null if there is none. */
    @Nullable
    String value(String place);

    /** What stands at a place as maps, lists and scalars; or null if nothing does. */
    @Nullable
    Object data(String place);
}
