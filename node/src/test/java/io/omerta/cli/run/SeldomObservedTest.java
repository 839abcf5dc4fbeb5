package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a fanout of 2 a rumour seldom reaches nine tenths of the nodes, and the time that this takes is that of the lucky ones. */
class SeldomObservedTest {
    private static final String SCENARIO =
            """
            schema_version: 1
            replications: 20
            network: {preset: omerta, nodes: 60}
            workload: {type: gossip, fanout: 2, messages: 1}
            report: {lead: [gossip.t90]}
            """;

    private static final String SELDOM = "(in 2 of 20; 90 % unfinished)";

    @TempDir
    private Path folder;

    private List<String> printed(String command, String more, String... options) {
        return printed(0, command, more, options);
    }

    private List<String> printed(int status, String command, String more, String... options) {
        Transcript transcript = Transcript.ofFiles();
        Path file = SmallScenario.write(folder, "lucky.yaml", SCENARIO + more);
        List<String> arguments = new ArrayList<>(
                List.of(command, file.toString(), "--out", folder.resolve("out").toString()));
        arguments.addAll(List.of(options));
        int exit = Omerta.run(transcript.terminal(), arguments.toArray(String[]::new));
        assertEquals(status, exit, transcript.err());
        return transcript.out().lines().toList();
    }

    private static String line(List<String> lines, String beginning) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> line.startsWith(beginning))
                .findFirst()
                .orElseThrow();
    }

    private String page() throws IOException {
        return Files.readString(folder.resolve("out/latest/index.html"));
    }

    @Test
    void aRunSaysSoOfThatMeanAlone() throws IOException {
        List<String> lines = printed("run", "");
        assertTrue(line(lines, "gossip.t90").contains(SELDOM), lines.toString());
        assertEquals(1, lines.stream().filter(line -> line.contains("(in ")).count(), lines.toString());
        assertTrue(page().contains(" ms " + SELDOM), "in its answer");
    }

    @Test
    void aSearchDoesNotTakeTheLuckyOnesForTheQuickest() throws IOException {
        String search =
                """
                agents:
                  search:
                    method: evolution
                    runs: 4
                    vary: [{key: workload.fanout, values: [2, 8]}]
                    objectives: [{minimize: gossip.t90}]
                """;
        String told = String.join("\n", printed("search", search));
        assertTrue(told.contains("in 1 of the search's 2 runs, gossip.t90 excluded over 5 % of its cases"), told);
        List<String> tries = Files.readAllLines(folder.resolve("out/latest/tries.csv"));
        assertTrue(tries.get(1).startsWith("0,1,held,,false,,"), tries.toString());
        assertTrue(tries.get(2).startsWith("1,1,held,,true,"), tries.toString());

        printed("search", search.replace("t90}", "t90, unfinished_at_most: 1}"));
        String first =
                Files.readAllLines(folder.resolve("out/latest/tries.csv")).get(1);
        assertTrue(first.matches("0,1,held,,(true|false),[0-9.]+,2"), first);
    }

    @Test
    void aDesignIsInconclusive() {
        String design =
                """
                sweep:
                  method: morris
                  trajectories: 2
                  factors: [{key: workload.fanout, from: 2, to: 5}]
                  metrics: [gossip.t90]
                """;
        String told =
                String.join("\n", printed(2, "sweep", design, "--set", "workload.messages=20", "--replications", "2"));
        assertTrue(told.contains("gossip.t90 excludes over 5 % of its cases"), told);
    }

    @Test
    void soDoVariants() {
        String row = line(printed("run", SmallScenario.VARIANTS.replace("fanout: 1", "fanout: 2")), "gossip.t90");
        assertTrue(row.contains(SELDOM) && !row.endsWith(")"), row);
    }

    @Test
    void soDoTheTableAndTheChartOfASweep() throws IOException {
        List<String> lines =
                printed("sweep", "sweep: {axes: [{key: workload.fanout, values: [2, 8]}], metrics: [gossip.t90]}\n");
        assertTrue(line(lines, "0 ").matches("0 +2 .*" + Pattern.quote(SELDOM)), lines.toString());
        String remark = "○ From only some replications or cases: at 2 " + SELDOM + ".";
        assertTrue(page().contains("\"remark\":\"" + remark), "for the script");
        assertTrue(picture("gossip.t90-lines").contains(remark));
    }

    private String picture(String chart) throws IOException {
        return Files.readString(folder.resolve("out/latest/charts/" + chart + ".svg"));
    }

    @Test
    void aSweepShowsWhereItsMetricIsNeverReached() throws IOException {
        printed(
                "sweep",
                """
faults: [{type: loss, at: 0 s, nodes: all, probability: 0}]
sweep:
  axes:
    - {key: "faults[0].probability", values: [0, 0.05, 0.8, 0.9]}
    - {key: workload.fanout, values: [8, 9]}
""",
                "--replications",
                "2",
                "--set",
                "report.lead=[gossip.t90, gossip.t90-map]");

        String lines = picture("gossip.t90-lines");
        assertTrue(lines.contains("× No value: from 0.8 to 0.9."), lines);
        assertFalse(lines.contains("changes after"), lines);
        assertTrue(picture("gossip.t90-map").contains("– No value: at 8, at 9 for 0.8, 0.9."));
    }

    @Test
    void aSweepOfOneReplicationPromisesNoInterval() throws IOException {
        printed("sweep", "sweep: {axes: [{key: workload.fanout, values: [6, 8]}]}\n", "--replications", "1");

        assertTrue(
                page().contains(
                                "<figcaption>No point has two replications with a value, so there are no confidence intervals."));
    }
}
