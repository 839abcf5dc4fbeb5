package io.omerta.sim.network.workload;

import io.omerta.sim.history.Values;
import io.omerta.sim.kernel.BeyondLimit;
import io.omerta.sim.network.Network;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The property that all nodes decide the same value for a key, such as the entry at an index of a log or the leader of a term. It shows
 * damage long before a client does. Return {@link #check} from the model's {@code checks()}; a {@code ServiceModel} does that itself.
 */
@API(status = API.Status.STABLE)
public final class Agreement {
    public static final String ID = "agreement";

    private static final int KEYS_MAX = 1_000_000;

    private record Decision(int node, long nanos, @Nullable Object value) {}

    private final Network network;
    private final Invariant invariant;
    private final Map<@Nullable Object, Decision> decisions = new LinkedHashMap<>();

    public Agreement(Network network) {
        this.network = network;
        this.invariant = new Invariant(network, ID, "all nodes decide the same for a key");
    }

    /**
     * States a node's final decision. Any other value for the key, also from the same node after a restart, violates the property. A
     * busy node decides when its work is done, and not at all if it crashes first.
     *
     * @param key one of {@link Values}, as is the value
     */
    public void decide(int node, @Nullable Object key, @Nullable Object value) {
        Object ownKey = Values.copyOf(key);
        Object ownValue = Values.copyOf(value);
        network.afterWork(
                node, () -> record(ownKey, new Decision(node, network.kernel().now(), ownValue)));
    }

    private void record(@Nullable Object key, Decision decision) {
        Decision first = decisions.computeIfAbsent(key, none -> decision);
        if (decisions.size() > KEYS_MAX) {
            throw new BeyondLimit(
                    "nodes decided more than 1,000,000 keys, the limit; use more and shorter replications");
        }
        invariant.require(
                Objects.equals(first.value(), decision.value()),
                () -> String.format(
                        Locale.ROOT, "two decisions for %s%s%s", Values.excerpt(key), line(first), line(decision)));
    }

    private String line(Decision decision) {
        return String.format(
                Locale.ROOT,
                "\n  %.3f s  %s decides %s",
                decision.nanos() / 1e9,
                network.population().id(decision.node()),
                Values.excerpt(decision.value(), 200));
    }

    /** Whether any node has decided anything. */
    public boolean isUsed() {
        return !decisions.isEmpty();
    }

    /** The result so far. */
    public Check check() {
        return invariant.check();
    }
}
