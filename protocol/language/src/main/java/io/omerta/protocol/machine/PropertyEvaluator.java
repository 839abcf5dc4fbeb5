package io.omerta.protocol.machine;

import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates many properties, and verifies the signatures in them once where it can. Not for use by several threads. */
public final class PropertyEvaluator {

    private static final int RESULTS_MAX = 1024;

    private final Frame frame;
    private final RoleViews views = new RoleViews();

    /** Hasher and verifier are those that the machines use. The interpreter remembers no result. */
    public PropertyEvaluator(Hasher hasher, Verifier verifier, Execution execution) {
        frame = new Frame(execution, new Evidence(hasher, verifier), new Value[0], new Value[0], List.of());
        frame.results = execution == Execution.INTERPRETED ? null : new KnownResults(RESULTS_MAX);
    }

    /**
     * See {@link PropertySpec#evaluate}.
     *
     * @param visible for each role, in declared order, the places of the only variables that are read; null for all
     */
    public PropertySpec.Verdict evaluate(
            PropertySpec property, Map<String, List<Instance>> instances, int @Nullable [][] visible) {
        return property.evaluate(frame, views, instances, visible);
    }

    /** The same of another property of the transaction, over the instances of the last call, none of which has changed since. */
    public PropertySpec.Verdict evaluateAlso(PropertySpec property) {
        return property.evaluate(frame, views);
    }
}
