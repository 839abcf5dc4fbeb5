package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Expectation;
import io.omerta.scenarios.paper.Paper;
import io.omerta.scenarios.paper.Studies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node economy from the command line: a user's trader, and pages that are computed from scenarios. */
class NodeEconomyIT {
    private static final Path DOCS = Project.ROOT.resolve("sim-economics/docs");
    private static final String CHOICE = "Offer best = Offer.cheapest(offers, self.random());";

    @TempDir
    Path folder;

    private String omerta(int status, String command, Path file, String option) {
        Transcript transcript = Transcript.ofFiles();
        assertEquals(
                status,
                Omerta.run(
                        transcript.terminal(),
                        command,
                        file.toString(),
                        option,
                        folder.resolve("out").toString()),
                transcript.err());
        return transcript.out() + transcript.err();
    }

    @Test
    void theTraderOfTheManualRunsAndItsParameterIsSearched() throws IOException {
        String printed = omerta(0, "search", DOCS.resolve("thrifty/thrifty.yaml"), "--out");

        assertTrue(printed.contains("decides.keeps=0 cr"), printed);
        assertTrue(Files.readString(Project.ROOT.resolve("docs/economy.md"))
                .contains(Files.readString(DOCS.resolve("thrifty/Thrifty.java"))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "offers.get(-1); | for length 30 (Thrifty.java:20)",
                "for (Offer dear : offers) if (!job.canPay(dear)) return dear; | tried to pay 4000 cr",
                "self.ask(-5); | asked -0.000005 cr an hour"
            })
    void aTraderThatThrowsOrOverspendsIsBadInput(String mistake, String expected) throws IOException {
        Files.writeString(
                folder.resolve("Thrifty.java"),
                Files.readString(DOCS.resolve("thrifty/Thrifty.java")).replace(CHOICE, mistake + CHOICE));
        String scenario = Files.readString(DOCS.resolve("thrifty/thrifty.yaml"))
                .replace("agents:", "    - {name: dear, count: 1, sells: {price: 1000 cr}}\nagents:");

        String printed = omerta(3, "run", Files.writeString(folder.resolve("bad.yaml"), scenario), "--out");

        assertTrue(printed.contains("bad.yaml:13:16: economy.groups[0].decides: on day 0 it"), printed);
        assertTrue(printed.contains(expected), printed);
    }

    @Test
    void aPageIsFilledInAndOnlyChangedScenariosRunAgain() throws IOException {
        String scenario =
                "schema_version: 3\nreplications: 2\neconomy: {type: nodes, days: 20, groups: [{name: a, count: 5, sells: {}}]}\n";
        Files.writeString(folder.resolve("small.yaml"), scenario);
        String text = """
                <!-- columns: members money.issued :verdict -->
                | five <!-- run: small --> | %s |
                Each costs $1 and holds <!-- value: small money.per_member -->%s<!-- end --> cr.
                ![Money](figures/money.png) <!-- figure: money-per-member small -->
                """;
        Path page = Files.writeString(folder.resolve("page.md"), text.formatted("old", ""));

        omerta(0, "paper", page, "--cache");
        assertEquals(text.formatted("5 | 1,600 | held", "320"), Files.readString(page));
        assertTrue(Files.size(folder.resolve("figures/money.png")) > 0);

        Paper.regenerate(page, storedOnly());
        Files.writeString(folder.resolve("small.yaml"), scenario.replace("count: 5", "count: 6"));
        assertThrows(IllegalStateException.class, () -> Paper.regenerate(page, storedOnly()));

        Files.writeString(page, text.replace("money.issued", "money.isued"));
        assertTrue(omerta(3, "paper", page, "--cache").contains("page.md:2: "));
    }

    @Test
    void thePaperNamesOnlyScenariosAndMetricsThatExist() {
        assertDoesNotThrow(() -> Paper.check(Project.ROOT.resolve("docs/paper.md"), storedOnly()));
    }

    /** A missed aim is reported in the text. As an expectation, it would fail the command for everybody who reproduces the paper. */
    @Test
    void thePapersFiguresMeetTheLowerBoundsOfItsScenarios() throws IOException {
        Matcher printed = Pattern.compile("<!-- value: ([\\w-]+)/([\\w-]+) (\\S+) -->([0-9.]+)")
                .matcher(Files.readString(Project.ROOT.resolve("docs/paper.md")));
        int bounded = 0;
        while (printed.find()) {
            Path file = Project.ROOT.resolve("scenarios/economics/nodes/v3/" + printed.group(1) + ".yaml");
            for (Expectation expected : ScenarioLoader.load(file, List.of()).expectations()) {
                if (printed.group(2).equals(expected.variant())
                        && printed.group(3).equals(expected.metric())
                        && expected.atLeast() != null) {
                    assertTrue(Double.parseDouble(printed.group(4)) >= expected.atLeast(), printed.group());
                    bounded++;
                }
            }
        }
        assertTrue(bounded > 0);
    }

    private Studies storedOnly() {
        return new Studies(folder.resolve("out"), command -> {
            throw new IllegalStateException("runs " + command.ofRun());
        });
    }
}
