package io.omerta.scenarios.program;

import io.omerta.sim.history.Checker;
import io.omerta.sim.network.client.ClientsSchema;
import io.omerta.sim.network.client.ClientsSpec;
import io.omerta.sim.schema.Fields;
import io.omerta.sim.schema.Key;
import io.omerta.sim.schema.ObjectSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a program's history is recorded and checked.
 *
 * @param clients null if the program records it itself
 */
public record HistorySpec(Checker checker, long checkSteps, @Nullable ClientsSpec clients) {
    public static final Key<ClientsSpec> CLIENTS = Key.optional(
            "clients",
            ClientsSchema.SCHEMA,
            "none",
            "Ready-made clients that send requests to the program's nodes. Their history is checked.");
    public static final Key<HistorySpec> HISTORY = Key.optional(
            "history",
            ObjectSchema.of(
                    "a history",
                    List.of(ClientsSchema.TYPE, ClientsSchema.CHECK_STEPS),
                    fields -> new HistorySpec(
                            fields.get(ClientsSchema.TYPE).checker(), fields.get(ClientsSchema.CHECK_STEPS), null)),
            "none",
            "For a program with clients of its own: checks the calls and results that it records.");

    /** What the keys {@link #CLIENTS} and {@link #HISTORY} say; null without both. */
    public static @Nullable HistorySpec of(Fields fields) {
        ClientsSpec clients = fields.find(CLIENTS);
        if (clients == null) {
            return fields.find(HISTORY);
        }
        if (fields.isGiven(HISTORY)) {
            fields.problem(HISTORY, "the ready-made clients record and check their own history", "remove \"history\"");
        }
        return new HistorySpec(clients.service().checker(), clients.checkSteps(), clients);
    }
}
