package io.omerta.sim.agents.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.agents.search.Search.Found;
import io.omerta.sim.agents.search.SearchSpec.Objective;
import io.omerta.sim.agents.search.SearchSpec.Setting;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches whose best point is known. */
class SearchTest {
    private static final List<String> DIGITS = List.of("0", "1", "2", "3", "4", "5", "6", "7");
    private static final Map<String, String> SUMMIT = Map.of("a", "5", "b", "2", "c", "7");

    private static SearchSpec spec(SearchMethod method, int runs, boolean maximal) {
        return new SearchSpec(
                method,
                List.of(new Setting("a", DIGITS, 0), new Setting("b", DIGITS, 0), new Setting("c", DIGITS, 0)),
                List.of(new Objective("height", maximal)),
                runs);
    }

    private static int digit(Map<String, String> changes, String key) {
        return Integer.parseInt(changes.getOrDefault(key, "0"));
    }

    /** Highest, at 0, where a = 5, b = 2 and c = 7. */
    private static double height(Map<String, String> changes) {
        return -Math.abs(digit(changes, "a") - 5)
                - Math.abs(digit(changes, "b") - 2)
                - Math.abs(digit(changes, "c") - 7);
    }

    private static Found search(SearchSpec spec, long seed, Search.Run run) {
        return Objects.requireNonNull(Search.of(spec, seed, run));
    }

    /** 600 of 32,768 points: a search that only guesses succeeds with probability 0.02, and eight times hardly ever. */
    @ParameterizedTest
    @EnumSource(names = {"CROSS_ENTROPY", "EVOLUTION", "CLIMBING"})
    void theSummitIsFoundWithoutTryingEverything(SearchMethod method) {
        List<Setting> settings = new ArrayList<>();
        for (String key : List.of("a", "b", "c", "d", "e")) {
            settings.add(new Setting(key, DIGITS, 0));
        }
        SearchSpec spec = new SearchSpec(method, settings, List.of(new Objective("height", true)), 600);
        for (long seed = 0; seed < 8; seed++) {
            Found found = search(
                    spec,
                    seed,
                    (changes, again) -> List.of(
                            height(changes) - Math.abs(digit(changes, "d") - 3) - Math.abs(digit(changes, "e") - 4)));
            assertEquals(
                    Map.of("a", "5", "b", "2", "c", "7", "d", "3", "e", "4"),
                    found.best().changes(),
                    "seed " + seed);
        }
    }

    @Test
    void lessIsBetterWhereAnObjectiveSaysSo() {
        Found found =
                search(spec(SearchMethod.EVOLUTION, 300, false), 1, (changes, again) -> List.of(-height(changes)));
        assertEquals(SUMMIT, found.best().changes());
    }

    @ParameterizedTest
    @EnumSource
    void theBudgetIsNeverExceeded(SearchMethod method) {
        int[] runs = new int[1];
        search(spec(method, 30, true), 1, (changes, again) -> {
            runs[0]++;
            return List.of(height(changes));
        });
        assertTrue(runs[0] <= 30, runs[0] + " runs");
    }

    @ParameterizedTest
    @EnumSource
    void theSameSeedTriesTheSame(SearchMethod method) {
        Search.Run run = (changes, again) -> List.of(height(changes));
        assertEquals(search(spec(method, 60, true), 3, run), search(spec(method, 60, true), 3, run));
    }

    @Test
    void whatMakesNoDifferenceIsLeftAsItWas() {
        Found found = search(
                spec(SearchMethod.EVOLUTION, 300, true),
                1,
                (changes, again) -> List.of((double) (digit(changes, "b") == 2 ? 1 : 0)));
        assertEquals(Map.of("b", "2"), found.best().changes());
    }

    @Test
    void whatIsNeverObservedIsNeverTheBest() {
        Found found = search(
                spec(SearchMethod.EVOLUTION, 60, true),
                1,
                (changes, again) -> List.of(changes.isEmpty() ? -1.0 : Double.NaN));
        assertEquals(Map.of(), found.best().changes());
    }

    /** Noise ten times as large as the difference of neighbours; the best arm must be pulled most. */
    @Test
    void aBanditReturnsToTheBestArm() {
        SearchSpec arms = new SearchSpec(
                SearchMethod.BANDIT,
                List.of(new Setting("a", DIGITS, 0)),
                List.of(new Objective("reward", true)),
                4_000);
        var noise = new RandomStreams(1).stream("noise");
        Found found = search(arms, 1, (changes, again) -> List.of(digit(changes, "a") * 0.1 + noise.nextDouble()));

        assertEquals(Map.of("a", "7"), found.best().changes());
        int most = found.trials().stream().mapToInt(Search.Trial::runs).max().orElseThrow();
        assertEquals(most, found.best().runs());
    }

    /** Each prisoner is better off if he talks, whatever the other does. */
    @Test
    void prisonersBothTalk() {
        SearchSpec dilemma = new SearchSpec(
                SearchMethod.BEST_RESPONSE,
                List.of(
                        new Setting("first", List.of("silent", "talks"), 0),
                        new Setting("second", List.of("silent", "talks"), 1)),
                List.of(new Objective("years of the first", false), new Objective("years of the second", false)),
                100);
        double[][] years = {{1, 10}, {0, 5}};

        Found found = search(dilemma, 1, (changes, again) -> {
            int first = changes.containsKey("first") ? 1 : 0;
            int second = changes.containsKey("second") ? 1 : 0;
            return List.of(years[first][second], years[second][first]);
        });

        assertEquals(Map.of("first", "talks", "second", "talks"), found.best().changes());
        assertEquals(List.of(5.0, 5.0), found.best().metrics());
    }

    @Test
    void aSearchThatIsEndedAtOnceFindsNothing() {
        assertNull(Search.of(spec(SearchMethod.EVOLUTION, 10, true), 1, (changes, again) -> null));
    }

    @Test
    void aSearchThatIsEndedEarlyKeepsWhatItHas() {
        List<Map<String, String>> tried = new ArrayList<>();
        Found found = search(spec(SearchMethod.EVOLUTION, 100, true), 1, (changes, again) -> {
            tried.add(changes);
            return tried.size() > 5 ? null : List.of(height(changes));
        });
        assertEquals(5, found.trials().size());
    }

    /** Matching pennies: one wants the same as the other, who wants anything else. */
    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void playersWhoNeverAgreeComeToAnEnd() {
        List<String> sides = List.of("heads", "tails");
        SearchSpec pennies = new SearchSpec(
                SearchMethod.BEST_RESPONSE,
                List.of(new Setting("first", sides, 0), new Setting("second", sides, 1)),
                List.of(new Objective("alike", true), new Objective("alike", false)),
                100);
        Found found = search(pennies, 1, (changes, again) -> {
            double alike = changes.size() == 1 ? 0 : 1;
            return List.of(alike, alike);
        });
        assertEquals(4, found.trials().size());
    }

    @Test
    void aBanditIsNotMisledByAnArmThatShowsNothing() {
        SearchSpec arms = new SearchSpec(
                SearchMethod.BANDIT, List.of(new Setting("a", DIGITS, 0)), List.of(new Objective("reward", true)), 400);
        Found found = search(
                arms, 1, (changes, again) -> List.of(digit(changes, "a") == 3 ? Double.NaN : digit(changes, "a")));
        assertEquals(
                found.trials().stream().mapToInt(Search.Trial::runs).max().orElseThrow(),
                found.best().runs());
    }
}
