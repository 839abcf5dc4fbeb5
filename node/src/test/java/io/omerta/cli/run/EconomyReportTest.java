package io.omerta.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.record.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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

    private SmallEconomy economy;

    @BeforeEach
    void folder(@TempDir Path folder) {
        economy = new SmallEconomy(folder);
    }

    @Test
    void theTopNamesTheVariantAndEachChangeThatTookEffect() throws IOException {
        String out = economy.run(
                "run",
                VARIANTS,
                "--no-pictures",
                "--variant=nine",
                "--set=economy.neighbours=4",
                "--set=economy.days=7");

        String header = header();
        assertTrue(
                header.contains(
                        "Variant nine:</strong> economy.groups[0].count = 9 (file: 6); economy.days = 10 (file: 20)"),
                header);
        assertTrue(header.contains("Command line:</strong> economy.neighbours = 4</p>"), header);
        assertTrue(out.contains("economy.groups[0].count = 9 (file: 6)"), out);
        assertEquals(
                List.of("members", "9", "100 %"),
                table(Table.GROUPS).rows().get(0).subList(0, 3));
    }

    @Test
    void aVariantWithoutChangesIsNamedToo() throws IOException {
        economy.run("run", VARIANTS, "--no-pictures", "--variant=plain");

        assertTrue(header().contains("Variant plain:</strong> no change"), header());
    }

    @Test
    void aComparisonListsTheChangesAndGroupsOfEachVariant() throws IOException {
        economy.run("run", VARIANTS, "--no-pictures");

        assertTrue(table("changes").rows().contains(List.of("variant short", "economy.days", "5", "20")));
        assertTrue(economy.page().contains("What each variant changes"));
        assertEquals(
                List.of("6: plain, short", "9: nine"),
                table(Table.GROUPS).rows().stream()
                        .map(row -> row.get(1) + ": " + row.get(row.size() - 1))
                        .toList());
    }

    @Test
    void onlyAnExpectationMakesTheVerdictGreen() throws IOException {
        assertTrue(economy.run("run", SmallEconomy.TEXT, "--no-pictures").startsWith("six: done"));
        assertFalse(header().contains("badge held"), header());

        String expecting = SmallEconomy.TEXT + "expect: [{metric: trade.served, over: every, at_least: 1}]\n";
        assertTrue(economy.run("run", expecting, "--no-pictures").startsWith("six: held"));
        assertTrue(header().contains("badge held"), header());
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
