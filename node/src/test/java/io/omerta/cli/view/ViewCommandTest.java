package io.omerta.cli.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.omerta.cli.Omerta;
import io.omerta.cli.SmallProtocol;
import io.omerta.cli.SmallScenario;
import io.omerta.cli.Transcript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ViewCommandTest {
    /** The host goes where it has heard something, but has not kept it. */
    private static final String FORGETFUL = SmallProtocol.CLEAN.replace("heard = message.word", "");

    @TempDir
    Path folder;

    private Transcript transcript = Transcript.ofFiles();

    private int omerta(String... arguments) {
        transcript = Transcript.ofFiles();
        return Omerta.run(transcript.terminal(), arguments);
    }

    /** What a page plays: names, texts and marks. */
    static JsonNode head(Path page) throws IOException {
        String html = Files.readString(page);
        String start = "<script id=\"data\" type=\"application/octet-stream\">";
        int from = html.indexOf(start) + start.length();
        byte[] packed = Base64.getDecoder().decode(html.substring(from, html.indexOf('<', from)));
        try (GZIPInputStream stream = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            byte[] whole = stream.readAllBytes();
            int length = Integer.reverseBytes(
                    ByteBuffer.wrap(whole, 0, Integer.BYTES).getInt());
            return new JsonMapper().readTree(new String(whole, Integer.BYTES, length, StandardCharsets.UTF_8));
        }
    }

    @Test
    void thePageOfARunGoesWhereOutSays() {
        Path scenario = SmallScenario.write(folder, "small.yaml", SmallScenario.GOSSIP);
        omerta("run", scenario.toString(), "--replications=1", "--out=" + folder);

        assertEquals(0, omerta("view", folder + "/latest", "--out=" + folder + "/pages"), transcript.err());

        assertTrue(Files.exists(folder.resolve("pages/view-0.html")));
        assertFalse(Files.exists(folder.resolve("latest/view-0.html")));
    }

    @Test
    void aCounterexampleIsPlayedAndHandedToOtherPrograms() throws IOException {
        String protocol = SmallProtocol.write(folder, "protocol.omt", FORGETFUL).toString();
        Path out = folder.resolve("found");
        assertEquals(
                1,
                omerta(
                        "check",
                        protocol,
                        "--trigger",
                        "Caller.greet(Host, \"hi\")",
                        "--out",
                        out.toString(),
                        "--trace",
                        "itf"));

        JsonNode trace =
                new JsonMapper().readTree(out.resolve("counterexample.itf.json").toFile());
        assertEquals("ITF", trace.at("/#meta/format").asText());
        assertEquals(3, trace.get("states").size());
        assertEquals(
                "deliver Caller -> Host HELLO {word \"hi\"}",
                trace.at("/states/2/move").asText());
        trace.get("vars")
                .forEach(name ->
                        assertTrue(trace.at("/states/1").has(name.asText()), name + " has a value in every state"));

        assertEquals(3, omerta("view", out.toString(), "--replication", "1"));
        assertEquals(0, omerta("view", out.toString()));
        JsonNode shown = head(out.resolve("view-counterexample.html"));
        assertEquals("[\"Caller\",\"Host\"]", shown.get("nodes").toString());
        assertEquals("violation", shown.at("/marks/0/kind").asText());
        assertTrue(shown.at("/marks/0/text").asText().contains("HeardMeansAWord"), shown.toString());
    }

    @Test
    void whatWasFoundInAScenarioIsPlayedWithoutARunBefore() throws IOException {
        Path scenario = SmallScenario.write(folder, "found.yaml", SmallScenario.GOSSIP);

        assertEquals(0, omerta("view", scenario.toString(), "--out", folder.toString()), transcript.err());

        assertEquals(20, head(folder.resolve("small/view-0.html")).get("nodes").size());
    }

    @Test
    void aViolationThatComesLateIsShownWithWhatLedToIt() throws IOException {
        SmallProtocol.write(
                folder,
                "wordy.omt",
                SmallProtocol.CLEAN
                        .replace("[Host] (", "[Host] (\n    at timestamp")
                        .replace("SEND(host, HELLO)", "SEND(host, HELLO { at NOW(), word word })")
                        .replace("h.state != Host.HEARD or h.heard != null", "h.state != Host.DEAF"));
        Path scenario = SmallScenario.write(
                folder,
                "wordy.yaml",
                """
                schema_version: 1
                network: {preset: omerta, nodes: 20, loss: off}
                workload:
                  type: protocol
                  file: wordy.omt
                  calls: ['Caller.greet(Host, "%s")']
                  sessions: 14000
                  interval: 100 ms
                duration: 1 h
                faults: [{type: loss, at: 1350 s, duration: 5 s, nodes: all, probability: 0.9}]
                """
                        .formatted("a".repeat(2_000)));

        assertEquals(0, omerta("view", scenario.toString(), "--out", folder.toString()), transcript.err());

        JsonNode shown = head(folder.resolve("wordy/view-0.html"));
        assertEquals(1_355e6, shown.at("/marks/1/from").asLong(), 1e6, shown.get("marks")::toString);
        JsonNode contents = shown.get("contents");
        assertTrue(contents.get(0).isNull(), "the first words have made room");
        assertTrue(contents.size() > 13_500, "words of " + contents.size() + " messages");
    }

    @Test
    void aPageBeginsWhereItIsAskedTo() throws IOException {
        String scenario =
                SmallScenario.write(folder, "found.yaml", SmallScenario.GOSSIP).toString();

        assertEquals(0, omerta("view", scenario, "--from", "0.1min", "--out", folder.toString()), transcript.err());
        assertEquals(
                6_000_000,
                head(folder.resolve("small/view-0.html")).get("begin").asLong());
        assertTrue(transcript.err().contains("the page covers seconds 6 to "), transcript.err());

        assertEquals(3, omerta("view", scenario, "--from", "1h", "--out", folder.toString()));
        assertTrue(transcript.err().contains("nothing happens from 3600 s on"), transcript.err());
        assertEquals(3, omerta("view", scenario, "--from", "5 kB"));
        assertTrue(transcript.err().contains("is not a time in a run"), transcript.err());
    }

    @Test
    void whatIsNotThereIsNotReplacedByTheFirstThatIs() {
        String scenario =
                SmallScenario.write(folder, "found.yaml", SmallScenario.GOSSIP).toString();

        assertEquals(3, omerta("view", scenario, "--variant", "few", "--out", folder.toString()));
        assertTrue(transcript.err().contains("has no variants; omit --variant few"), transcript.err());
        assertEquals(3, omerta("view", scenario, "--replication=-1", "--out", folder.toString()));
        assertTrue(transcript.err().contains("--replication counts from 0"), transcript.err());
    }

    @Test
    void ofARunThatWasCutOffIsShownWhatThereIs() throws IOException {
        Path run = Files.createDirectories(folder.resolve("broken"));
        SmallScenario.write(run, "scenario.resolved.yaml", SmallScenario.GOSSIP);

        assertEquals(0, omerta("view", run.toString(), "--out", folder.toString()), transcript.err());

        assertTrue(transcript.err().contains("is incomplete"), transcript.err());
        assertTrue(Files.exists(folder.resolve("small/view-0.html")));
    }

    @Test
    void aNodeThatHasRecordedNothingSaysHowItWould() throws IOException {
        Path node = Files.createDirectories(folder.resolve("node"));
        Files.writeString(node.resolve("omerta.yaml"), "");
        Files.writeString(node.resolve("identity.key"), "");

        assertEquals(3, omerta("view", node.toString()));
        assertTrue(transcript.err().contains("set recording.enabled to true"), transcript.err());
    }
}
