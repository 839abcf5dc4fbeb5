package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.model.AgentServices;
import io.omerta.scenarios.run.model.ScenarioModel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.network.payment.PaymentsSpec;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shared and private ledgers agree under every built-in attack. More seeds: {@code -Domerta.payments.seeds=10}. */
class PaymentEnginesIT {
    private static final int SEEDS = Integer.getInteger("omerta.payments.seeds", 1);
    private static final int SWARM_DRAWS = 10;
    private static final String COMPARED = "workload.engine=compared";

    static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>(List.of(Path.of("protocol/money-swarm.yaml")));
        try (Stream<Path> attacks = Files.list(Path.of("attacks"))) {
            for (Path file : attacks.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                if (Files.readString(file).contains("type: payments")) {
                    files.add(file);
                }
            }
        }
        assertTrue(files.size() > 15, files.toString());
        return files;
    }

    /**
     * Only honest trade is shared, and the attacks have none. So each also runs among peers who trade with money for two purchases, and
     * soon depend on what the attacker has paid them.
     */
    @ParameterizedTest
    @MethodSource("files")
    void enginesAgreeAsWrittenAndAmidHonestTrade(Path file) {
        Scenario written = ScenarioLoader.load(file, List.of(COMPARED));
        PaymentsSpec spec = (PaymentsSpec) written.mesh().workload();
        double perDay = 40.0 / spec.days() / written.mesh().network().nodes().count();
        List<String> trade = List.of(
                COMPARED,
                "workload.balance=" + spec.peers().rateMicros() * 5 / 2 + " ucr",
                "workload.purchases={per_day: " + perDay + ", hours: 1}",
                "workload.acquaintances=" + Math.max(2, spec.peers().acquaintances()),
                "workload.attack.tries=" + Math.min(SEEDS, spec.attack().tries()),
                "workload.always_on=0.5");

        compare(written);
        long shared = compare(ScenarioLoader.load(file, trade));

        assertTrue(shared >= 20L * SEEDS, "only " + shared + " locks were shared");
    }

    /** Returns how many locks the shared ledger settled. */
    private static long compare(Scenario scenario) {
        if (!scenario.variants().isEmpty()) {
            return scenario.variants().stream()
                    .mapToLong(variant -> compare(variant.scenario()))
                    .sum();
        }
        long shared = 0;
        for (int seed = 1; seed <= SEEDS * (scenario.swarm() == null ? 1 : SWARM_DRAWS); seed++) {
            Scenario drawn =
                    scenario.swarm() == null ? scenario : scenario.swarm().draw(seed);
            ScenarioModel run =
                    new ScenarioModel(drawn, seed, new PrimitiveKernel(drawn.queue()), AgentServices.recorded(drawn));
            run.run();
            Check check = run.model().checks().stream()
                    .filter(each -> each.id().equals("engines-agree"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(check.held() && check.exercised(), "seed " + seed + ": " + check.measured());
            shared += (long) run.model().observations().stream()
                    .filter(seen -> seen.name().equals("payments.shared"))
                    .mapToDouble(Observation::value)
                    .sum();
        }
        return shared;
    }

    @Test
    void allEnginesGiveTheSameTrace() {
        String text =
                """
                schema_version: 2
                replications: 2
                network: {preset: omerta, nodes: 10}
                workload: {type: payments, balance: 9 cr, dozing: 0.2, purchases: {per_day: 2}}
                """;
        assertEquals(
                1,
                Stream.of("fast", "reference", "compared")
                        .map(engine -> Runs.run(Runs.scenario(text, "workload.engine=" + engine))
                                .result()
                                .manifest()
                                .traceSha256())
                        .distinct()
                        .count());
    }
}
