package io.omerta.cli.scenario;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.scenarios.load.ScenarioDraft;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The properties that a service has beside that of its history, and what a search must have tried. */
class ServiceChecksIT {
    private static final String PROGRESS = "the service works again after the faults";
    private static final String RESTART = "faults=[{type: crash, at: 1 s, duration: 10 ms, nodes: [node_2]}]";

    /** The last server keeps a counter on its disk, and the others refuse. It repeats a duplicated request. */
    private static final String MODEL =
            """
            import io.omerta.sim.network.*;
            import io.omerta.sim.network.client.*;
            import io.omerta.sim.network.workload.*;
            import io.omerta.sim.schema.*;
            import java.util.List;

            public final class Sum implements WorkloadKinds {
                static final Key<String> FLAW = Key.withDefault("flaw", TextSchema.free("a word", "x"), "none", "After a restart.");

                public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
                    return List.of(UnionSchema.Kind.of("sum", "A counter.", List.of(ClientsSchema.KEY, FLAW), fields -> {
                        String flaw = fields.get(FLAW);
                        return ServiceModel.workload("sum", fields.get(ClientsSchema.KEY), (clients, context) -> new ServiceModel(clients, context) {
                            final Network network = context.network();
                            long restarted = -1;

                            protected void startServer(int server) {
                                restarted = server == 2 && network.kernel().now() > 0 ? network.kernel().now() : restarted;
                                decide(server, "leader", flaw.equals("disagrees") && restarted > 0 ? 0 : 2);
                            }

                            protected void onRequest(int server, Request request) {
                                String now = restarted < 0 ? "none" : flaw;
                                if (now.equals("silent")) return;
                                if (server != 2 || now.equals("read-only") && !request.call().is("read")
                                        || now.equals("slow") && network.kernel().now() < restarted + 6_000_000_000L) {
                                    refuse(server, request);
                                    return;
                                }
                                long sum = network.disks().read(2, "sum") instanceof Long stored ? stored : 0;
                                sum += request.call().is("generate") ? 1 : request.call().value() instanceof Long delta ? delta : 0;
                                network.disks().write(2, "sum", sum, 8);
                                network.disks().sync(2);
                                reply(2, request, sum);
                            }
                        });
                    }));
                }
            }
            """;

    @TempDir
    static Path folder;

    private final Workspace user = new Workspace(folder);

    @BeforeAll
    static void write() throws IOException {
        Workspace user = new Workspace(folder);
        user.write("Sum.java", MODEL);
        user.write(
                "s.yaml",
                """
                schema_version: 3
                plugins: [Sum.java]
                replications: 1
                network: {preset: omerta, nodes: 6, regions: {europe: 1}, connections: {datacenter: 1}, loss: off}
                workload: {type: sum, clients: {type: counter, until: 2 s}}
                """);
    }

    private static String clients(String type) {
        return "workload.clients={until: 2 s, type: " + type + "}";
    }

    @ParameterizedTest
    @CsvSource({
        "counter, none, 0, held          " + PROGRESS,
        "unique-ids, slow, 0, held          " + PROGRESS,
        "counter, silent, 1, no read succeeded",
        "counter, read-only, 1, no add succeeded in 15 tries",
        "unique-ids, silent, 1, 'asks node_2: final generate(), outcome unknown'",
        "counter, disagrees, 1, node_2 decides 0"
    })
    void aServiceMustWorkAgainAndAgree(String type, String flaw, int status, String verdict) {
        assertSays(user.omerta(status, "run ~/s.yaml", RESTART, "workload.flaw=" + flaw, clients(type)), verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "faults=[{type: crash, at: 1 s, nodes: [node_2]}] | 2 | a fault never ends",
                "faults=[{type: crash, at: 1 s, nodes: [node_0]}] | 0 | held          " + PROGRESS,
                "duration=3 s | 2 | remove or raise its duration"
            })
    void progressThatIsNotOwedOrNotTestedIsNoViolation(String change, int status, String verdict) {
        assertSays(user.omerta(status, "run ~/s.yaml", clients("unique-ids"), change), verdict);
    }

    @Test
    void variantsThatDifferOnlyInAViolationAreNotCalledEqual() {
        String variants = "variants=[{name: right}, {name: wrong, set: {workload.flaw: disagrees}}]";
        String output = user.omerta(1, "run ~/s.yaml", RESTART, variants);
        assertFalse(output.contains("had no effect"), output);
    }

    /** The crash strikes the one server that answers in some replications only. */
    @Test
    void otherReplicationsDoNotOutweighOneWithoutProgress() {
        String crash = "faults=[{type: crash, at: 1 s, nodes: {count: 1}}]";
        assertSays(
                user.omerta(2, "run ~/s.yaml", clients("unique-ids"), crash, "replications=12"),
                "inconclusive  " + PROGRESS,
                "a fault never ends");
    }

    @Test
    void aServiceThatAnswersAfterTheTimeoutStillMakesProgress() {
        assertSays(
                user.omerta(2, "run ~/s.yaml", "workload.clients.timeout=10 ms"),
                "held          " + PROGRESS,
                "no operation succeeded");
    }

    @Test
    void aHuntMinimisesALackOfProgressToOneRestartWithoutOperations() throws IOException {
        assertSays(
                user.omerta(
                        1,
                        "hunt ~/s.yaml --runs 100 --except agreement --to ~/stuck.yaml",
                        "workload.flaw=silent",
                        clients("unique-ids")),
                "violated  " + PROGRESS);
        ScenarioDraft found = ScenarioDraft.of(user.read("stuck.yaml"), folder);
        assertEquals(1, found.length("faults"), found::text);
        assertEquals("[]", found.yaml("workload.clients.operations"), found::text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "duplicate, at: 0 s, nodes: all | 0",
                "duplicate-message, delay: 1 ms | 0",
                "duplicate-message, delay: 1 ms, messages: [request] | 1"
            })
    void aRequestIsDuplicatedOnlyIfAFaultNamesIt(String fault, int status) {
        user.omerta(status, "run ~/s.yaml", "faults=[{duration: 2 s, probability: 1, type: " + fault + "}]");
    }

    @ParameterizedTest
    @CsvSource({"--runs 100", "'--runs 30 --faults duplicate-message,duplicate'"})
    void aHuntDuplicatesNoRequest(String options) {
        assertSays(user.omerta(0, "hunt ~/s.yaml --to ~/none.yaml " + options), "nothing was violated");
    }

    @ParameterizedTest
    @CsvSource({"1, crash", "2, did not try"})
    void aSearchThatHasNotTriedItsFaultsIsInconclusive(int runs, String lack) {
        String output = user.omerta(2, "hunt ~/s.yaml --to ~/none.yaml --runs " + runs);
        assertSays(output.substring(output.indexOf("inconclusive, because")), lack, "s of CPU time: raise --runs");
        assertFalse(output.contains("nothing was violated"), output);
    }
}
