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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchCommandTest {
    private static final String SEARCH = SmallScenario.expecting("- {id: all, metric: gossip.coverage, at_least: 0.99}")
            + """
            agents:
              search:
                method: evolution
                runs: 10
                vary:
                  - {key: workload.fanout, values: [1, 6]}
                  - {key: workload.interval, values: [4 s, 5 s]}
                objectives: [{maximize: gossip.coverage}]
            """;

    @TempDir
    Path folder;

    @Test
    void everyRunIsARowWithItsSettingsAndWhatTheyBrought() throws IOException {
        Transcript transcript = Transcript.ofFiles();
        Path scenario = SmallScenario.write(folder, "small.yaml", SEARCH);
        String out = folder.resolve("out").toString();
        assertEquals(
                0, Omerta.run(transcript.terminal(), "search", scenario.toString(), "--out", out), transcript.err());

        List<String> rows = Files.readAllLines(folder.resolve("out/latest/tries.csv"));
        assertEquals(
                "try,seed,outcome,violated,chosen,gossip.coverage,"
                        + "workload.fanout,workload.interval,workload.interval (s)",
                rows.get(0));
        assertTrue(rows.get(1).matches("0,1,violated,all,false,0\\.[0-9]+,1,4 s,4\\.0"), rows.get(1));
        assertTrue(
                rows.stream().anyMatch(row -> row.matches("[0-9]+,1,held,,true,1\\.0,6,4 s,4\\.0")),
                String.join("\n", rows));
    }

    @Test
    void aMistakeInASearchIsNotTakenForAgentsInTheWrongWorkload() {
        Transcript transcript = Transcript.ofFiles();
        Path scenario = SmallScenario.write(folder, "small.yaml", SEARCH.replace("runs: 10", "runs: many"));
        assertEquals(3, Omerta.run(transcript.terminal(), "search", scenario.toString()));
        assertEquals(
                1,
                transcript.err().lines().filter(line -> line.contains("error:")).count(),
                transcript.err());
    }

    @Test
    void aRunOfWhatWasFoundLeavesTheSearchAsItIs() throws IOException {
        String told = search(SEARCH, 0);
        Path tries = folder.resolve("out/latest/tries.csv").toRealPath();
        List<String> words = new ArrayList<>(List.of(
                "run",
                folder.resolve("small.yaml").toString(),
                "--out",
                folder.resolve("out").toString()));
        Pattern.compile("--set '?([^'\\n]+?)'?(?= --|\\n)")
                .matcher(told.substring(told.lastIndexOf("replay ")))
                .results()
                .forEach(change -> words.add("--set=" + change.group(1)));
        String trace = Files.readString(tries.resolveSibling("trace.sha256"));

        assertEquals(0, Omerta.run(Transcript.ofFiles().terminal(), words.toArray(String[]::new)));

        assertEquals(trace, Files.readString(folder.resolve("out/latest/trace.sha256")));
        assertTrue(Files.exists(tries));
    }

    @Test
    void whatIsViolatedInOtherRunsIsSaidWithTheCommandOfTheFirst() {
        String told = search(SEARCH, 0);

        Matcher warning = Pattern.compile(
                        "Warning: violated in [0-9]+ of the search's [0-9]+ runs, but not in this one:"
                                + " .* is at least 0.99; the first: (.*)")
                .matcher(told);
        assertTrue(warning.find(), told);
        assertTrue(warning.group(1).endsWith("--set workload.fanout=1"), told);
    }

    @Test
    void aPropertyThatIsViolatedAtAnotherPointViolatesTheSearch() {
        SmallScenario.write(
                folder,
                "bank.omt",
                """
                transaction bank "Bank" "Pays any amount"
                message WITHDRAW from Client to [Bank] ( amount uint )
                actor Client (
                    trigger ask(bank peer_id, amount uint) in [IDLE]
                    state IDLE initial idle
                    state DONE terminal
                    IDLE -> DONE on ask ( SEND(bank, WITHDRAW { amount amount }) )
                )
                actor Bank (
                    store ( paid uint )
                    state OPEN initial idle
                    state PAID terminal
                    OPEN -> PAID on WITHDRAW ( paid = message.amount )
                )
                invariant Covered ( ALL(Bank, b => b.paid == null or b.paid <= 100) )
                """);

        String told = search(
                """
                schema_version: 3
                duration: 1 min
                replications: 1
                network: {preset: omerta, nodes: 2, loss: off}
                workload: {type: protocol, file: bank.omt, sessions: 1, calls: ["Client.ask(Bank, 5)"]}
                agents:
                  search:
                    method: evolution
                    runs: 4
                    vary: [{key: "workload.calls[0]", values: ["Client.ask(Bank, 5)", "Client.ask(Bank, 500)"]}]
                    objectives: [{minimize: network.sent}]
                """,
                1);

        assertTrue(told.contains("of the search's") && told.contains("but not in this one"), told);
        assertTrue(told.contains("Client.ask(Bank, 500)"), told);
    }

    @Test
    void whatIsViolatedInTheRunThatIsShownIsNoWarning() {
        String told = search(SEARCH.replace("maximize", "minimize"), 1);

        assertFalse(told.contains("Warning"), told);
    }

    /** The seed is all that is varied: no point is better than another, and the best is so by luck alone. */
    @Test
    void theAnswerIsOfSeedsThatTheSearchHasNotSeen() throws IOException {
        String seeds = IntStream.rangeClosed(1, 30).mapToObj(Integer::toString).collect(Collectors.joining(", "));
        String told = search(
                SmallScenario.GOSSIP.replace("fanout: 5", "fanout: 1")
                        + """
                        agents:
                          search:
                            method: evolution
                            runs: 40
                            vary: [{key: seed, values: [%s]}]
                            objectives: [{maximize: gossip.coverage}]
                        """
                                .formatted(seeds),
                0);

        String page = Files.readString(folder.resolve("out/latest/index.html"));
        assertTrue(
                Pattern.compile("on new seeds: ([0-9]{2}\\.[0-9] ± [0-9.]+ %) instead of \\1, with seed=")
                        .matcher(page)
                        .find(),
                told);
        assertTrue(page.contains("--seed 41 --replications 6."), told);
    }

    private static String varying(String settings) {
        return SmallScenario.GOSSIP + "agents: {search: {method: evolution, runs: 12, vary: [" + settings
                + "], objectives: [{maximize: network.sent}]}}\n";
    }

    /** The first value is what the scenario has, and is also the better one. */
    @Test
    void aKeyInsideAnotherThatIsVariedKeepsItsValue() {
        String told = search(
                varying("{key: workload.fanout, values: [5, 2]}, {key: workload, values:"
                        + " ['{type: gossip, messages: 1, fanout: 1}', '{type: gossip, messages: 3, fanout: 1}']}"),
                0);

        assertTrue(
                told.contains("--set 'workload={type: gossip, messages: 3, fanout: 1}' --set workload.fanout=5"), told);
    }

    @Test
    void anotherTypeIsTriedWithoutTheKeysOfTheFirst() {
        String told = search(
                varying("{key: workload.fanout, values: [5, 2]}, {key: workload.type, values: [gossip, ping]}")
                        .replaceFirst("duration: .*", "duration: 10 min"),
                0);

        assertTrue(told.substring(told.lastIndexOf("replay ")).contains("--set workload.type=ping"), told);
    }

    @Test
    void aTryThatDoesNotMeasureTheObjectiveIsNotTheBest() {
        String told = search(
                varying("{key: workload.type, values: [ping, gossip]}").replace("network.sent", "gossip.coverage"), 0);

        assertFalse(told.substring(told.lastIndexOf("replay ")).contains("ping"), told);
    }

    @Test
    void valuesThatDoNotGoTogetherEndNoSearch() {
        String told = search(
                varying("{key: network.nodes, values: [40, 10]}, {key: 'faults[0].nodes.count', values: [1, 15]}")
                        + "faults: [{type: crash, at: 1 s, duration: 1 s, nodes: {count: 1}}]\n",
                0);

        assertTrue(told.contains("of the search's tries are incompatible"), told);
        assertTrue(told.contains("--set network.nodes=10 --set 'faults[0].nodes.count=15'"), told);
    }

    @Test
    void validateLooksAtTheSearchToo() {
        Transcript transcript = Transcript.ofFiles();
        Path scenario = SmallScenario.write(folder, "small.yaml", varying("{key: network.nodse, values: [5, 6]}"));

        assertEquals(3, Omerta.run(transcript.terminal(), "validate", scenario.toString()));
        assertTrue(transcript.err().contains("unknown key \"nodse\""), transcript.err());
    }

    @Test
    void aKeyThatTheVariantSetsIsRefused() {
        Transcript transcript = Transcript.ofFiles();
        Path scenario = SmallScenario.write(
                folder, "small.yaml", SEARCH + "variants: [{name: a}, {name: b, set: {workload.fanout: 2}}]\n");

        assertEquals(3, Omerta.run(transcript.terminal(), "search", scenario.toString(), "--variant", "b"));
        assertTrue(
                transcript.err().contains("cannot vary workload.fanout: the variant \"b\" overrides it"),
                transcript.err());
    }

    private String search(String scenario, int code) {
        Transcript transcript = Transcript.ofFiles();
        String file = SmallScenario.write(folder, "small.yaml", scenario).toString();
        String out = folder.resolve("out").toString();
        assertEquals(code, Omerta.run(transcript.terminal(), "search", file, "--out", out), transcript.err());
        return transcript.out();
    }
}
