package io.omerta.cli.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.scenarios.load.ScenarioDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plug-in uses each interface by which Omerta's own workloads speak to the loader, the runner, the fuzzer and the viewer. */
class WorkloadInterfacesIT {
    private static final String BALLOT =
            """
            import io.omerta.scenarios.model.Scenario;
            import io.omerta.scenarios.workload.*;
            import io.omerta.sim.network.Network;
            import io.omerta.sim.network.workload.*;
            import io.omerta.sim.record.*;
            import io.omerta.sim.schema.*;
            import io.omerta.sim.stats.Observation;
            import io.omerta.sim.study.*;
            import java.util.*;
            import java.util.function.LongFunction;

            public final class Ballot implements WorkloadKinds {
                static final Key<String> BY = Key.required("by", TextSchema.free("a node", "node_1"), "Who votes again.");
                static final Key<List<String>> CHEATS = Key.withDefault("cheats", new ListSchema<>("cheats",
                        UnionSchema.of("a cheat", "type", List.of(UnionSchema.Kind.of("again", "Votes twice.", List.of(BY),
                                fields -> fields.get(BY)))), 0, 100), "[]", "Nodes that vote twice.");
                static final Key<Long> ARCHIVE = Key.withDefault("archive", new IntegerSchema(0, 1L << 50), "0", "Bytes.");

                public List<UnionSchema.Kind<? extends WorkloadSpec>> kinds() {
                    return List.of(UnionSchema.Kind.of("ballot", "Node 0 counts votes.", List.of(CHEATS, ARCHIVE),
                            fields -> new Spec(fields.get(CHEATS), fields.get(ARCHIVE))));
                }

                record Spec(List<String> cheats, long archive)
                        implements ModelledWorkload, Attackable, SettingsCheck, HeapEstimator, Reportable, Playable {
                    public String type() { return "ballot"; }
                    public ReplicationModel model(WorkloadContext context) { return new Model(this, context); }
                    public boolean hasRecoveryPhase() { return true; }

                    public Attacker attacker(Scenario scenario) {
                        return new Attacker() {
                            public Control control() { return Control.DECLARED; }
                            public List<String> moveKeys() { return List.of("workload.cheats"); }
                            public Moves moves(Moves.Context context) {
                                List<String> options = Moves.optional(context.controlled().stream()
                                        .map(node -> "{type: again, by: " + node + "}").toList(), 0.1);
                                return Moves.adding("workload.cheats", Collections.nCopies(4, options));
                            }
                            public PlanVocabulary vocabulary() {
                                return PlanVocabulary.adding("workload.cheats",
                                        List.of(new PlanVocabulary.MoveType("again", "Votes twice.", List.of(BY), "by")));
                            }
                        };
                    }
                    public List<Warning> warnings(Scenario scenario) {
                        return cheats.contains("node_0") ? List.of(Warning.unused("workload.cheats", "node_0 does not vote")) : List.of();
                    }
                    public Optional<Need> heap(Scenario scenario) {
                        return Optional.of(new Need(archive, "the archive is kept in memory", "a smaller archive"));
                    }
                    public Map<String, String> setup() { return Collections.singletonMap("Teller", "node_0 alone"); }
                    public List<Table> tables(String variant, List<ReplicationFindings> all, LongFunction<String> replay) {
                        return List.of(new Table("ballots", "Ballots held: " + all.size(), "", List.of("replay"),
                                List.of(List.of(replay.apply(all.get(0).trace().seed())))));
                    }
                    public Playback playback(ReplicationModel model, StepLog log) {
                        ((Model) model).log = log;
                        return new Playback() {
                            public String readable(String measured) { return measured + " in the urn"; }
                        };
                    }
                }

                static final class Model implements ReplicationModel {
                    final Spec spec;
                    final Network network;
                    final Recovery recovery;
                    final int vote;
                    StepLog log;
                    int votes, late;

                    Model(Spec spec, WorkloadContext context) {
                        this.spec = spec;
                        network = context.network();
                        recovery = context.recovery();
                        vote = network.messageKind("vote", (to, from, round, size, body) -> {
                            if (round == 0) votes++; else late++;
                            if (log != null) {
                                log.add(new StepLog.Step(network.kernel().now(), to, "election", "teller", "vote", from, "", votes + " counted", ""));
                            }
                        });
                    }
                    void vote(int round) {
                        for (int node = 1; node < network.nodes(); node++) {
                            int copies = round == 0 && spec.cheats().contains("node_" + node) ? 2 : 1;
                            for (int i = 0; i < copies && network.isAwake(node); i++) network.send(node, 0, vote, 8, round, null);
                        }
                    }
                    public void start() {
                        vote(0);
                        if (recovery != null) network.kernel().scheduleControl(recovery.healedNanos(), "again", () -> vote(1));
                    }
                    public boolean finished() { return false; }
                    public List<Panel> panels() { return List.of(); }
                    public List<Observation> observations() { return List.of(Observation.count("ballot.late", "late votes", late)); }
                    public List<ReplicationFindings.Check> checks() {
                        return List.of(new ReplicationFindings.Check("once", "each votes once", votes < network.nodes(), votes + " votes"));
                    }
                }
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void writeTheModel() throws IOException {
        Files.writeString(folder.resolve("Ballot.java"), BALLOT);
        Files.writeString(
                folder.resolve("ballot.yaml"),
                """
                schema_version: 2
                plugins: [Ballot.java]
                replications: 1
                duration: 20 s
                network: {preset: omerta, nodes: 4, loss: off}
                workload: {type: ballot}
                adversary: {controls: [node_2, node_3], faults: none}
                """);
    }

    /** Runs a command on the scenario, and returns all that it printed. */
    private static String omerta(int status, String command, String... options) {
        String[] arguments = new String[options.length + 2];
        arguments[0] = command;
        arguments[1] = folder + "/ballot.yaml";
        for (int i = 0; i < options.length; i++) {
            arguments[i + 2] = options[i].replace("~", folder.toString());
        }
        Transcript transcript = Transcript.ofFiles();
        assertEquals(status, Omerta.run(transcript.terminal(), arguments), () -> transcript.out() + transcript.err());
        return transcript.out() + transcript.err();
    }

    private static void assertSays(String expected, String text) {
        assertTrue(text.replaceAll("\\s+", " ").contains(expected), text);
    }

    @Test
    void aHuntMakesItsMovesAndKeepsOnlyTheOneThatIsNeeded() throws IOException {
        omerta(1, "hunt", "--runs=30", "--to=~/found.yaml");

        ScenarioDraft found = ScenarioDraft.of(Files.readString(folder.resolve("found.yaml")), folder);
        assertEquals(1, found.length("workload.cheats"), found::text);
        omerta(0, "hunt", "--runs=5", "--to=~/none.yaml", "--set=adversary.controls=[]");
    }

    @Test
    void aPlanMakesItsMovesOnlyWithControlledNodes() throws IOException {
        Files.writeString(folder.resolve("mine.json"), "[{\"type\": \"again\", \"by\": \"node_2\"}]");
        Files.writeString(folder.resolve("other.json"), "[{\"type\": \"again\", \"by\": \"node_1\"}]");

        assertSays("once", omerta(1, "redteam", "--plan=~/mine.json", "--out=~/redteam"));
        assertSays("you control only node_2, node_3", omerta(2, "redteam", "--plan=~/other.json", "--out=~/redteam"));
    }

    @Test
    void itsRecoveryPhaseBeginsAfterTheLastFault() {
        String crash = "--set=faults=[{type: crash, at: 1 s, duration: 9 s, nodes: [node_1]}]";
        String expected = "--set=expect=[{metric: ballot.late, at_least: 3}]";

        omerta(0, "run", crash, expected, "--set=then={after: 1 s}", "--out=~/runs");
        omerta(1, "run", crash, expected, "--out=~/runs");
    }

    @Test
    void itsWarningsAndItsHeapAreKnownBeforeARun() {
        assertSays("node_0 does not vote", omerta(0, "validate", "--set=workload.cheats=[{type: again, by: node_0}]"));
        assertFalse(omerta(0, "validate").contains("does not vote"));
        assertSays(
                "the archive is kept in memory. Use a smaller archive",
                omerta(3, "run", "--set=workload.archive=1000000000000000", "--out=~/runs"));
    }

    @Test
    void theReportHasItsSetupAndItsTable() throws IOException {
        omerta(0, "run", "--out=~/report");

        String page = Files.readString(folder.resolve("report/latest/index.html"));
        assertTrue(page.contains("node_0 alone"));
        assertTrue(page.contains("Ballots held: 1"));
    }

    @Test
    void theViewShowsItsOwnSteps() throws IOException {
        omerta(1, "run", "--set=workload.cheats=[{type: again, by: node_2}]", "--out=~/view");
        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), "view", folder + "/view/latest"));

        String shown =
                ViewCommandTest.head(folder.resolve("view/latest/view-0.html")).toString();
        assertSays("4 votes in the urn", shown);
        assertSays("4 counted", shown);
    }
}
