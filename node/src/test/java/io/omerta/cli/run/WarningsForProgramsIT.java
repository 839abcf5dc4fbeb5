package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Project;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import io.omerta.reports.RunReport;
import io.omerta.sim.record.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** What the console warns of is also in --json, summary.json, junit.xml and results.sarif. */
class WarningsForProgramsIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** It leads with a misspelt metric, and nothing selects its group. */
    private static final String SLOPPY =
            SmallScenario.GOSSIP.replace("loss: off", "loss: off\n  groups: {old: {count: 1}}")
                    + "report: {lead: [gossip.coverge]}\n";

    private static final String OVERRULING =
            "variants: [{name: long, set: {replications: 3}}, {name: wide, set: {workload.fanout: 7}}]\n";

    @TempDir
    private Path folder;

    @Test
    void aRunGivesTheWarningsOfItsScenarioAndOfItsCommandLine() throws Exception {
        assertEquals(
                List.of("unused_setting", "unknown_lead", "overridden_change"),
                idsEverywhere("run", file(SLOPPY + OVERRULING), "--replications", "2"));
        assertEquals(2, RunReport.read(latest()).warnings().size(), "that of the command line is no note");
    }

    @Test
    void aRunWithoutWarningsHasAnEmptyList() throws Exception {
        assertEquals(List.of(), idsEverywhere("run", file(SmallScenario.GOSSIP)));
        assertTrue(read("summary.json").path("warnings").isArray());
    }

    @Test
    void aSweepGivesThoseOfItsPointsAlsoWhenItReadsThemFromAnEarlierRun() throws Exception {
        String sweep = "sweep: {axes: [{key: kernel.queue, values: [heap, wheel]}]}\n";

        assertEquals(
                List.of("unused_setting", "unknown_lead", "same_results"),
                idsEverywhere("sweep", file(SLOPPY + sweep)));
    }

    @Test
    void aSuiteGivesThoseOfItsScenarios() throws Exception {
        file(SLOPPY + OVERRULING);
        Path suite = SmallScenario.write(
                folder, "suite.yaml", "schema_version: 1\nname: all\ntitle: All\nsuite: [small.yaml]\n");

        assertEquals(
                List.of("unused_setting", "unknown_lead", "overridden_change"),
                idsEverywhere("suite", suite.toString(), "--replications", "2"));
    }

    @Test
    void programsAlsoGetTheWarningsThatTheTextOnlyCounts() throws Exception {
        String groups =
                IntStream.range(0, 15).mapToObj(i -> "g" + i + ": {count: 1}").collect(Collectors.joining(", "));
        String scenario = file(SmallScenario.GOSSIP.replace("loss: off", "loss: off\n  groups: {" + groups + "}")
                + "sweep: {axes: [{key: workload.fanout, values: [4, 5]}]}\n");
        String suite = SmallScenario.write(
                        folder, "suite.yaml", "schema_version: 1\nname: all\ntitle: All\nsuite: [small.yaml]\n")
                .toString();

        for (String command : List.of("run", "sweep", "suite")) {
            String text =
                    omerta(command, command.equals("suite") ? suite : scenario).out();

            assertEquals(
                    13,
                    text.lines()
                            .filter(line -> line.contains(RunResult.WARNING))
                            .count(),
                    text);
            assertEquals(13, RunReport.read(latest()).warnings().size(), command);
            JsonNode warnings = read("summary.json").path("warnings");
            assertEquals(15, Collections.frequency(warnings.findValuesAsText("id"), "unused_setting"), command);
            assertEquals(warnings.toString(), ofJUnit().toString());
            assertEquals(warnings.toString(), ofSarif().toString());
        }
    }

    @Test
    void mergedShardsGiveThoseOfTheWholeRun() throws Exception {
        String scenario = file(SLOPPY);
        omerta("run", scenario, "--shard", "1/2");
        omerta("run", scenario, "--shard", "2/2");
        Path parts;
        try (Stream<Path> all = Files.walk(folder)) {
            parts = all.filter(path -> path.getFileName().toString().startsWith("parts-"))
                    .findFirst()
                    .orElseThrow();
        }

        assertEquals(List.of("unused_setting", "unknown_lead"), idsEverywhere("merge", parts.toString()));
    }

    @Test
    void aRebuiltReportKeepsTheIdsAndOneOfAnEarlierReleaseHasUnclassifiedWarnings() throws Exception {
        omerta("run", file(SLOPPY));
        String summary = Files.readString(latest().resolve("summary.json"));
        RunReport.writeFromResult(RunReport.read(latest()), latest(), false);
        assertEquals(summary, Files.readString(latest().resolve("summary.json")));

        JsonNode stored = read("result.json");
        ((ObjectNode) stored.path("result")).remove("identified_warnings");
        Files.writeString(latest().resolve("result.json"), stored.toString());
        RunReport.writeFromResult(RunReport.read(latest()), latest(), false);

        JsonNode warnings = read("summary.json").path("warnings");
        assertEquals(List.of("unclassified", "unclassified"), warnings.findValuesAsText("id"));
        assertEquals(JSON.readTree(summary).findValuesAsText("message"), warnings.findValuesAsText("message"));
    }

    @Test
    void theCodeOfTheseCommandsWritesNoWarningWithoutAnId() throws Exception {
        for (String code : List.of(
                "node/src/main/java/io/omerta/cli/run",
                "scenarios/src/main/java/io/omerta/scenarios/run",
                "scenarios/src/main/java/io/omerta/scenarios/suite",
                "scenarios/src/main/java/io/omerta/scenarios/sweep")) {
            try (Stream<Path> files = Files.walk(Project.ROOT.resolve(code))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    // These two warn for "omerta search" and "omerta validate".
                    boolean isOfOthers = file.endsWith("SearchCommand.java") || file.endsWith("VersionNote.java");
                    assertFalse(
                            !isOfOthers
                                    && Files.readString(file).matches("(?s).*(Warnings(\\.|::)note\\b|\"Warning: ).*"),
                            file + " should use a Warning");
                }
            }
        }
    }

    /** Runs a command as text and as JSON, and compares the warnings of all its outputs. */
    private List<String> idsEverywhere(String... command) throws Exception {
        Transcript text = omerta(command);
        JsonNode warnings = read("summary.json").path("warnings");
        List<String> shown = (text.out() + text.err())
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith(RunResult.WARNING))
                .map(line -> line.substring(RunResult.WARNING.length()))
                .toList();
        assertEquals(shown, warnings.findValuesAsText("message"));

        String[] asJson = Stream.concat(Stream.of(command), Stream.of("--json")).toArray(String[]::new);
        assertEquals(warnings, JSON.readTree(omerta(asJson).out()).path("warnings"));
        assertEquals(warnings.toString(), ofJUnit().toString());
        assertEquals(warnings.toString(), ofSarif().toString());
        return warnings.findValuesAsText("id");
    }

    private JsonNode ofJUnit() throws Exception {
        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(latest().resolve("junit.xml").toFile())
                .getDocumentElement();
        assertEquals(
                "000", suite.getAttribute("failures") + suite.getAttribute("errors") + suite.getAttribute("skipped"));
        var warnings = JSON.createArrayNode();
        NodeList properties = suite.getElementsByTagName("property");
        for (int i = 0; i < properties.getLength(); i++) {
            Element property = (Element) properties.item(i);
            if (property.getAttribute("name").startsWith("warning.")) {
                warnings.addObject()
                        .put("id", property.getAttribute("name").substring("warning.".length()))
                        .put("message", property.getAttribute("value"));
            }
        }
        return warnings;
    }

    private JsonNode ofSarif() throws Exception {
        JsonNode run = read("results.sarif").at("/runs/0");
        assertEquals(0, run.path("results").size());
        assertTrue(run.at("/invocations/0/executionSuccessful").asBoolean());
        var warnings = JSON.createArrayNode();
        for (JsonNode notification : run.at("/invocations/0/toolExecutionNotifications")) {
            JsonNode descriptor = run.at("/tool/driver/notifications/" + notification.at("/descriptor/index"));
            assertEquals(descriptor.path("id"), notification.at("/descriptor/id"));
            assertEquals("warning", notification.path("level").asText());
            warnings.addObject()
                    .put("id", descriptor.path("id").asText())
                    .put("message", notification.at("/message/text").asText());
        }
        return warnings;
    }

    private Transcript omerta(String... command) {
        Transcript transcript = Transcript.ofFiles();
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of(
                "--no-pictures",
                "--threads",
                "1",
                "--out",
                folder.resolve("out").toString()));
        assertEquals(0, Omerta.run(transcript.terminal(), words.toArray(String[]::new)), transcript.err());
        return transcript;
    }

    private String file(String text) {
        return SmallScenario.write(folder, "small.yaml", text).toString();
    }

    private Path latest() {
        return folder.resolve("out/latest");
    }

    private JsonNode read(String name) throws Exception {
        return JSON.readTree(latest().resolve(name).toFile());
    }
}
