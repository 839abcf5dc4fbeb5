package io.omerta.cli.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.machine.Languages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The view of a violated history holds the operations that conflict and what explains them, and nothing of the others. */
class ConflictViewIT {
    /** A server acknowledges a write without waiting for the other's copy. */
    static final String COPIES = """
            import io.omerta.sim.network.Network;
            import io.omerta.sim.network.client.*;
            import io.omerta.sim.network.workload.*;
            import io.omerta.sim.schema.*;
            import java.util.List;

            public final class Copies implements WorkloadKinds {
                static final Key<ClientsSpec> CLIENTS = Key.required("clients", ClientsSchema.SCHEMA, "The clients.");
                static final Key<Boolean> FLUSHES = Key.withDefault("flushes", new BooleanSchema(), "true", "Before all else.");

                public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
                    return List.of(UnionSchema.Kind.of("copies", "A register.", List.of(CLIENTS, FLUSHES), fields -> {
                        ClientsSpec clients = fields.get(CLIENTS);
                        boolean flushes = fields.get(FLUSHES);
                        return ModelledWorkload.of("copies", context -> new Model(clients, flushes, context));
                    }));
                }

                static final class Model extends ServiceModel {
                    final Network network;
                    final boolean flushes;
                    final int copy;

                    Model(ClientsSpec clients, boolean flushes, WorkloadContext context) {
                        super(clients, context);
                        this.flushes = flushes;
                        network = context.network();
                        copy = network.messageKind("copy", (to, from, payload, size, value) -> store(to, value));
                    }
                    void store(int server, Object value) {
                        network.disks().write(server, "cell", value, 8);
                        network.log(server, () -> "holds " + value);
                    }
                    protected void startServer(int server) {}
                    protected void onRequest(int server, Request request) {
                        if (request.call().op().equals("read")) {
                            reply(server, request, network.disks().read(server, "cell"));
                            return;
                        }
                        store(server, request.call().value());
                        Runnable done = () -> {
                            network.send(server, 1 - server, copy, 8, 0, request.call().value());
                            reply(server, request, null);
                        };
                        if (flushes) network.disks().flush(server, done); else done.run();
                    }
                }
            }
            """;

    @TempDir
    static Path folder;

    /** Node 2 writes at server 0, and then node 3 reads at this server. One operation before and one after them are harmless. */
    private static JsonNode view(String name, boolean flushes, int server, String faults) throws IOException {
        return view(name, COPIES, flushes, server, faults);
    }

    private static JsonNode view(String name, String source, boolean flushes, int server, String faults)
            throws IOException {
        Files.writeString(folder.resolve("Copies.java"), source);
        Path file = Files.writeString(folder.resolve(name + ".yaml"), """
                schema_version: 2
                plugins: [Copies.java]
                replications: 1
                duration: 30 s
                network: {preset: omerta, nodes: 4, loss: off}
                workload:
                  type: copies
                  flushes: %s
                  clients:
                    type: register
                    count: 2
                    timeout: 2 s
                    final_reads: false
                    operations:
                      - {id: 1, at: 1 s, client: 3, server: 1, op: read}
                      - {id: 2, at: 4 s, client: 2, server: 0, op: write, value: 7}
                      - {id: 3, at: 8 s, client: 3, server: %d, op: read}
                      - {id: 4, at: 20 s, client: 2, server: 0, op: write, value: 8}
                faults: [%s]
                """.formatted(flushes, server, faults));
        return view(name, file);
    }

    private static JsonNode viewOfProgram(String name, String bug, String clients, String faults) throws IOException {
        Languages.requirePython();
        Files.writeString(
                folder.resolve("quorum.py"),
                Files.readString(Path.of("src/test/resources/io/omerta/cli/view/quorum.py")));
        return view(name, Files.writeString(folder.resolve(name + ".yaml"), """
                        schema_version: 2
                        replications: 1
                        network: {preset: omerta, nodes: 6, loss: off}
                        workload:
                          type: program
                          command: [python3, quorum.py]
                          files: []
                          settings: {bug: %s}
                          clients: {type: register, timeout: 9 s, %s}
                        faults: [%s]
                        """.formatted(bug, clients, faults)));
    }

    private static JsonNode view(String name, Path file) throws IOException {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(0, Omerta.run(transcript.terminal(), "view", file.toString(), "--out=" + folder), transcript::err);
        return ViewCommandTest.head(folder.resolve(name + "/view-0.html"));
    }

    private static List<String> lines(JsonNode page, String list, String... fields) {
        List<String> lines = new ArrayList<>();
        for (JsonNode entry : page.path("conflict").path(list)) {
            List<String> words = new ArrayList<>();
            for (String field : fields) {
                words.add(entry.path(field).asText());
            }
            lines.add(String.join(" ", words).strip());
        }
        return lines;
    }

    @Test
    void aStaleReadComesWithTheDelayedMessageThatAFlushSetOff() throws IOException {
        JsonNode page = view("delayed", true, 1, "{type: delay-message, messages: [copy], delay: 9 s}");

        assertEquals(List.of("2 write(7)", "3 read() = null"), lines(page, "operations", "client", "text"));
        assertEquals(4, page.at("/conflict/historyLength").asInt());
        assertEquals(
                List.of(
                        "0 request 2 0 arrived",
                        "0 reply 0 2 arrived",
                        "0 copy 0 1 late delayed by 9 s",
                        "1 request 3 1 arrived",
                        "1 reply 1 3 arrived"),
                lines(page, "messages", "operation", "kind", "from", "to", "fate", "why"));
        assertEquals(
                List.of("0 write cell", "0 print holds 7", "0 flushed"), lines(page, "events", "node", "kind", "text"));
        assertEquals(
                "copy from node_0 to node_1 is delayed by 9 s",
                page.at("/marks/0/text").asText());
        assertTrue(page.path("texts").toString().contains("fault: delayed by 9 s\\nwrite: cell\\nprint: holds 7"));
    }

    @Test
    void aCrashNamesOnlyTheFirstOfManyLostWrites() throws IOException {
        JsonNode page = view(
                "many",
                COPIES.replace(
                        "network.log(",
                        "for (int i = 0; i < 99; i++) network.disks().append(server, \"log\", i, 8); network.log("),
                false,
                0,
                "{type: disk, at: 0 s, nodes: all, unflushed: lose}, {type: crash, at: 6 s, duration: 1 s, nodes: [node_0]}");

        String events = lines(page, "events", "text").toString();
        assertTrue(events.contains("lost: log[4]; and 94 more"), events);
    }

    @Test
    void aMessageThatWasLostSaysHow() throws IOException {
        for (List<String> fault : List.of(
                List.of("{type: drop-message, messages: [copy]}", "dropped by a fault"),
                List.of("{type: crash, at: 3 s, duration: 4 s, nodes: [node_1]}", "dropped: receiver down"),
                List.of(
                        "{type: partition, at: 3 s, duration: 4 s, groups: [[node_1], others]}",
                        "dropped: partition"))) {
            List<String> messages = lines(view("lost", true, 1, fault.get(0)), "messages", "kind", "fate", "why");

            assertTrue(messages.contains("copy dropped " + fault.get(1)), messages::toString);
        }
    }

    @Test
    void aMessageThatASlowPeriodHeldBackIsLate() throws IOException {
        JsonNode page = view(
                "slow",
                true,
                1,
                "{type: reorder, at: 3 s, duration: 4 s, nodes: [node_1], probability: 1, max_delay: 20 s}");

        assertTrue(lines(page, "messages", "kind", "fate").contains("copy late"), page.path("conflict")::toString);
    }

    @Test
    void aCrashSaysWhatItLost() throws IOException {
        JsonNode page = view(
                "crash",
                false,
                0,
                "{type: disk, at: 0 s, duration: 9 s, nodes: all, unflushed: lose},"
                        + " {type: crash, at: 7 s, duration: 1 ms, nodes: [node_0]}");

        List<String> events = lines(page, "events", "node", "kind", "text");
        assertEquals(
                List.of("0 down crashes; lost: cell", "0 up restarts"),
                events.subList(events.size() - 2, events.size()));
    }

    @Test
    void aProgramsLostWritesAndItsTimersAreNamed() throws IOException {
        JsonNode page = viewOfProgram(
                "late-sync",
                "late-sync",
                "final_reads: false, operations: [{id: 1, at: 100 ms, client: 3, server: 0, op: write, value: 7},"
                        + " {id: 2, at: 3 s, client: 5, server: 1, op: read}]",
                "{type: disk, at: 0 s, duration: 9 s, nodes: all, unflushed: lose},"
                        + " {type: crash-after, nodes: [node_1], step: write, downtime: 1 ms},"
                        + " {type: crash-after, nodes: [node_2], step: write, downtime: 1 ms},"
                        + " {type: delay-message, from: node_0, to: node_1, messages: [value], delay: 2 s}");

        List<String> events = lines(page, "events", "node", "text");
        assertTrue(
                events.containsAll(List.of("1 holds 7", "1 crashes; lost: cell", "2 crashes; lost: cell")),
                events::toString);
        assertTrue(page.path("texts").toString().contains("\"timer sync\""));
    }

    @Test
    void aLongRunWithManyFaultsComesDownToAFewOperations() throws IOException {
        JsonNode page = viewOfProgram(
                "long",
                "no-write-back",
                "until: 60 s, interval: 10 ms",
                "{type: delay-message, messages: [store], probability: 0.7, max_delay: 5 s}");

        JsonNode conflict = page.path("conflict");
        assertTrue(conflict.path("historyLength").asInt() > 50, conflict::toString);
        assertTrue(conflict.path("operations").size() <= 6, conflict::toString);
        assertTrue(conflict.path("messages").size() <= 60, conflict::toString);
        assertTrue(lines(page, "messages", "kind", "fate").contains("store late"));
        assertFalse(lines(page, "messages", "operation").contains("-1"), "delays of other operations are left out");
    }

    @Test
    void aRunThatHoldsHasNoConflict() throws IOException {
        assertFalse(view("held", true, 1, "").has("conflict"));
    }
}
