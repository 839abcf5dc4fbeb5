package io.omerta.scenarios.economy;

import static io.omerta.scenarios.economy.Economies.once;
import static io.omerta.scenarios.economy.Economies.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.study.ReplicationFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The budget for risk and the complaints of the trader {@code node}. */
class FailingProvidersTest {
    private static final String ATTACK =
            """
            schema_version: 3
            seed: 31
            replications: 1
            economy:
              type: nodes
              days: 465
              details: [attackers-everywhere]
              groups:
                - {name: members, count: 50, buys: {per_day: 0.1, hours: 4}, sells: {}, decides: {type: node}}
                - name: insiders
                  count: 22
                  sells: {machines: 4}
                  decides: {type: undercutter, from: 100 d, under: 0.99, quantile: 0, fails: 1, serves: 0.99}
            """;

    private static double served(String... changes) {
        return value(once(ATTACK, changes), "trade.served_last_year");
    }

    @Test
    void eachRuleKeepsJobsServedThatAreLostWithoutBoth() {
        double both = served();
        double neither = served("G0.decides.risk_budget=false", "G0.decides.complaints=false");
        double budget = served("G0.decides.complaints=false");
        double complaints = served("G0.decides.risk_budget=false");

        String all = both + " " + budget + " " + complaints + " " + neither;
        assertTrue(both >= 90 && complaints >= 90 && budget >= 75 && budget < both - 3 && neither < 75, all);
    }

    @Test
    void aComplaintTakesTimeAndReachesThoseWhoWereAwayOrJoinLater(@TempDir Path folder) throws IOException {
        Path plugin = Files.writeString(
                folder.resolve("Listener.java"),
                """
                import io.omerta.protocol.wire.PeerId;
                import io.omerta.sim.economics.nodes.api.*;
                import io.omerta.sim.schema.UnionSchema.Kind;
                import java.util.List;

                public final class Listener implements TraderKinds, TraderSpec, Trader {
                    static final PeerId ACCUSED = PeerId.ofHex("ab".repeat(32));
                    public List<Kind<? extends TraderSpec>> kinds() {
                        return List.of(Kind.of("listener", "The first and its Sybil complain on day 0.", List.of(), fields -> this));
                    }
                    public Trader create() { return this; }
                    public List<Metric> metrics() {
                        return List.of(new Metric("zero", "on day 0", ""), new Metric("one", "on day 1", ""), new Metric("last", "on day 39", ""));
                    }
                    public void day(Member self) {
                        Market market = self.market();
                        if (self.day() == 0 && market.honestMembers().get(0).equals(self.id())) {
                            market.complain(ACCUSED);
                            self.newIdentity(true).market().complain(ACCUSED);
                        }
                        if (self.day() < 2 || self.day() == 39) {
                            self.report(self.day() == 0 ? "zero" : self.day() == 1 ? "one" : "last", market.complaints(ACCUSED));
                        }
                    }
                    public boolean isNode() { return true; }
                }
                """);
        ReplicationFindings run = once(
                """
                schema_version: 3
                replications: 1
                plugins: ['%s']
                economy:
                  type: nodes
                  days: 40
                  neighbours: 4
                  groups:
                    - {name: first, count: 1, sells: {}, decides: {type: listener}}
                    - {name: awake, count: 20, sells: {}, decides: {type: listener}}
                    - {name: sleepy, count: 20, sells: {available: 0.5}, decides: {type: listener}}
                    - {name: growing, count: 1, grows_to: 3, sells: {}, decides: {type: listener}}
                """
                        .formatted(plugin));

        assertEquals(0, value(run, "trader.zero.awake"));
        assertEquals(2 * 20, value(run, "trader.one.awake"));
        assertTrue(value(run, "trader.one.sleepy") < 2 * 20);
        assertEquals(2 * 20, value(run, "trader.last.sleepy"));
        assertTrue(value(run, "trader.last.growing") >= 2 * 2);
    }
}
