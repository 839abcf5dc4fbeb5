package io.omerta.cli.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.Omerta;
import io.omerta.cli.Transcript;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens each kind of page at the address that the guides name, uses all its controls and follows all its links. */
final class ReportPagesIT {
    private static final String RUMOUR =
            """
            schema_version: 3
            name: rumour
            replications: 2
            network: {preset: omerta, nodes: 12}
            workload: {type: gossip, fanout: 5, messages: 2, interval: 1 s}
            faults: [{type: loss, at: 0 s, nodes: all, probability: 0.05}]
            """;

    private static final String BANK =
            """
            transaction bank "Bank" "Pays small amounts"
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
                state REFUSED terminal
                OPEN -> PAID on WITHDRAW when message.amount <= 100 and message.amount != 13 ( paid = message.amount ) else -> REFUSED ( paid = 0 )
            )
            invariant Covered ( ALL(Bank, b => b.paid == null or b.paid <= 100) )
            """;

    private static final String ATTACK =
            """
            schema_version: 3
            name: overdraw-%1$s
            duration: 10 min
            replications: 1
            network: {preset: omerta, nodes: 4, loss: off}
            workload: {type: protocol, file: ../bank.omt, sessions: 1, calls: ["Client.ask(Bank, 500)"], count: {asked: WITHDRAW}}
            attack:
              id: B%1$s
              attacker: a client
              idea: It asks for too much.
              defence: The bank has a limit.
              happened: [{metric: protocol.asked, over: every, at_least: 1}]
              resisted: [{property: protocol.Covered}]
              controls: [{variant: no-limit, without: limit}, {variant: more, without: limit}]
            variants:
              - {name: too-much}
              - {name: no-limit, set: {workload.file: ../flawed.omt}}
              - {name: more, set: {workload.file: ../flawed.omt, workload.calls: ["Client.ask(Bank, 900)"]}}
            """;

    private static final String CAUSES_OF_FLUSH =
            """
            (async () => {
              while (!document.body.dataset.ready) await new Promise(requestAnimationFrame);
              Object.assign(document.getElementById("search"), {value: "flushed"}).dispatchEvent(new Event("change"));
              document.querySelector("#detail button").click();
              return [...document.querySelector("#detail .list").children].map((cause) => cause.textContent).join();
            })()""";

    @TempDir
    static Path folder;

    private static Chromium browser;
    private static String reader;

    @BeforeAll
    static void startBrowser() throws Exception {
        reader = Files.readString(Path.of("src/test/resources/io/omerta/cli/view/reader.js"));
        browser = Chromium.start(folder.resolve("profile"));
    }

    @AfterAll
    static void stopBrowser() throws InterruptedException {
        if (browser != null) {
            browser.stop();
        }
    }

    private static String file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static Path latest() {
        return folder.resolve("out/latest");
    }

    private static String omerta(String... arguments) {
        Transcript transcript = Transcript.ofFiles();
        assertTrue(Omerta.run(transcript.terminal(), arguments) <= 2, transcript.err());
        return transcript.out();
    }

    /** Runs a command, and reads its report and the reports that this leads to. Gives the first, and then the others. */
    private static List<JsonNode> reports(String... arguments) throws Exception {
        Files.deleteIfExists(latest()); // or another test's page would pass for this one
        omerta(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--out", folder.resolve("out").toString()))
                .toArray(String[]::new));
        Path first = latest().resolve("index.html");
        List<JsonNode> pages = new ArrayList<>(List.of(read(first)));
        for (JsonNode link : pages.get(0).path("links")) {
            if (link.asText().endsWith(".html")) {
                JsonNode page = read(linked(link));
                assertEquals(first.toRealPath(), linked(page.path("back")).toRealPath());
                pages.add(page);
            }
        }
        return pages;
    }

    private static Path linked(JsonNode link) {
        Path file = Path.of(URI.create(link.asText()));
        assertTrue(Files.isRegularFile(file), file + " is missing");
        return file;
    }

    private static JsonNode read(Path page) throws Exception {
        JsonNode seen = browser.visit(page.toUri(), reader);
        assertEquals("[]", seen.path("problems").toString(), page.toString());
        seen.path("links").forEach(ReportPagesIT::linked);
        return seen;
    }

    private static void assertUsed(JsonNode page, String... controls) {
        Set<String> missing = new TreeSet<>(List.of(controls));
        page.path("used").forEach(control -> missing.remove(control.asText()));
        assertEquals(Set.of(), missing);
    }

    private static void assertHas(JsonNode page, String part, String... texts) {
        for (String text : texts) {
            assertTrue(page.path(part).toString().contains(text), text + " is not in " + page.path(part));
        }
    }

    @Test
    void aRunItsPlaybackAndItsComparisonWithAnother() throws Exception {
        String scenario = file("run.yaml", RUMOUR + "variants: [{name: few, set: {workload.fanout: 2}}, {name: many}]");
        JsonNode run = reports("run", scenario).get(0);
        assertUsed(run, "fold", "sort", "find rows", "copy as CSV", "log", "complement", "legend", "keys");
        assertHas(run, "links", "/metrics.csv", ".svg", ".png");

        omerta("view", latest().toString());
        assertUsed(
                read(latest().resolve("view-few-0.html")),
                "play",
                "speed",
                "jump",
                "timeline",
                "node",
                "detail",
                "search",
                "found",
                "session",
                "step");

        Path first = latest().toRealPath();
        omerta(
                "run",
                scenario,
                "--seed",
                "2",
                "--no-pictures",
                "--out",
                folder.resolve("out").toString());
        omerta(
                "diff",
                first.toString(),
                latest().toString(),
                "--out",
                folder.resolve("diff").toString());
        assertUsed(read(folder.resolve("diff/index.html")), "sort");
    }

    @Test
    void aSweepAndItsPoints() throws Exception {
        List<JsonNode> pages = reports(
                "sweep",
                file(
                        "sweep.yaml",
                        RUMOUR
                                + """
                sweep:
                  axes:
                    - {key: "faults[0].probability", values: [0, 0.9]}
                    - {key: workload.interval, values: [500 ms]}
                report: {lead: [gossip.coverage, gossip.coverage-map, gossip.t90]}
                """));

        assertEquals(3, pages.size());
        assertHas(pages.get(0), "text", "× No value: at 0.9.");
        pages.forEach(page -> assertFalse(page.path("text").asText().contains("report.lead names")));
        String back = pages.get(2).path("back").asText();
        omerta("report", latest().toString(), "--point", "1");
        assertEquals(
                back,
                read(linked(pages.get(0).at("/links/" + secondReport(pages.get(0)))))
                        .path("back")
                        .asText());
    }

    private static int secondReport(JsonNode page) {
        return IntStream.range(0, page.path("links").size())
                .filter(link -> page.path("links").get(link).asText().endsWith(".html"))
                .toArray()[1];
    }

    @Test
    void aDesignAndASearch() throws Exception {
        String design =
                "sweep: {method: morris, trajectories: 2, factors: [{key: workload.fanout, from: 1, to: 4}], metrics: [gossip.coverage]}";
        assertUsed(reports("sweep", file("design.yaml", RUMOUR + design)).get(0), "copy as CSV");

        String search =
                "agents: {search: {method: evolution, runs: 4, vary: [{key: workload.fanout, values: [2, 8]}], objectives: [{maximize: gossip.coverage}]}}";
        assertUsed(reports("search", file("search.yaml", RUMOUR + search)).get(0), "keys");
    }

    @Test
    void aSuiteAndItsScenarios() throws Exception {
        file("member.yaml", RUMOUR + "expect: [{metric: gossip.coverage, over: every, at_most: 0.1}]");
        List<JsonNode> pages = reports(
                "suite",
                file("suite.yaml", "schema_version: 2\nname: all\ntitle: All\nsuite: [member.yaml]"),
                "--no-pictures");

        assertEquals(2, pages.size());
    }

    @Test
    void attacksTheirChangesAndTheirMutants() throws Exception {
        file("bank.omt", BANK);
        file("flawed.omt", BANK.replace("message.amount <= 100", "true"));
        file("attacks/one.yaml", ATTACK.formatted(1));
        Path second = Path.of(file("attacks/two.yaml", ATTACK.formatted(2)));
        String attacks = folder.resolve("attacks").toString();
        omerta(
                "suite",
                attacks,
                "--no-pictures",
                "--out",
                folder.resolve("before").toString());
        String baseline = folder.resolve("before/latest/attacks.json").toString();

        assertHas(
                reports("suite", attacks, "--only", "B1", "--baseline", baseline, "--no-pictures")
                        .get(0),
                "text",
                "No significant differences");
        Files.delete(second);
        List<JsonNode> pages = reports("suite", attacks, "--baseline", baseline);
        assertHas(pages.get(0), "text", "B2", "absent");
        assertHas(pages.get(1), "head", "with all defences on; without limit it succeeded.");

        assertUsed(reports("suite", attacks, "--mutate").get(0), "copy as CSV");
    }

    @Test
    void aCampaign() throws Exception {
        String told = omerta(
                "redteam",
                "v3-partition",
                "--attempts",
                "2",
                "--out",
                folder.resolve("out").toString());
        JsonNode page = read(Path.of(told.replaceFirst("(?s).*\nreport +([^\n]+).*", "$1")));

        assertHas(page, "head", "No win in 2 attempts");
        assertUsed(page, "copy as CSV");
    }

    @Test
    void theConflictOfAHistory() throws Exception {
        file("Copies.java", ConflictViewIT.COPIES);
        String scenario = file(
                "lost.yaml",
                """
                schema_version: 3
                plugins: [Copies.java]
                replications: 1
                duration: 10 s
                network: {preset: omerta, nodes: 4, loss: off}
                workload:
                  type: copies
                  flushes: false
                  clients:
                    type: register
                    count: 2
                    final_reads: false
                    operations:
                      - {id: 1, at: 1 s, client: 2, server: 0, op: write, value: 7}
                      - {id: 2, at: 6 s, client: 3, server: 0, op: read}
                faults: [{type: disk, at: 0 s, nodes: all, unflushed: lose}, {type: crash, at: 3 s, nodes: [node_0], duration: 1 s}]
                """);
        assertHas(reports("run", scenario, "--no-pictures").get(0), "head", "Violated");
        omerta("view", latest().toString());

        assertUsed(read(latest().resolve("view-0.html")), "conflict", "story", "printed line");

        omerta(
                "view",
                file("kept.yaml", Files.readString(Path.of(scenario)).replace("flushes: false", "flushes: true")),
                "--out",
                folder.resolve("kept").toString());
        JsonNode causes;
        try (Stream<Path> pages = Files.walk(folder.resolve("kept"))
                .filter(page -> page.toString().endsWith(".html"))) {
            causes = browser.visit(pages.findFirst().orElseThrow().toUri(), CAUSES_OF_FLUSH);
        }
        assertTrue(causes.asText().matches(".* node_0: .*,.* node_2: .*"), causes.toString());
    }
}
