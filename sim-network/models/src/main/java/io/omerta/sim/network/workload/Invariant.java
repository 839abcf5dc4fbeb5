package io.omerta.sim.network.workload;

import io.omerta.sim.network.Network;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.Locale;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A safety property of a model. Call {@link #require} wherever it could break and return {@link #check} from the model's {@code
 * checks()}. The first violation is kept with its time, even if the property holds again later.
 */
@API(status = API.Status.STABLE)
public final class Invariant {
    private final Network network;
    private final String id;
    private final String statement;
    private long checks;
    private long violations;
    private String first = "";

    /**
     * Declares an invariant.
     *
     * @param id names it in reports and for {@code --except}, such as "election-safety"
     * @param statement the property in words
     */
    public Invariant(Network network, String id, String statement) {
        this.network = network;
        this.id = id;
        this.statement = statement;
    }

    /**
     * Records whether the property holds now.
     *
     * @param evidence describes the violation; evaluated only for the first one
     */
    public void require(boolean holds, Supplier<String> evidence) {
        checks++;
        if (!holds && violations++ == 0) {
            first = String.format(
                    Locale.ROOT, "; first at %.6f s: %s", network.kernel().now() / 1e9, evidence.get());
        }
    }

    /** The result so far. If {@link #require} was never called, the property is reported as not exercised. */
    public Check check() {
        String measured = violations
                + (violations == 1 ? " violation in " : " violations in ")
                + checks
                + (checks == 1 ? " check" : " checks")
                + first;
        return new Check(id, statement, violations == 0, measured, checks > 0);
    }
}
