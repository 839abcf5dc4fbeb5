package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.cli.SmallScenario;
import io.omerta.reports.answer.Answer;
import io.omerta.reports.answer.Changes;
import io.omerta.sim.record.Chart;
import io.omerta.sim.record.RunResult;
import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the report of an economy says of what was run and of what happened. */
class EconomyReportTest {
    private static final String VARIANTS = SmallEconomy.TEXT
            + """
            variants:
              - {name: plain}
              - {name: nine, set: {"economy.groups[0].count": 9, economy.days: 10}}
              - {name: short, set: {economy.days: 5}}
            """;

    /** From its second year on, the only providers break off every session. */
    private static final String COLLAPSE =
            """
            schema_version: 3
            replications: 2
            economy:
              type: nodes
              days: 740
              supply: {type: grant, grant: 2000 cr}
              groups:
                - {name: buyers, count: 3, buys: {per_day: 0.1, hours: 1}}
                - name: failers
                  count: 2
                  sells: {price: 2 cr, machines: 4}
                  decides: {type: undercutter, from: 370 d, fails: 1}
            """;

    private SmallEconomy economy;

    @BeforeEach
    void folder(@TempDir Path folder) {
        economy = new SmallEconomy(folder);
    }

    @Test
    void theTopNamesTheVariantAndEachChangeThatTookEffect() throws IOException {
        String out = economy.run("run", VARIANTS, "--no-pictures", "--variant=nine", "--set=economy.neighbours=4");

        String header = header();
        assertTrue(
                header.contains(
                        "Variant nine:</strong> economy.groups[0].count = 9 (file: 6); economy.days = 10 (file: 20)"),
                header);
        assertTrue(header.contains("Command line:</strong> economy.neighbours = 4</p>"), header);
        assertTrue(out.contains("economy.groups[0].count = 9 (file: 6)"), out);
        assertEquals(
                List.of("members", "9", "0", "100 %"),
                table(Table.GROUPS).rows().get(0).subList(0, 4));
    }

    @Test
    void aVariantWithoutChangesIsNamedToo() throws IOException {
        economy.run("run", VARIANTS, "--no-pictures", "--variant=plain");

        assertTrue(header().contains("Variant plain:</strong> no change"), header());
    }

    @Test
    void aComparisonListsTheChangesAndGroupsOfEachVariant() throws IOException {
        economy.run("run", VARIANTS, "--no-pictures", "--set=economy.groups[0].sells.breaks=0.25");

        assertTrue(header().contains("Command line:") && !header().contains("Variant"), header());
        assertTrue(table(Table.GROUPS).rows().get(0).contains("price: 2 cr, machines: 1, breaks: 0.25"));
        assertTrue(table(Changes.TABLE).rows().contains(List.of("variant short", "economy.days", "5", "20")));
        assertTrue(economy.page().contains("What each variant changes"));
        assertEquals(
                List.of("6: plain, short", "9: nine"),
                table(Table.GROUPS).rows().stream()
                        .map(row -> row.get(1) + ": " + row.get(row.size() - 1))
                        .toList());
    }

    @Test
    void everyRuleOfTheEconomyIsListed() {
        String out = economy.run(
                "run",
                SmallEconomy.TEXT + "  shared_outages: 0.5\n  admission: {after: 3 d}\n  cloud: {price: 0.7}\n",
                "--no-pictures");

        for (String rule :
                List.of("shared_outages: 0.5", "admission: (after: 3 d)", "cloud: (price: 0.7", "grace: 14 d")) {
            assertTrue(out.contains(rule), out);
        }
    }

    @Test
    void everyEventHasNamedFields() throws IOException {
        economy.run("run", COLLAPSE, "--no-pictures", "--events", "--replications=1", "--set=economy.days=420");

        List<String> events = economy.lines("events.jsonl.gz");
        assertEquals(
                List.of(),
                events.stream().filter(line -> line.contains("\"numbers\"")).toList());
        List<String> hops = events.stream()
                .filter(line -> line.contains("complaints cross a link"))
                .toList();
        assertFalse(hops.isEmpty());
        hops.forEach(line -> assertTrue(line.matches(".*\"payload\":\\{\"accusers\":\\[[012](,[012])*]}}"), line));
    }

    @Test
    void onlyAnExpectationMakesTheVerdictGreen() throws IOException {
        assertTrue(economy.run("run", SmallEconomy.TEXT, "--no-pictures").startsWith("six: done"));
        assertFalse(header().contains("badge held"), header());

        String expecting = SmallEconomy.TEXT + "expect: [{metric: trade.served, over: every, at_least: 1}]\n";
        assertTrue(economy.run("run", expecting, "--no-pictures").startsWith("six: held"));
        assertTrue(header().contains("badge held"), header());
    }

    @Test
    void aCollapseLeadsTheReportAndOneChartSaysWhy() throws IOException {
        economy.run("run", COLLAPSE, "--no-pictures");

        RunResult result = economy.result();
        assertTrue(result.highlights().answer().startsWith("Demand served in the last 365 days: 0 %"), header());
        Chart.StackedAreas outcomes = (Chart.StackedAreas)
                result.charts().get(Answer.of(result).figures().get(0));
        assertEquals(List.of("served", "failed", "no money", "no seller", "declined", "outside"), outcomes.series());
        int last = outcomes.at().length - 1;
        assertEquals(100, outcomes.values()[0][last / 4], 1e-9);
        assertEquals(0, outcomes.values()[0][last]);
        assertTrue(outcomes.values()[1][last] > 90);
        assertEquals(
                100,
                Stream.of(outcomes.values()).mapToDouble(layer -> layer[last]).sum(),
                1e-9);
        assertTrue(result.charts().stream().noneMatch(chart -> chart.id().contains("trade-no-")));
    }

    @Test
    void seriesBeginWithTheInitialState() throws IOException {
        economy.run("run", SmallEconomy.TEXT, "--no-pictures");
        assertEquals("0.0: 40.0", firstPoint("money-per-member"));
        assertEquals("0.0: 2.0", firstPoint("price-median"));
    }

    @Test
    void rentalsAndEventsAgreeWithTheTableOfMembersAndChangeNoTrace() throws IOException {
        String scarce = SmallEconomy.TEXT.replace("40 cr", "9 cr").replace("count: 6", "count: 6, grows_to: 9");
        economy.run("run", scarce, "--no-pictures", "--replications=1");
        String trace = economy.result().manifest().traceSha256();
        assertFalse(Files.exists(economy.latest().resolve("rentals.csv.gz")));

        economy.run("run", scarce, "--no-pictures", "--replications=1", "--rentals", "--events");

        assertEquals(trace, economy.result().manifest().traceSha256());
        List<Map<String, String>> rentals = economy.table("rentals");
        List<String> events = economy.lines("events.jsonl.gz");
        assertTrue(rentals.stream().anyMatch(row -> row.get("outcome").equals("no_money")));
        for (Map<String, String> member : economy.table("members")) {
            List<Map<String, String>> own = rentals.stream()
                    .filter(row -> row.get("consumer").equals(member.get("member")))
                    .toList();
            String job = "\"payload\":{\"consumer\":" + member.get("member") + ",\"vms\":1,\"hours\":4.0,\"size\":1}";
            assertEquals(member.get("wanted"), "" + own.size());
            assertEquals(
                    own.size(),
                    events.stream().filter(line -> line.contains(job)).count());
            assertEquals(
                    member.get("served"),
                    ""
                            + own.stream()
                                    .filter(row -> row.get("outcome").equals("served"))
                                    .count());
            assertEquals(
                    Double.parseDouble(member.get("sold_h")),
                    rentals.stream()
                            .filter(row -> row.get("provider").equals(member.get("member")))
                            .mapToDouble(row -> Double.parseDouble(row.get("served_h")))
                            .sum(),
                    1e-9);
        }
    }

    @Test
    void mergedShardsHaveTheRentalsOfOneRun() throws IOException {
        economy.run("run", VARIANTS, "--no-pictures", "--rentals");
        List<String> whole = economy.lines("rentals.csv.gz");
        Files.delete(economy.latest().resolve("rentals.csv.gz"));

        economy.run("run", VARIANTS, "--rentals", "--shard=1/2");
        economy.run("run", VARIANTS, "--rentals", "--shard=2/2");
        try (Stream<Path> folders = Files.list(economy.out().resolve("six"))) {
            Path parts = folders.filter(folder -> folder.toString().contains("parts-"))
                    .findFirst()
                    .orElseThrow();
            economy.omerta(0, "merge", parts.toString(), "--out=" + economy.out(), "--no-pictures");
        }

        assertEquals(whole, economy.lines("rentals.csv.gz"));
    }

    @Test
    void rentalsOfAnotherKindOfScenarioAreRefused() {
        Path file = SmallScenario.write(economy.folder(), "gossip.yaml", SmallScenario.GOSSIP);

        assertTrue(economy.omerta(3, "run", file.toString(), "--rentals").contains("needs an economy of type nodes"));
    }

    private String firstPoint(String chart) throws IOException {
        return economy.table("series").stream()
                .filter(row -> row.get("chart").equals(chart))
                .map(row -> row.get("x") + ": " + row.get("y"))
                .findFirst()
                .orElseThrow();
    }

    private String header() throws IOException {
        String page = economy.page();
        return page.substring(page.indexOf("<header>"), page.indexOf("</header>"));
    }

    private Table table(String id) throws IOException {
        return economy.result().tables().stream()
                .filter(table -> table.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
