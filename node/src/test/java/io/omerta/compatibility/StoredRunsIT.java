package io.omerta.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import io.omerta.node.machine.Guests;
import io.omerta.reports.RunReport;
import io.omerta.scenarios.suite.AttackRecord;
import io.omerta.sim.agents.llm.Json;
import io.omerta.sim.agents.redteam.Attempt;
import io.omerta.sim.schema.RemovedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Run folders, cassettes, a baseline, a challenge and a campaign that earlier releases wrote. */
class StoredRunsIT {
    @TempDir
    Path folder;

    private Path copyOf(String release) throws Exception {
        Path fixtures = Path.of(getClass().getResource(release).toURI());
        Path stored = folder.resolve("stored");
        try (Stream<Path> files = Files.walk(fixtures)) {
            for (Path file : files.toList()) {
                Files.copy(file, stored.resolve(fixtures.relativize(file)));
            }
        }
        return stored;
    }

    @ParameterizedTest
    @CsvSource({
        "f1a86541, rumour",
        "f1a86541, rental",
        "656e286f, rumour",
        "656e286f, rental",
        "d89fd0c5a, rumour",
        "d89fd0c5a, rental",
        "d89fd0c5a, plan",
        "9a313360e, rumour",
        "9a313360e, rental",
        "9a313360e, plan",
        "9a313360e, ring",
        "9a313360e, campaign/redteam/unpaid-vm-llm-2e31e0c6",
        "9a313360e, campaign/redteam/v3-partition-search-1ba8e1a0"
    })
    void aRunIsReportedAgainWithItsNumbers(String release, String name) throws Exception {
        Path run = copyOf(release).resolve(name);
        String metrics = Files.readString(run.resolve("metrics.csv"));

        omerta(0, "report", run.toString());

        assertTrue(Files.readString(run.resolve("index.html")).contains(release.substring(0, 7)));
        assertEquals(metrics, Files.readString(run.resolve("metrics.csv")));
    }

    @ParameterizedTest
    @CsvSource({"f1a86541, rumour", "656e286f, rumour", "d89fd0c5a, rumour", "9a313360e, rumour"})
    void aRunOfAnUnchangedModelReplays(String release, String name) throws Exception {
        Path stored = copyOf(release);
        assertTrue(omerta(0, "replay", stored + "/" + name).contains("identical: "));
    }

    @Test
    void sessionsOfThePresentProtocolKeepTheirOutcomesAndAReplaySaysWhyTheTraceDiffers() throws Exception {
        Path run = copyOf("9a313360e").resolve("rental");

        assertTrue(omerta(4, "replay", run.toString()).contains("members and offices travel as statements"));

        omerta(0, "run", run + "/scenario.resolved.yaml", "--no-pictures", "--out", folder + "/out");
        Map<String, List<Double>> stored = metrics(run);
        stored.keySet()
                .removeIf(name ->
                        RemovedNames.named(RemovedNames.Kind.METRIC, name).isPresent());
        Map<String, List<Double>> today = metrics(folder.resolve("out/latest"));
        today.keySet().retainAll(stored.keySet());
        assertEquals(List.of(0.0, 0.0), today.get("traffic.messages.link"));
        // Without those frames the others draw other delays, so a rental may be one second longer or shorter.
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    stored.get("money.paid").get(i), today.get("money.paid").get(i), 0.000_279);
        }
        String byDelays = "(network|traffic|statements)\\..*|run.events|books.time_to_firm|locks.(median|p99)"
                + "|metering.(first_second|unpaid)|money.(hours|paid)";
        stored.keySet().removeIf(name -> name.matches(byDelays));
        today.keySet().retainAll(stored.keySet());
        assertTrue(stored.containsKey("money.supply"));
        assertEquals(stored, today);
    }

    private static Map<String, List<Double>> metrics(Path run) throws IOException {
        Map<String, List<Double>> values = new TreeMap<>();
        RunReport.read(run).metrics().forEach(metric -> values.put(metric.name(), metric.perReplication()));
        return values;
    }

    @ParameterizedTest
    @ValueSource(strings = {"d89fd0c5a", "9a313360e"})
    void aProgramGetsTheSameEvents(String release) throws Exception {
        Guests.program("python3", "python3");

        assertTrue(omerta(0, "replay", copyOf(release) + "/ring").contains("identical: "));
    }

    @ParameterizedTest
    @CsvSource({"f1a86541, rental, 0.2", "656e286f, rental, 0.3", "d89fd0c5a, rental, 0.4", "d89fd0c5a, plan, 0.4"})
    void aRunOfAnEarlierProtocolNamesItAndItsRelease(String commit, String name, String release) throws Exception {
        String run = copyOf(commit) + "/" + name;
        for (String command : List.of("replay", "view")) {
            String output = omerta(3, command, run);
            assertTrue(output.contains("release " + release + " (commit " + commit), output);
            assertTrue(output.contains("ran protocol v2") && output.contains("omerta report"), output);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"f1a86541", "656e286f"})
    void anOwnersCassetteOpensAndSaysHowToRecordAgain(String release) throws Exception {
        String output = omerta(
                3,
                "run",
                "../scenarios/agents/consumer.yaml",
                "--set=agents.conversations.cassette=" + copyOf(release) + "/consumer.cassette.jsonl",
                "--out=" + folder + "/out");

        assertTrue(output.contains("; record again with --set agents.conversations.mode=record"), output);
    }

    @ParameterizedTest
    @CsvSource({"656e286f, rumour", "d89fd0c5a, rumour", "9a313360e, rumour", "9a313360e, rental"})
    void aNewRunKeepsTheTestNamesOfItsJUnitFile(String release, String name) throws Exception {
        Path run = copyOf(release).resolve(name);

        // The duration of the stored rumours cuts off their messages.
        omerta(
                name.equals("rumour") ? 2 : 0,
                "run",
                run + "/scenario.resolved.yaml",
                "--no-pictures",
                "--out",
                folder + "/out");

        String today = Files.readString(folder.resolve("out/latest/junit.xml"));
        List<String> names = Pattern.compile("<testcase classname=\"[^\"]*\" name=\"[^\"]*\"")
                .matcher(Files.readString(run.resolve("junit.xml")))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(names.isEmpty());
        assertEquals(names, names.stream().filter(today::contains).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"656e286f", "d89fd0c5a"})
    void aBaselineOfTheRemovedSuiteIsReadAndSharesNoAttack(String release) throws Exception {
        Path baseline = copyOf(release).resolve("baseline.json");
        assertFalse(AttackRecord.read(baseline).attacks().isEmpty());
        String output = omerta(
                3,
                "suite",
                "../scenarios/attacks-v3",
                "--only=L1",
                "--baseline=" + baseline,
                "--out=" + folder + "/out");
        assertTrue(output.contains(baseline.toString()) && output.contains("attack"), output);
    }

    @Test
    void aBaselineOfProtocolV3IsCompared() throws Exception {
        String output = omerta(
                0,
                "suite",
                "../scenarios/attacks-v3",
                "--only=L1",
                "--baseline=" + copyOf("9a313360e") + "/baseline.json",
                "--no-pictures",
                "--out=" + folder + "/out");

        assertTrue(output.contains("attacks-v3: held, 1 attack"), output);
        assertTrue(Files.readString(folder.resolve("out/latest/index.html")).contains("stored/baseline.json"));
    }

    @Test
    void aChallengeOfProtocolV3IsPlayed() throws Exception {
        String output = omerta(
                0, "redteam", copyOf("9a313360e") + "/challenge.yaml", "--attempts=3", "--out=" + folder + "/out");

        assertTrue(output.contains("3 within-bound"), output);
    }

    @Test
    void aCassetteWithoutTheRulesOfV3SaysHowToRecordAgain() throws Exception {
        Path cassette = copyOf("9a313360e").resolve("campaign/cassette.jsonl");
        String recorded = Files.readString(cassette);

        String output = omerta(
                3,
                "redteam",
                "v3-partition",
                "--attacker=llm",
                "--model=SmolLM2-135M-Instruct",
                "--base-url=http://127.0.0.1:8080/v1",
                "--cassette=" + cassette,
                "--replay",
                "--out=" + folder + "/out");

        assertTrue(
                output.contains("was recorded with version 4; record again with the same command without --replay"),
                output);
        assertEquals(recorded, Files.readString(cassette));
    }

    @ParameterizedTest
    @ValueSource(strings = {"656e286f", "d89fd0c5a"})
    void aChallengeIsReadAsV3AndWhatOnlyV2HadIsNamed(String release) throws Exception {
        String output =
                omerta(3, "redteam", copyOf(release) + "/challenge.yaml", "--attempts", "3", "--out", folder + "/out");

        assertTrue(output.contains("\"trades\"") && output.contains("it was removed"), output);
    }

    @ParameterizedTest
    @CsvSource({
        "656e286f, unpaid-vm-llm-e46a1833, 3",
        "d89fd0c5a, unpaid-vm-llm-e5f07f68, 2",
        "9a313360e, unpaid-vm-llm-2e31e0c6, 3"
    })
    void aCampaignOnProtocolV2IsReadAndSaysWhyItDoesNotReplay(String release, String name, int attempts)
            throws Exception {
        Path out = copyOf(release).resolve("campaign");
        Path campaign = out.resolve("redteam").resolve(name);

        String output = omerta(
                3,
                "redteam",
                "unpaid-vm",
                "--flaw=pause",
                "--attacker=llm",
                "--model=scripted",
                "--base-url=http://127.0.0.1:41309/v1",
                "--replay",
                "--out=" + out);

        assertTrue(output.contains("cannot replay " + campaign), output);
        assertTrue(output.contains("an earlier protocol"), output);
        List<String> lines = Files.readAllLines(campaign.resolve("attempts.jsonl"));
        assertEquals(attempts, lines.size());
        for (String line : lines) {
            assertFalse(Attempt.fromJson(Json.read(line)).proposal().moves().isEmpty(), line);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"656e286f/regression", "d89fd0c5a/wins/pause"})
    void aSavedWinStillBeatsItsFlawAndLosesToTheDefence(String win) throws Exception {
        Path file = Path.of(getClass().getResource(win + ".yaml").toURI());

        omerta(0, "run", file.toString(), "--no-pictures", "--out", folder + "/out");
    }

    @ParameterizedTest
    @ValueSource(strings = {"minimum-grace", "offered-rate"})
    void aSavedWinUnderABoundOfV2NamesThatBound(String win) throws Exception {
        String output = omerta(3, "run", copyOf("d89fd0c5a") + "/wins/" + win + ".yaml", "--out", folder + "/out");

        assertTrue(output.contains("\"trades\"") && output.contains("it was removed"), output);
    }

    @Test
    void theReplayOfAPlanNamesWhatHasChanged() throws Exception {
        String output = omerta(4, "replay", copyOf("9a313360e") + "/plan");
        assertTrue(output.contains("repeats its total whether its VM runs; run the scenario again"), output);
    }

    @ParameterizedTest
    @CsvSource({"'', 1, Attempt 1 wins", "'\"grace\":false,', 2, the plan tested nothing"})
    void aUsersPlanWinsWithoutStatingGraceAndIsInconclusiveIfItOffersNone(String grace, int status, String text)
            throws Exception {
        Path plan = copyOf("d89fd0c5a").resolve("plan.json");
        Files.writeString(plan, Files.readString(plan).replace("\"amount\"", grace + "\"amount\""));

        String output =
                omerta(status, "redteam", "unpaid-vm", "--flaw=pause", "--plan=" + plan, "--out=" + folder + "/out");

        assertTrue(output.contains(text), output);
    }

    private static String omerta(int status, String... arguments) {
        Transcript transcript = Transcript.ofFiles();
        int actual = Omerta.run(transcript.terminal(), arguments);
        String output = transcript.out() + transcript.err();
        assertEquals(status, actual, output);
        return output;
    }
}
