package io.omerta.protocol.transaction;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.omerta.protocol.explore.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Explores each shipped transaction among four witnesses, one of whom lies, or with two lost messages, as far as a number of
 * states allows, and writes how far that is. By hand, since it takes long:
 *
 * <pre>mvn -q -pl protocol test -Dtest=ExplorationReport -Domerta.exploration=300000</pre>
 *
 * <p>With {@code -Domerta.exploration.of=@2} only those whose name contains this.
 */
class ExplorationReport {
    private static final Path FILE = Path.of("target", "exploration-report.txt");
    private static final String TERMS =
            "{amount 100, hourly_rate 1, provider_trust_milli 1, provider_checkpoint known, draw_seed known}";
    private static final String CABAL = "[Witness[1], Witness[2], Witness[3], Witness[4]]";
    private static final int MEMBERS = 4;

    /** What is explored of a transaction; the faults are added. */
    static Map<String, UnaryOperator<Exploration>> faults(String role) {
        Map<String, UnaryOperator<Exploration>> faults = new LinkedHashMap<>();
        faults.put("one liar", exploration -> exploration.byzantine(role, 1, 1));
        faults.put("two losses", exploration -> exploration.drops(2));
        return faults;
    }

    private static Exploration of(ShippedTransactions shipped, Variant variant, String role) {
        Exploration exploration = Exploration.of(shipped.source().name(), variant)
                .instances(role, MEMBERS)
                .set("WITNESS_COUNT", MEMBERS)
                .answer("VERIFY_CHAIN_SEGMENT", "true")
                .answer("CHAIN_CONTAINS_HASH", "true")
                .answer("CHAIN_CONTAINS", "true")
                .answer("READ.head_hash", "known")
                .answer("READ.balance", "100");
        return exploration;
    }

    private static Exploration lock() {
        return of(ShippedTransactions.ESCROW_LOCK, Variant.of(ShippedTransactions.ESCROW_LOCK), "Witness")
                .set("CANDIDATE_FLOOR", MEMBERS)
                .set("MAX_RECRUITMENT_ROUNDS", 0)
                .call("Consumer.initiate_lock(known, Provider, 100, 1)")
                .answer("recorded_checkpoint", "known")
                .answer("known_chain", "known")
                .answer("balance_at", "100")
                .answer("own_funds", "100")
                .answer("reserved_elsewhere", "0")
                .answer("CHAIN_STATE_AT", "{owner Provider, known_peers Witness}");
    }

    private static Exploration attestation() {
        Exploration exploration = of(
                        ShippedTransactions.CABAL_ATTESTATION,
                        Variant.of(ShippedTransactions.CABAL_ATTESTATION),
                        "Witness")
                .set("MAX_SESSION", 300)
                .call("Provider.start_session(known, Consumer, " + CABAL + ", known, " + TERMS + ")")
                .call("Consumer.setup_session(known, Provider, " + CABAL + ", known, " + TERMS + ")")
                .call("Provider.allocate_vm(Provider, known, \"machine\")")
                .answer("vm_answer", "known")
                .answer("is_connected", "true")
                .answer("confirms_misuse", "false")
                .answer("escrow_held", "100");
        for (int i = 1; i <= MEMBERS; i++) {
            exploration.call("Witness[" + i + "].setup_session(known, Consumer, Provider, " + CABAL + ", known, "
                    + TERMS + ", false)");
        }
        return exploration;
    }

    private static Exploration settlement() {
        Exploration exploration = of(
                        ShippedTransactions.SETTLEMENT, Variant.of(ShippedTransactions.SETTLEMENT), "Witness")
                .call("Provider.settle_unattested(known, Consumer, " + CABAL + ", known, " + TERMS + ", [])")
                .call("Consumer.settle_unattested(known, Provider, " + CABAL + ", known, " + TERMS + ")");
        for (int i = 1; i <= MEMBERS; i++) {
            exploration.call("Witness[" + i + "].settle_unattested(known, Consumer, Provider, " + CABAL + ", known, "
                    + TERMS + ")");
        }
        return exploration;
    }

    private static Exploration query() {
        return of(ShippedTransactions.STATE_QUERY, Variant.of(ShippedTransactions.STATE_QUERY), "Witness")
                .set("MAX_ROUNDS", 1)
                .call("Requester.query(known, Subject, TRUST, LOW, " + CABAL + ")")
                .answer("newest_chain", "known")
                .answer("note_chain", "[]")
                .answer("forks_in", "[]")
                .answer("state_number", "100")
                .answer("within_rate", "true");
    }

    private static Exploration audit() {
        return of(ShippedTransactions.STATE_AUDIT, Variant.of(ShippedTransactions.STATE_AUDIT), "Witness")
                .call("Auditor.audit(Subject, FULL, " + CABAL + ", [])")
                .answer("counterparties", "Counterparty")
                .answer("within_rate", "true");
    }

    private static Exploration check() {
        Variant variant = Variant.of(ShippedTransactions.HEALTH_CHECK)
                .with("RETURN session_id == HASH(trigger_peer, subject, beacon.epoch, beacon.value)", "RETURN true")
                .with("RETURN CONTAINS(candidates, trigger_peer) and", "RETURN LENGTH(candidates) > 0 or");
        return of(ShippedTransactions.HEALTH_CHECK, variant, "Cabal")
                .set("CANDIDATE_FLOOR", MEMBERS)
                .call("TriggerPeer.scan(Subject, [{owner Subject, head known, segment known}])")
                .answer("anchor_chain", "known")
                .answer("within_rate", "true")
                .answer("CHAIN_STATE_AT", "{owner Subject, known_peers Cabal}");
    }

    private static Exploration beacon() {
        Variant variant = Variant.of(ShippedTransactions.BEACON)
                .with("RETURN session_id == HASH(making.epoch, making.present.value)", "RETURN true");
        Exploration exploration = of(ShippedTransactions.BEACON, variant, "Keeper")
                .set("CANDIDATE_FLOOR", MEMBERS)
                .answer("anchor_chain", "known")
                .answer("follow", "true")
                .answer("CHAIN_STATE_AT", "{owner Follower, known_peers Keeper}");
        for (int i = 1; i <= MEMBERS; i++) {
            exploration.call("Keeper[" + i + "].make()");
        }
        return exploration;
    }

    /** Each of these, with each kind of faults. */
    static Map<String, Exploration> all() {
        Map<String, Exploration> all = new LinkedHashMap<>();
        faults("Witness").forEach((name, with) -> {
            all.put("00, " + name, with.apply(lock()));
            all.put("01, " + name, with.apply(attestation()));
            all.put("02, " + name, with.apply(settlement()));
            all.put("03, " + name, with.apply(query()));
            all.put("04, " + name, with.apply(audit()));
        });
        faults("Cabal").forEach((name, with) -> all.put("05, " + name, with.apply(check())));
        faults("Keeper").forEach((name, with) -> all.put("06, " + name, with.apply(beacon())));
        all.putAll(MoneyExplorations.all());
        return all;
    }

    @Test
    @EnabledIfSystemProperty(named = "omerta.exploration", matches = "[0-9]+")
    void noRunViolatesAnything() throws IOException {
        int states = Integer.getInteger("omerta.exploration", 1);
        String wanted = System.getProperty("omerta.exploration.of", "");
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, Exploration> each : all().entrySet()) {
            if (!each.getKey().contains(wanted)) {
                continue;
            }
            long begun = System.nanoTime();
            Report report = each.getValue().exploreInDepth(states);
            long seconds = Math.max(1, (System.nanoTime() - begun) / 1_000_000_000);
            lines.add("    " + each.getValue().command());
            lines.add("| " + each.getKey() + " | " + report.verdict() + " | " + report.states() + " | " + report.depth()
                    + " | " + report.states() / seconds + " |");
            lines.add("    never reached: " + report.unreached());
            Files.createDirectories(FILE.getParent());
            Files.write(FILE, lines, StandardCharsets.UTF_8);
            assertNotEquals(
                    Report.Verdict.VIOLATED, report.verdict(), () -> each.getKey() + ": " + report.counterexample());
        }
    }
}
