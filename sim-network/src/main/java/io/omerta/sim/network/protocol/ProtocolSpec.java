package io.omerta.sim.network.protocol;

import io.omerta.protocol.language.check.ImportSource;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.network.workload.ModelledWorkload;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.workload.WorkloadSpec.Arrivals;
import io.omerta.sim.study.ReplicationModel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sessions of a protocol file.
 *
 * @param roles who plays each role, in declared order
 * @param sessions how many begin
 * @param intervalNanos mean time between the beginnings of two
 * @param arrivals how times between sessions, and between repeated calls, spread
 * @param calls what the owners of nodes call in each session
 * @param restartCalls what a node calls when it restarts after a crash
 * @param draws whole numbers that are drawn for each call, by the word that stands for them
 * @param answers what nodes answer to native functions, by name
 * @param lies who does not keep to the protocol
 * @param counts what is counted
 */
public record ProtocolSpec(
        Program program,
        Map<String, Seats> roles,
        int sessions,
        long intervalNanos,
        Arrivals arrivals,
        List<HostCall> calls,
        List<HostCall> restartCalls,
        Map<String, Range> draws,
        Map<String, Value> answers,
        List<Lie> lies,
        List<Count> counts)
        implements ModelledWorkload {
    /** Whole numbers, both ends included. */
    record Range(long from, long to) {}

    public ProtocolSpec {
        roles = Collections.unmodifiableMap(new LinkedHashMap<>(roles));
        calls = List.copyOf(calls);
        restartCalls = List.copyOf(restartCalls);
        draws = Collections.unmodifiableMap(new LinkedHashMap<>(draws));
        answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
        lies = List.copyOf(lies);
        counts = List.copyOf(counts);
    }

    /** What honest nodes run. */
    public TransactionSpec transaction() {
        return program.transaction();
    }

    /** Finds the files that it imports. */
    public ImportSource imports() {
        return program.imports();
    }

    /** The same where honest nodes run another compilation, with the same roles, states and messages. */
    public ProtocolSpec with(TransactionSpec other) {
        return new ProtocolSpec(
                new Program(program.texts(), program.parameters(), other, program.imports()),
                roles,
                sessions,
                intervalNanos,
                arrivals,
                calls,
                restartCalls,
                draws,
                answers,
                lies,
                counts);
    }

    @Override
    public String type() {
        return "protocol";
    }

    @Override
    public boolean hasProperties() {
        return true;
    }

    @Override
    public ReplicationModel model(WorkloadContext context) {
        return new ProtocolModel(this, context);
    }
}
