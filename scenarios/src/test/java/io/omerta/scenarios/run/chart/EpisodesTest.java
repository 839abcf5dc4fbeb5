package io.omerta.scenarios.run.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.sim.record.Highlights.Stretch;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EpisodesTest {
    private static final double DAY = 86_400;
    private static final double THE_END = Double.POSITIVE_INFINITY;

    @Test
    void attacksAndPolicyOfAnEconomyAreShadedFromTheirDaysOn() {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        scenarios.put("", economy("recovery", "moderate", 720));

        assertEquals(
                List.of(new Stretch("attack", 180 * DAY, 360 * DAY), new Stretch("policy", 180 * DAY, THE_END)),
                Episodes.of(scenarios));
    }

    @Test
    void whatOneVariantAloneHasNamesIt() {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        scenarios.put("free", economy("sybil-explosion", "none", 720));
        scenarios.put("steered", economy("sybil-explosion", "moderate", 720));

        assertEquals(
                List.of(new Stretch("attack", 180 * DAY, THE_END), new Stretch("policy (steered)", 180 * DAY, THE_END)),
                Episodes.of(scenarios));
    }

    @Test
    void whatWouldBeginAfterTheEndIsNotShaded() {
        assertEquals(List.of(), Episodes.of(Map.of("", economy("sybil-explosion", "moderate", 180))));
    }

    private static Scenario economy(String script, String policy, int days) {
        String text = "schema_version: 1\nname: e\ntitle: E\neconomy: {type: society, script: " + script + ", policy: "
                + policy + ", days: " + days + "}\n";
        return ScenarioLoader.loadText("e.yaml", text, Path.of(""), List.of());
    }
}
