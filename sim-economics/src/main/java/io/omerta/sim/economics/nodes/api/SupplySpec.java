package io.omerta.sim.economics.nodes.api;

import java.util.List;
import org.apiguardian.api.API;

/** A money supply's parameters. Immutable: replications on several threads share it. */
@FunctionalInterface
@API(status = API.Status.STABLE)
public interface SupplySpec {
    /** The supply of one replication; called before the first member joins. */
    Supply create(Issuer issuer);

    /** The holding at which a node asks its configured price. */
    default long grantMicros() {
        return 160_000_000;
    }

    /**
     * A sentence for each setting that makes its results misleading.
     *
     * @param admitted the expected number of admitted members when the groups have grown
     */
    default List<String> warnings(int admitted) {
        return List.of();
    }
}
