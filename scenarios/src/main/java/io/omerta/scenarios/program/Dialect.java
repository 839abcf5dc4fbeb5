package io.omerta.scenarios.program;

import io.omerta.sim.history.Operation;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.network.client.Request;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets nodes that were written for another tool run as a program with ready-made clients. Such nodes declare no types of message, and
 * were never meant to restart or to lose their clients, so a hunt only cuts servers from each other and delays messages. Immutable.
 */
public interface Dialect {
    /** The value of {@code workload.type}. */
    String type();

    /** Nodes in their initial state, behind a translator. */
    Responder open(Launch launch, long timeoutNanos);

    /** For one replication. */
    Wire wire(WorkloadContext context, ClientsSpec clients);

    Highlights highlights();

    /** The form of the clients' messages, and what is measured of them. */
    interface Wire {
        /** @param body JSON */
        record Message(String type, String body) {}

        /** @param id of the operation */
        record Reply(long id, Outcome outcome, @Nullable Object value) {}

        Message request(Request request);

        /**
         * @param body JSON
         * @return null if the message ends no operation
         */
        @Nullable
        Reply reply(int client, String body);

        List<Observation> observations(List<Operation> history);

        /** The check of a history, which is idle if the other tool would take that history for no evidence. */
        Check weighed(Check check, List<Operation> history);

        /**
         * What is asked of a history besides its checker's property.
         *
         * @param setupNanos how long the nodes' setup took; the whole run if it never ended
         */
        Optional<Check> check(List<Operation> history, long setupNanos);

        List<Notice> notices(List<Operation> history, long setupNanos);
    }
}
