package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.mesh.MeshSettings;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.peer.PeerLimits;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.network.workload.MembersSpec;
import io.omerta.sim.network.workload.NodeGossip;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.schema.ChoiceSchema;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What the docs say differs between simulator, live nodes and explorer is what differs, and all that does. */
class DifferencesTest {
    private static final Path PAGE = Path.of("docs", "devnet.md");
    private static final Path SCENARIO = Path.of("..", "scenarios", "protocol", "on-live-nodes.yaml");

    /** Limits of live peers of protocol v2. */
    private static PeerLimits live(NodeConfig config) throws ReflectiveOperationException {
        Method limits = Class.forName("io.omerta.node.service.NodeSettings")
                .getDeclaredMethod("ofPeer", NodeConfig.class, NetworkTerms.class);
        limits.setAccessible(true);
        return (PeerLimits) limits.invoke(null, config, NetworkTerms.founded(Map.of()));
    }

    private static String ids(List<TransactionSpec> transactions) {
        return transactions.stream()
                .map(transaction -> transaction.model().id())
                .filter(id -> id.endsWith("@2"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static long changed(List<TransactionSpec> transactions) {
        return transactions.stream()
                .filter(transaction -> transaction.model().id().endsWith("@2"))
                .flatMap(transaction -> transaction.model().parameters().stream()
                        .filter(parameter -> !parameter.value().equals(transaction.parameter(parameter.name()))))
                .count();
    }

    private static String explored() {
        return ShippedTransactions.ofVersion(2).stream()
                .map(shipped -> Checker.check(shipped.source(), ShippedTransactions.imports())
                        .requireModel()
                        .id())
                .collect(Collectors.joining(" "));
    }

    private static String seconds(long millis) {
        return millis / 1_000 + " s";
    }

    @Test
    void theTableOfDifferencesIsTrue() throws Exception {
        List<TransactionSpec> ofSimulator = ((SessionsSpec)
                        ScenarioLoader.load(SCENARIO, List.of()).mesh().workload())
                .protocol()
                .known();
        List<TransactionSpec> ofNode = NetworkTerms.usual().transactions();
        PeerLimits simulated = SessionsSpec.Metered.USUAL.gossip().limits();
        NodeConfig config = NodeConfig.initial();
        PeerLimits live = live(config);
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("transactions", ids(ofSimulator) + " | " + ids(ofNode) + " | " + explored());
        rows.put("parameters other than in the files", changed(ofSimulator) + " | " + changed(ofNode) + " | 0");
        rows.put(
                "proving time of a witness in a new network; in a devnet 0 s",
                seconds(MembersSpec.USUAL.provenNanos() / 1_000_000) + " | "
                        + seconds(config.get(ConfigKey.PROVEN_MILLIS)) + " |");
        rows.put(
                "default grace period, in days",
                SessionsSpec.Metered.USUAL.graceDays() + " | " + GracePeriod.DEFAULT.days() + " |");
        String greeting = seconds(MoneyNode.TICK_MILLIS);
        rows.put("time between greetings", greeting + " | " + greeting + " |");
        rows.put("negotiated features", features(simulated) + " | " + features(live) + " |");
        rows.put("time between unchanged chain heads", heads(simulated) + " | " + heads(live) + " |");
        rows.put(
                "listening time before the first signature",
                "0 s | " + seconds(config.get(ConfigKey.LISTENING_MILLIS)) + " |");
        rows.put("neighbours", "`network.overlay`, fixed | seeks " + config.get(ConfigKey.NEIGHBOURS) + " |");
        SessionsSpec defaults =
                (SessionsSpec) ScenarioLoader.load(SCENARIO, List.of("workload={type: sessions, sessions: 1}"))
                        .mesh()
                        .workload();
        rows.put(
                "own blocks kept, without restarts or attackers",
                (defaults.readsOldBlocks() ? "all" : "the last") + " | all |");
        rows.put("`workload.signer`", ChoiceSchema.word(defaults.signing()) + " | ed25519 |");
        rows.put("`workload.delivery`", ChoiceSchema.word(defaults.delivery()) + " | repeated |");

        assertEquals(rows, table());
        assertEquals(live.withoutChainGossip(), simulated, "no other limit differs");
        assertEquals(live, NodeGossip.LIVE.limits());
        assertEquals(MeshSettings.DEFAULT.connectionsMax(), live.chainsMax());
    }

    private static String features(PeerLimits limits) {
        return limits.features().stream().map(ChoiceSchema::word).collect(Collectors.joining(", "));
    }

    private static String heads(PeerLimits limits) {
        return limits.gossipsChains() ? seconds(GossipNode.QUIET_MILLIS) : "none are sent";
    }

    private static Map<String, String> table() throws Exception {
        String page = Files.readString(PAGE);
        String section = page.substring(page.indexOf("### What differs"));
        Map<String, String> rows = new LinkedHashMap<>();
        section.lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| |"))
                .forEach(line -> {
                    List<String> cells = Arrays.stream(line.split("\\|", -1))
                            .map(String::strip)
                            .toList();
                    rows.put(
                            cells.get(1),
                            String.join(" | ", cells.subList(2, cells.size() - 1))
                                    .strip());
                });
        return rows;
    }
}
