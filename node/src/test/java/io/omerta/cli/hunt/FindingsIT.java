package io.omerta.cli.hunt;

import static io.omerta.cli.scenario.Workspace.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.process.ThisProgram;
import io.omerta.cli.scenario.Workspace;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.campaign.Campaign;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.record.RunResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code hunt} and {@code redteam} keep of a finding, and how they end when a model or a user does not let them finish. */
@Timeout(300)
class FindingsIT {
    /** Its nodes greet each other once. The key {@code quirk} chooses what is wrong with it. */
    private static final String MODEL = """
            import io.omerta.sim.network.Network;
            import io.omerta.sim.network.NodeLifecycle;
            import io.omerta.sim.network.fault.NodeSelector;
            import io.omerta.sim.network.workload.Invariant;
            import io.omerta.sim.network.workload.ModelledWorkload;
            import io.omerta.sim.network.workload.WorkloadContext;
            import io.omerta.sim.network.workload.WorkloadKinds;
            import io.omerta.sim.network.workload.WorkloadSpec;
            import io.omerta.sim.schema.Key;
            import io.omerta.sim.schema.TextSchema;
            import io.omerta.sim.schema.UnionSchema.Kind;
            import io.omerta.sim.stats.Observation;
            import io.omerta.sim.study.Panel;
            import io.omerta.sim.study.ReplicationFindings.Check;
            import io.omerta.sim.study.ReplicationModel;
            import java.util.List;

            public final class Odd implements WorkloadKinds {
                static final Key<String> QUIRK = Key.withDefault("quirk", TextSchema.free("a word", "none"), "none", "Its defect.");

                @Override
                public List<Kind<? extends WorkloadSpec>> kinds() {
                    return List.of(Kind.of("odd", "Nodes that greet each other.", List.of(QUIRK), fields -> {
                        String quirk = fields.get(QUIRK);
                        return ModelledWorkload.of("odd", context -> new Model(context, quirk));
                    }));
                }

                static final class Model implements ReplicationModel, NodeLifecycle {
                    final WorkloadContext context;
                    final Network network;
                    final String quirk;
                    final Invariant calm;
                    final int hello;
                    boolean hasCrashed;

                    Model(WorkloadContext context, String quirk) {
                        this.context = context;
                        this.network = context.network();
                        this.quirk = quirk;
                        this.calm = new Invariant(network, "calm", "nothing odd happens");
                        this.hello = network.messageKind("hello", (to, from, payload, size, body) -> answer(to, from));
                        network.addLifecycle(this);
                    }

                    @Override
                    public void start() {
                        // While rules react to a run, its list of faults has an entry without nodes for each.
                        boolean foresees = context.faults().stream().anyMatch(fault -> fault.nodes().equals(new NodeSelector.Ids(List.of())));
                        if (!quirk.startsWith("checks-")) { calm.require(!(quirk.equals("foresees") && foresees), () -> "it has seen a rule");
                        }
                        network.kernel().scheduleControl(900_000_000, "end", () -> {});
                        network.send(0, 1, hello, 100, 0, null);
                        if (quirk.equals("slow")) {
                            java.util.concurrent.locks.LockSupport.parkNanos(300_000_000);
                            // Classes are loaded when they are first needed, which may be after Ctrl-C.
                            java.util.Objects.requireNonNull(Odd.class.getResource("Odd.class"));
                        }
                    }

                    void answer(int node, int peer) {
                        if (quirk.equals("floods") || (quirk.equals("floods-after-crash") && hasCrashed)) {
                            flood();
                        }
                    }

                    void flood() {
                        network.kernel().scheduleControl(network.kernel().now() + 1, "more", this::flood);
                    }

                    @Override
                    public void onCrash(int node, boolean durableStateLost) {
                        hasCrashed = true;
                        if (!quirk.equals("checks-nothing") && (node == 0 || !quirk.equals("checks-rarely"))) { calm.require(!quirk.equals("fragile") && !quirk.equals("slow"), () -> "a node has crashed");
                        }
                        if (quirk.equals("throws")) {
                            throw new IllegalStateException("lost its head");
                        }
                        answer(node, node);
                    }

                    @Override
                    public boolean finished() {
                        return false;
                    }

                    @Override
                    public List<Observation> observations() {
                        return List.of();
                    }

                    @Override
                    public List<Check> checks() {
                        return List.of(calm.check());
                    }

                    @Override
                    public List<Panel> panels() {
                        return List.of();
                    }
                }
            }
            """;

    private final Workspace user;

    FindingsIT(@TempDir Path folder) throws IOException {
        user = new Workspace(folder);
        user.write("Odd.java", MODEL);
        user.write("s.yaml", """
                schema_version: 3
                name: odd
                plugins: [Odd.java]
                replications: 1
                duration: 1 s
                network: {preset: omerta, nodes: 3, loss: off}
                workload: {type: odd}
                """);
    }

    private String hunt(int status, String words, String... changes) {
        return user.omerta(status, "hunt ~/s.yaml --budget 1h --to ~/found.yaml " + words, changes);
    }

    private String redteam(int status, String words, String... changes) {
        return user.omerta(status, "redteam ~/s.yaml --out ~/out " + words, changes);
    }

    /** Relative to the user's folder. */
    private static String place(String output, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ":? +~/(.*)").matcher(output);
        assertTrue(line.find(), output);
        return line.group(1);
    }

    private String attack(String command, String quirk) {
        return command.equals("hunt")
                ? hunt(1, "--runs 40", "workload.quirk=" + quirk)
                : redteam(1, "--attempts 40", "workload.quirk=" + quirk);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunt", "redteam"})
    void aFindingHasARunFolderThatReplaysAPlaybackAndAReportThatLeadsToBoth(String command) throws IOException {
        String output = attack(command, "fragile");
        String run = place(output, "run folder");

        assertEquals(
                Outcome.VIOLATED, RunReport.read(user.folder().resolve(run)).outcome());
        assertSays(user.omerta(0, "replay ~/" + run), "identical");
        assertSays(user.recording(place(output, "playback")), "a node has crashed");
        assertSays(
                user.read(place(output, "report")),
                Path.of(run).getFileName() + "/index.html\"",
                "href=\"view-win.html\"");
        assertSays(user.omerta(3, "view ~/" + Path.of(place(output, "report")).getParent()), "holds a campaign");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunt", "redteam"})
    void soHasAnExceptionInTheModel(String command) throws IOException {
        String output = attack(command, "throws");

        assertSays(user.read(place(output, "run folder") + "/index.html"), "every run completes", "lost its head");
        assertSays(user.recording(place(output, "playback")), "lost its head");
    }

    @ParameterizedTest
    @ValueSource(strings = {"swarm", "adversary"})
    void bothCommandsDrawTheSettingsThatTheScenarioDeclares(String block) throws IOException {
        String vary = block + ".vary=[{key: workload.quirk, values: [none, fragile]}]";

        assertSays(hunt(1, "--runs 80", vary), "a node has crashed");
        assertSays(user.read("found.yaml"), "quirk: fragile");
        assertSays(redteam(1, "--attempts 80", vary), "world 1 (as written): No win in ", "fragile): Attempt ");
        assertSays(redteam(1, "--worlds 2 --attempts 40", vary), "fragile): Attempt ");
    }

    @Test
    void theSettingsShareTheAttemptsAndTheSeriesReplays() {
        String vary = "swarm.vary=[{key: network.nodes, values: [3, 4, 5]}]";

        assertSays(
                redteam(0, "--attempts 31", vary),
                "No win in 2 worlds.",
                "1 of the 2 other settings",
                "raise --attempts");
        String output = redteam(0, "--attempts 41", vary);
        assertSays(output, "(as written): No win in 21 ", "No win in 3 worlds.", "41 held");
        assertFalse(output.contains("other settings"), output);
        assertSays(redteam(0, "--replay", vary), "identical up to attempt 10 of world 3");
    }

    @Test
    void aSearchInWhichNoCheckHasACaseIsInconclusive() {
        String idle = "workload.quirk=checks-nothing";

        assertSays(hunt(2, "--runs 30", idle), "calm was inconclusive in 30 of 30 runs");
        assertSays(hunt(2, "--runs 30", idle, "expect=[{metric: network.sent, at_least: 1}]"), "calm was inconclusive");
        assertSays(redteam(2, "--attempts 12", idle), "left a property open");
    }

    @Test
    void aCheckThatFewRunsReachGivesAVerdict() throws IOException {
        String output = hunt(0, "--runs 30", "workload.quirk=checks-rarely");

        String table = user.read(output.replaceAll("(?s).*all runs: ~/(\\S*).*", "$1"));
        assertTrue(table.lines().filter(row -> row.contains("inconclusive")).count() > 15, table);
    }

    @Test
    void aViolationThatItsWrittenFaultsDoNotRepeatIsInconclusive() {
        String output = hunt(2, "--runs 40", "workload.quirk=foresees");

        assertSays(
                output,
                "had a violation that the same faults did not cause again",
                "(with seed ",
                ", calm: ",
                "it has seen a rule");
        assertFalse(Files.exists(user.folder().resolve("found.yaml")));
    }

    @Test
    void aDeclaredSettingThatFloodsIsAbortedAndNamed() {
        assertSays(
                hunt(2, "--runs 30", "swarm.vary=[{key: workload.quirk, values: [none, floods]}]"),
                "1 of the settings that the scenario declares did not finish");
    }

    @Test
    void aModelThatFloodsAfterAFaultEndsEachCommandWithAMessage() {
        String floods = "workload.quirk=floods-after-crash";

        assertSays(hunt(2, "--runs 6 --faults crash", floods), "of 6 runs did not finish", "message storm");
        assertSays(
                redteam(2, "--attempts 6", floods, "adversary.faults={crash: 1}"),
                "did not finish, as in a message storm",
                "of 6 attempts left a property open; the first had no result");
    }

    @Test
    void aSearchForAPlanIsInconclusiveUntilItHasTriedTheCommonFaults() {
        for (String attacker : List.of("search", "random")) {
            assertSays(
                    redteam(2, "--attempts 2 --attacker " + attacker),
                    "no attempt with a result had ",
                    "raise --attempts");
            assertSays(redteam(0, "--attempts 40 --attacker " + attacker), "No win in 40 attempts");
        }
    }

    @Test
    void aRareKindOfFaultMustBeTriedIfItIsNamed() {
        String named = "adversary.faults={crash: 1, reorder: 1, duplicate: 1, loss: 1}";

        assertSays(hunt(2, "--runs 2", named), "did not try ");
        assertSays(hunt(0, "--runs 3", named), "3 runs");
    }

    @Test
    void aFaultThatCouldNeverBeTriedIsRefused() throws IOException {
        user.write("s.yaml", """
                schema_version: 3
                duration: 20 min
                network: {preset: omerta, nodes: 6}
                workload: {type: sessions, sessions: 1}
                then: {after: 1 min, sessions: 1}
                adversary: {faults: {pause: 1, crash-stop: 1}}
                """);

        assertSays(hunt(3, "--runs 9"), "crash-stop never ends");
        assertSays(redteam(3, "--attempts 9"), "crash-stop never ends");
    }

    @Test
    void runsWithoutAVerdictStillCountAfterAnInterruption() throws IOException {
        String floods = "workload.quirk=floods-after-crash";
        String stored =
                place(hunt(2, "--runs 2 --faults crash", floods), "report").replace("index.html", "resume.json");
        user.write(stored, """
                {"": {"runs": 10, "aborted": 9, "withoutVerdict": 9, "cpuNanos": 0, "covered": 1, "warnings": []}}""");

        assertSays(
                hunt(2, "--runs 20 --faults crash", floods),
                "resumed after 10 runs",
                "of 10 runs did not finish",
                "of 29 runs had no verdict");
    }

    @Test
    void aDamagedRecordOfAnInterruptionIsNamed() throws IOException {
        user.write(place(hunt(2, "--runs 1"), "report").replace("index.html", "resume.json"), "{\"\": null}");

        assertSays(hunt(3, "--runs 1"), "resume.json is damaged");
    }

    @Test
    void aSearchForAPlanIsInconclusiveIfItsHistoriesAre() throws IOException {
        user.write("mute.py", """
                import sys
                for line in sys.stdin:
                    print('[{"do":"declare"}]' if '"reset"' in line else "[]", flush=True)
                """);
        user.write("s.yaml", """
                schema_version: 3
                replications: 1
                network: {preset: omerta, nodes: 2, loss: off}
                workload:
                  type: program
                  command: [python3, mute.py]
                  clients: {type: register, count: 1, until: 1 s}
                """);

        assertSays(
                redteam(2, "--attempts 4", "adversary.except=[progress]"),
                "4 of 4 attempts left a property open",
                "no operation succeeded");
    }

    @Test
    void aRuleThatSetsItselfOffIsStoppedWithAMessage() {
        assertSays(hunt(0, "--runs 450", "network.nodes=9"), "a rule kept firing, and was stopped after 100 faults");
    }

    @Test
    void anInterruptedHuntKeepsItsFinding() throws Exception {
        String output = interrupted("slow", "calm is violated in run");

        assertSays(output, "interrupted after ", "the finding is kept");
        assertTrue(Files.exists(user.folder().resolve(place(output, "playback"))));
        user.omerta(1, "run ~/found.yaml");
    }

    @Test
    void anInterruptedHuntWithoutAFindingClaimsNothingAndGoesOnWithOtherRuns() throws Exception {
        String output = interrupted("none", "run ");

        assertSays(output, "interrupted after ", "without a finding", "the same command resumes");
        assertFalse(output.contains("nothing was violated"), output);
        assertEquals(
                RunResult.Completion.INTERRUPTED,
                RunReport.read(user.folder().resolve(place(output, "report")).resolveSibling(""))
                        .completion());

        Matcher stop = Pattern.compile("interrupted after (\\d+) runs").matcher(output);
        assertTrue(stop.find());
        int made = Integer.parseInt(stop.group(1));

        String resumed = hunt(0, "--runs " + (made + 5), "workload.quirk=none");
        List<String> rows =
                user.read(place(resumed, "all runs")).lines().skip(1).toList();

        assertSays(resumed, "resumed after ", "nothing was violated in " + (made + 5) + " runs");
        assertTrue(rows.size() >= made + 5 && rows.getLast().startsWith(rows.size() - 1 + ","), rows::getLast);
        // Only the run without added faults is made again.
        assertEquals(
                rows.size() - 1,
                rows.stream().map(row -> row.split(",")[1]).distinct().count());
        assertFalse(hunt(0, "--runs 30", "workload.quirk=none").contains("resumed"));
    }

    @Test
    void anInterruptedSearchForAPlanGoesOnAndReplays() throws Exception {
        String stopped = interrupted(
                "attempt ",
                "redteam",
                user.folder() + "/s.yaml",
                "--attempts=9000000",
                "--out=" + user.folder() + "/out");
        String log = place(stopped, "report").replace("index.html", Campaign.LOG);
        String before = user.read(log);
        long made = before.lines().count();

        assertSays(stopped, "the same command resumes");
        String resumed = redteam(0, "--attempts " + (made + 5));
        assertSays(resumed, "after attempt " + made, made + 5 + " held");
        assertTrue(user.read(log).startsWith(before));
        assertSays(redteam(0, "--replay --attempts 9000000"), "identical up to attempt " + (made + 5));
    }

    private String interrupted(String quirk, String line) throws Exception {
        return interrupted(
                line,
                "hunt",
                user.folder() + "/s.yaml",
                "--threads=1",
                "--to=" + user.folder() + "/found.yaml",
                "--set=workload.quirk=" + quirk);
    }

    /** Signals a command in a process of its own, at the first line that begins with a text. */
    private String interrupted(String line, String... command) throws Exception {
        List<String> words = new ArrayList<>(ThisProgram.words());
        words.addAll(List.of(command));
        Process hunt = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (BufferedReader lines = hunt.inputReader(StandardCharsets.UTF_8)) {
            StringBuilder output = new StringBuilder();
            lines.lines().forEach(printed -> {
                output.append(printed).append('\n');
                if (printed.startsWith(line)) {
                    hunt.toHandle().destroy();
                }
            });
            assertEquals(143, hunt.waitFor(), output::toString);
            return output.toString().replace(user.folder().toString(), "~");
        } finally {
            hunt.destroyForcibly();
        }
    }
}
