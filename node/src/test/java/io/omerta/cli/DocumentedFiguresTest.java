package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reference studies print the estimates that the manual shows, and those of the full tables from which it takes them. */
class DocumentedFiguresTest {
    private static final Pattern ESTIMATE = Pattern.compile("−?[\\d,.]+ ± [\\d,.]+");

    /** In coins, against honest work. "Best" is one attacker of the most successful kind. */
    private static final String ATTACK_RETURNS = """
            attack                          return           without fines    best            best, defence off
            exit scam                       −4,730 ± 230     160 ± 100        67.3 ± 4.0      148.29 ± 0.74
            whitewashing                    −50,012 ± 98     −8,138 ± 88      −420 ± 50       54.7 ± 6.6
            identity rotation               −121,790 ± 240   −16,480 ± 180    −14,984 ± 43    2,115 ± 14
            laundering                      −53,361 ± 65     −9,290 ± 110     −6,012 ± 25     1,057.7 ± 4.3
            trust from another community    −22,607 ± 97     −7,850 ± 110                     4,434 ± 15 in all
            Sybils praising each other      −5,729 ± 89      −5,729 ± 89      −57.6 ± 2.4     914.9 ± 5.0
            separate identity for bad work  −24,280 ± 780                     −1,770 ± 180    −525 ± 41
            """;

    /** An honest provider's coins over three years. */
    private static final String COST_OF_POLICY = """
            economy              without controller   with the moderate one
            Sybil attack         1,212 ± 27           665 ± 39
            no attack            3,118 ± 20           2,843 ± 22
            attack, ample coins  1,724 ± 28           1,473 ± 28
            """;

    private static final String GAIN_FROM_VOLUNTEERS = """
            capital charged  gain in total surplus, $
            0 %              74,300 ± 8,500
            25 %             58,700 ± 8,000
            50 %             26,300 ± 7,100
            75 %             15,000 ± 13,000
            100 %            8,700 ± 9,300
            """;

    private static final Map<String, String> FULL_TABLES = Map.of(
            "trust-attacks.yaml", ATTACK_RETURNS,
            "policy-cost.yaml", COST_OF_POLICY,
            "volunteer-costs.yaml", GAIN_FROM_VOLUNTEERS);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"trust-attacks.yaml", "policy-cost.yaml", "volunteer-costs.yaml"})
    void ofEconomies(String scenario) throws Exception {
        List<String> documented = Manual.read("models.md#reference-studies")
                .lines()
                .filter(line -> line.startsWith("| `" + scenario + "` |"))
                .flatMap(line -> estimates(line).stream())
                .toList();
        String file = Project.ROOT.resolve("scenarios/economics/" + scenario).toString();

        List<String> printed =
                estimates(LongSimulation.output(folder, "run", file, "--no-pictures", "--out=" + folder));

        assertFalse(documented.isEmpty());
        assertEquals(
                List.of(),
                Stream.concat(documented.stream(), estimates(FULL_TABLES.get(scenario)).stream())
                        .filter(figure -> !printed.contains(figure))
                        .toList());
    }

    private static List<String> estimates(String text) {
        return ESTIMATE.matcher(text).results().map(MatchResult::group).toList();
    }
}
