package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.live.ModelServer;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.InconclusiveRun;
import io.omerta.scenarios.search.ScenarioSearch;
import io.omerta.sim.agents.search.Search;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdvisedSearchTest {
    private static final String KEY = "economy.groups[0].decides.wants_hours";
    private static final String SEARCH =
            """
            agents:
              conversations: {mode: %s, cassette: advice.jsonl}
              search:
                runs: 3
                adviser: {type: llm, model: any, base_url: "%s", goal: Raise prices.}
                objectives: [{maximize: price.median}]
                vary: [{key: "economy.groups[0].decides.wants_hours", values: [500, 1, 2, 80, 40]}]
            """;

    @TempDir
    Path folder;

    @Test
    void aLanguageModelSetsATradersParameterAndItsCassetteRepeatsThat() {
        String address;
        Search.Found found;
        try (ModelServer server =
                new ModelServer(question -> choice(question.user().contains("[80] gave") ? "2" : "80"))) {
            address = server.address();
            found = search("record", address);
        }

        assertEquals(
                List.of(Map.of(), Map.of(KEY, "80"), Map.of(KEY, "2")),
                found.trials().stream().map(Search.Trial::changes).toList());
        assertEquals(Map.of(KEY, "2"), found.best().changes());
        assertEquals(found, search("replay", address));
    }

    @Test
    void aValueThatIsNotOnTheListIsNeverRun() {
        try (ModelServer server = new ModelServer(question -> choice("7"))) {
            InconclusiveRun failure = assertThrows(InconclusiveRun.class, () -> search("live", server.address()));

            assertTrue(
                    String.valueOf(failure.getMessage()).contains("must be one of [500, 1, 2, 80, 40]"),
                    failure.getMessage());
        }
    }

    private static ModelServer.Choice choice(String value) {
        return new ModelServer.Choice("run", "{\"setting_1\": \"" + value + "\"}");
    }

    private Search.Found search(String mode, String address) {
        Scenario scenario = ScenarioLoader.loadText(
                "test.yaml", Economies.SMALL + SEARCH.formatted(mode, address), folder, List.of());
        return Objects.requireNonNull(ScenarioSearch.run(
                scenario, Objects.requireNonNull(scenario.subject().agents().search()), (changes, repetition) -> {
                    String trader =
                            "G0.decides={type: by-balance, wants_hours: " + changes.getOrDefault(KEY, "500") + "}";
                    return List.of(Economies.value(
                            Economies.once(Economies.SMALL, trader, "economy.supply={type: grant, grant: 160 cr}"),
                            "price.median"));
                }));
    }
}
