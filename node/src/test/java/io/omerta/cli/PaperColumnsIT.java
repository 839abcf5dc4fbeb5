package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns of a computed page. */
class PaperColumnsIT {
    private static final String SCENARIO =
            """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 20
              supply: {type: grant, grant: 160 cr}
              groups: [{name: a, count: 5, buys: {per_day: 1}, sells: {}}]
            variants:
              - {name: base}
              - {name: small, set: {economy.supply.grant: 100 cr}}
              - {name: twice, set: {replications: 2}}
            """;

    @TempDir
    Path folder;

    private final Transcript transcript = Transcript.ofFiles();

    private List<String> cells(int status, String scenario, String columns) throws IOException {
        Files.writeString(folder.resolve("club.yaml"), scenario);
        Path page = Files.writeString(
                folder.resolve("page.md"),
                "<!-- replications: 4 -->\n<!-- columns: " + columns + " -->\n| <!-- run: club/base --> |\n");
        String cache = folder.resolve("cache").toString();
        assertEquals(
                status,
                Omerta.run(transcript.terminal(), "paper", page.toString(), "--cache", cache),
                transcript.err());
        List<String> cells = List.of(Files.readAllLines(page).get(2).split(" ?\\| ?", -1));
        return cells.subList(2, cells.size() - 1);
    }

    @Test
    void aDifferenceIsPairedAndExtremesSpanThePagesReplications() throws IOException {
        List<String> cells = cells(
                0, SCENARIO, "money.issued:minus:small trade.wanted:minus:small trade.wanted:min trade.wanted:max");

        assertEquals(List.of("300", "0"), cells.subList(0, 2));
        assertTrue(Double.parseDouble(cells.get(2)) < Double.parseDouble(cells.get(3)), cells.toString());
    }

    @Test
    void aSearchCountsItsViolationsAlsoFromTheCache() throws IOException {
        String scenario = SCENARIO
                + """
                expect: [{id: little, metric: money.issued, over: every, at_most: 500}]
                agents:
                  search:
                    objectives: [{maximize: money.issued}]
                    vary: [{key: "economy.groups[0].count", values: [2, 4, 3]}]
                """;
        for (int pass = 0; pass < 2; pass++) {
            assertEquals(List.of("count 4", "640", "3", "1"), cells(0, scenario, ":found :best :runs :violations"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {":min", "members:median", "members:minus", "members:minus:smal", "members:minus:twice"})
    void aWrongColumnIsRefusedBeforeAnyRun(String column) throws IOException {
        cells(3, SCENARIO, column);

        assertTrue(transcript.err().contains("page.md:3: "), transcript.err());
        assertTrue(Files.notExists(folder.resolve("cache")));
    }
}
