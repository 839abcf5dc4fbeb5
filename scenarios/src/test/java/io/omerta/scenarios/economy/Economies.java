package io.omerta.scenarios.economy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.ScenarioReplication;
import io.omerta.sim.replication.CancellationToken;
import io.omerta.sim.replication.Replications;
import io.omerta.sim.study.ReplicationFindings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Runs node economies without building their reports. */
final class Economies {
    static final Path SHIPPED = Path.of("economics", "nodes");

    static final String SMALL = """
            schema_version: 3
            replications: 1
            economy:
              type: nodes
              days: 100
              groups:
                - {name: members, count: 20, buys: {per_day: 0.2, hours: 4}, sells: {price: 2 cr}, decides: {type: steady}}
            """;

    private Economies() {}

    /** In a change, G0 and G1 stand for the first two groups. */
    static Scenario load(String text, String... changes) {
        return ScenarioLoader.loadText(
                "test.yaml",
                text,
                Path.of(""),
                Arrays.stream(changes)
                        .map(change -> change.replaceFirst("^G(\\d)", "economy.groups[$1]"))
                        .toList());
    }

    static Scenario variant(String file, String name) {
        return ScenarioLoader.load(SHIPPED.resolve(file), List.of()).variants().stream()
                .filter(variant -> variant.name().equals(name))
                .findFirst()
                .orElseThrow()
                .scenario();
    }

    /** Also asserts every property of the model, such as that money adds up. */
    static List<ReplicationFindings> run(Scenario scenario) {
        List<ReplicationFindings> all = unchecked(scenario);
        all.forEach(one -> one.checks().forEach(check -> assertTrue(check.held(), check::toString)));
        return all;
    }

    static List<ReplicationFindings> unchecked(Scenario scenario) {
        return Replications.run(
                        scenario.seed(),
                        scenario.replications(),
                        1,
                        new ScenarioReplication(scenario, ScenarioReplication.UNWATCHED),
                        (completed, total, events) -> {},
                        new CancellationToken())
                .values();
    }

    static ReplicationFindings once(String text, String... changes) {
        return run(load(text, changes)).get(0);
    }

    static double value(ReplicationFindings findings, String metric) {
        return findings.observations().stream()
                .filter(seen -> seen.name().equals(metric))
                .findFirst()
                .orElseThrow()
                .value();
    }

    static double[][] rows(ReplicationFindings findings, String table) {
        return findings.records().stream()
                .filter(records -> records.name().equals(table))
                .findFirst()
                .orElseThrow()
                .rows();
    }
}
