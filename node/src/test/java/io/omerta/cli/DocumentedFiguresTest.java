package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The estimates in a table of the manual are those that its scenario prints. */
class DocumentedFiguresTest {
    private static final Pattern ESTIMATE = Pattern.compile("−?[\\d,.]+ ± [\\d,.]+");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "society.md, What attacks return, trust-attacks.yaml",
        "society.md, Cost of policy, policy-cost.yaml",
        "markets.md, Gain from volunteers, volunteer-costs.yaml"
    })
    void ofEconomies(String page, String heading, String scenario) throws Exception {
        List<String> documented = Files.readAllLines(Project.ROOT.resolve("docs/" + page)).stream()
                .dropWhile(line -> !line.endsWith("# " + heading))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(line -> estimates(line).stream())
                .toList();
        String file = Project.ROOT.resolve("scenarios/economics/" + scenario).toString();

        List<String> printed =
                estimates(LongSimulation.output(folder, "run", file, "--no-pictures", "--out=" + folder));

        assertFalse(documented.isEmpty());
        assertEquals(
                List.of(),
                documented.stream().filter(figure -> !printed.contains(figure)).toList());
    }

    private static List<String> estimates(String text) {
        return ESTIMATE.matcher(text).results().map(MatchResult::group).toList();
    }
}
