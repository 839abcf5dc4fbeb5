package io.omerta.sim.network.fuzz;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.rules.Ruled;
import io.omerta.protocol.rules.Scope;
import io.omerta.protocol.v3.fuzz.Control;
import io.omerta.protocol.v3.fuzz.Fuzzer;
import io.omerta.protocol.v3.fuzz.Script;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.study.ReplicationModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history that the ledger fuzzer draws from a replication's seed.
 *
 * @param moves those that stay, or null for all
 */
public record FuzzSpec(List<Control> without, @Nullable List<Script.Move> moves, RuleSet ruleSet)
        implements ModelledWorkload, Ruled {
    public static final String TYPE = "fuzz";

    /** A playback has a column for each member, and one for the moves. */
    public static final int NODES = Fuzzer.MEMBERS_MAX + 1;

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Scope scope() {
        return Scope.FUZZ;
    }

    @Override
    public boolean isEndless() {
        return false;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new FuzzModel(this, context);
    }
}
