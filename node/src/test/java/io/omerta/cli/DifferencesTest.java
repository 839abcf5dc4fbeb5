package io.omerta.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.language.check.Checker;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import io.omerta.scenarios.load.ScenarioLoader;
import io.omerta.sim.network.workload.LedgerSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.schema.ChoiceSchema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the docs say differs between simulator, live nodes and explorer is what differs, and all that does. */
class DifferencesTest {
    private static final Path PAGE = Path.of("../docs", "first-network.md");
    private static final Path SCENARIO = Path.of("..", "scenarios", "protocol", "on-live-nodes.yaml");

    private static final NetworkTerms TERMS = NetworkTerms.created(
            new Appointment(PeerId.of(new byte[PeerId.BYTES]), "key"), 1, GracePeriod.DEFAULT, Map.of());

    private static String ids(List<TransactionSpec> transactions) {
        return transactions.stream()
                .map(transaction -> transaction.model().id())
                .filter(id -> id.contains("@"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static long changed(List<TransactionSpec> transactions) {
        return transactions.stream()
                .filter(transaction -> transaction.model().id().contains("@"))
                .flatMap(transaction -> transaction.model().parameters().stream()
                        .filter(parameter -> !parameter.value().equals(transaction.parameter(parameter.name()))))
                .count();
    }

    private static String explored() {
        return Stream.of(ShippedTransactions.values())
                .map(shipped -> Checker.check(shipped.source(), ShippedTransactions.imports())
                        .requireModel()
                        .id())
                .collect(Collectors.joining(" "));
    }

    @Test
    void theTableOfDifferencesIsTrue() throws Exception {
        List<TransactionSpec> ofSimulator = ((SessionsSpec)
                        ScenarioLoader.load(SCENARIO, List.of()).mesh().workload())
                .protocol()
                .known();
        List<TransactionSpec> ofNode = TERMS.transactions();
        NodeConfig config = NodeConfig.initial();
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("transactions", ids(ofSimulator) + " | " + ids(ofNode) + " | " + explored());
        rows.put("parameters other than in the files", changed(ofSimulator) + " | " + changed(ofNode) + " | 0");
        rows.put(
                "default grace period, in days",
                SessionsSpec.Metered.USUAL.graceDays() + " | " + GracePeriod.DEFAULT.days() + " |");
        rows.put(
                "trust in a listed member, in hours of a VM",
                TimeUnit.NANOSECONDS.toHours(LedgerSpec.USUAL.memberTrustNanos()) + " | "
                        + TimeUnit.MILLISECONDS.toHours(config.get(ConfigKey.MACHINES_MEMBER_TRUST)) + " |");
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
