package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.admin.NodeAdmin;
import io.omerta.node.api.Commands;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.maintenance.FolderHistory;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.rent.socket.DeskClient;
import io.omerta.node.swarm.ProviderRisks;
import io.omerta.node.swarm.TestRisks;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens what release 0.5 wrote in the middle of a rental. The expected values are those that it showed itself. */
@Timeout(180)
class Release05FoldersIT {
    private static final JsonMapper JSON = new JsonMapper();

    /** Those that the open rental leaves as they are. */
    private static final List<String> AMOUNTS = List.of(
            "free_credits",
            "firm_credits",
            "reserve_credits",
            "deposit_credits",
            "grant_credits",
            "carried_credits",
            "gifts_received_credits",
            "gifts_given_credits",
            "fees_paid_credits");

    @TempDir
    private Path stored;

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack("release-0.5", stored);
    }

    static Stream<Arguments> members() {
        return Stream.concat(
                Stream.of(Arguments.of("v3", "dan")),
                Stream.of("v3", "v2", "migrated")
                        .flatMap(network -> Stream.of("ann", "bob", "cat").map(name -> Arguments.of(network, name))));
    }

    @ParameterizedTest
    @MethodSource("members")
    void aFolderKeepsItsMoneyLimitsPaymentsAndMembers(String network, String name) throws IOException {
        NodeFolder folder = folder(network, name);
        try (RunningNode node = resume(network, folder)) {
            assertIsAsShown(node, network, name);
        }
        assertFalse(Files.exists(folder.root().resolve("history.damaged")));
    }

    @ParameterizedTest
    @MethodSource("members")
    void soDoesABackup(String network, String name) throws Exception {
        try (RunningNode node = resume(network, restore(network, name))) {
            assertIsAsShown(node, network, name);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "v3, ann, ann-early",
        "v3, dan, dan-early",
        "v2, ann, ann-early",
        "v2, cat, cat-early",
        "migrated, cat, cat-v2"
    })
    void anOlderBackupStartsAsItsMember(String network, String name, String backup) throws Exception {
        try (RunningNode node = resume(network, restore(network, backup))) {
            assertEquals(folder(network, name).peerId(null), node.peerId());
            assertTrue(node.look(node.invariants()::check));
        }
    }

    @Test
    void anOlderBackupGetsItsLaterMoneyFromAStoredMember() throws Exception {
        NodeFolder folder = restore("v3", "dan-early");
        try (RunningNode cat = resume("v3", folder("v3", "cat"))) {
            folder.introduce(List.of(TestNodes.address(cat)));
            try (RunningNode dan = resume("v3", folder)) {
                JsonNode shown = shown("v3", "dan", "wallet");

                TestNodes.await(() -> {
                    JsonNode wallet = new NodeAdmin(dan).answer(Commands.read(command("wallet")));
                    return AMOUNTS.stream()
                            .allMatch(amount -> shown.path(amount).equals(wallet.path(amount)));
                });
            }
        }
    }

    private NodeFolder restore(String network, String backup) throws Exception {
        NodeFolder folder = folder(network, "restored");
        NodeBackup.restore(stored.resolve(network).resolve(backup + ".backup"), folder, List.of(), null, null, null);
        Files.deleteIfExists(folder.peers());
        Files.deleteIfExists(folder.bootstrap());
        return folder;
    }

    @ParameterizedTest
    @CsvSource({"v3, ann", "v3, bob", "v3, cat", "v3, dan", "migrated, ann", "migrated, bob", "migrated, cat"})
    void aStoredHistoryHasItsStatementsAndBothLedgers(String network, String name) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (FolderHistory history = FolderHistory.read(folder(network, name))) {
            history.writeJson(out, () -> {});
        }

        JsonNode shown = shown(network, name, "history");
        JsonNode today = JSON.readTree(out.toByteArray());
        assertFalse(shown.required("statements").isEmpty());
        for (String part : List.of("ledger", "firm", "members", "base")) {
            assertEquals(shown.required(part), today.required(part), part);
        }
        StoredFolders.assertHas(shown.required("statements"), today.required("statements"), "statements");
    }

    @Test
    void aPaymentWithAStoredIdIsNotPaidAgain() throws IOException {
        try (RunningNode node = resume("v3", folder("v3", "ann"))) {
            new NodeAdmin(node)
                    .answer(Commands.read(command("pay")
                            .put("peer", "bob")
                            .put("amount", "7.5")
                            .put("id", "invoice-1")));

            assertIsAsShown(node, "v3", "ann");
        }
    }

    @ParameterizedTest
    @CsvSource({"cat, 1000", "dan, 0"})
    void aFailureAndItsComplaintAreRemembered(String name, int failuresPermille) throws Exception {
        PeerId bob = PeerId.ofHex("b56a3304989bcf5ff2ce3f8c5d1b6d15860b0a0ae0965c7ed9db15cc5652d176");
        NodeFolder folder = folder("v3", name);
        try (RunningNode node = resume("v3", folder)) {
            ProviderRisks risks = node.providing().market().preference().risks();

            TestNodes.await(() -> !risks.about(bob).isEmpty());
            assertEquals(1, risks.about(bob).size());
            assertEquals(1_799_163_501L, risks.about(bob).get(0).atSeconds());
            assertEquals(name.equals("cat"), risks.about(bob).get(0).isOwn());
            assertEquals(failuresPermille, TestRisks.failuresPermille(risks, bob), 10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"v3", "v2", "migrated"})
    void jobsKeepTheirResults(String network) throws IOException {
        try (RunningNode node = resume(network, folder(network, "ann"))) {
            JsonNode jobs = DeskClient.ask(node.folder().machineSocket(), command("swarm_list"))
                    .at("/jobs");

            String[] fields = {"id", "command", "tasks", "done"};
            assertEquals(rows(shown(network, "ann", "jobs"), any -> true, fields), rows(jobs, any -> true, fields));
            JsonNode last = jobs.get(jobs.size() - 1);
            assertEquals(
                    "task 0\n", Files.readString(Path.of(last.path("results").asText(), "0.out")));
        }
    }

    private void assertIsAsShown(RunningNode node, String network, String name) throws IOException {
        JsonNode shown = shown(network, name, "wallet");
        JsonNode wallet = new NodeAdmin(node).answer(Commands.read(command("wallet")));
        assertTrue(shown.has("free_credits"));
        AMOUNTS.stream()
                .filter(amount -> shown.has(amount) || !network.equals("v2"))
                .forEach(amount -> assertEquals(shown.path(amount), wallet.path(amount), amount));
        assertEquals(limits(shown), limits(wallet));
        List<String> payments = new ArrayList<>(endedPayments(shown));
        if (network.equals("migrated") && Files.exists(node.folder().root().resolve("journal.v2"))) {
            // Release 0.5 no longer showed these.
            endedPayments(shown("v2", name, "wallet")).stream()
                    .filter(row -> !payments.contains(row))
                    .forEach(payments::add);
        }
        assertEquals(payments, endedPayments(wallet));
        assertEquals(
                rows(shown.path("rentals"), any -> true, "since", "peer"),
                rows(wallet.path("rentals"), any -> true, "since", "peer"));
        assertTrue(endedRentals(wallet).containsAll(endedRentals(shown)), wallet::toString);

        JsonNode members = new NodeAdmin(node).answer(Commands.read(command("members")));
        for (String field : List.of("steward", "member_list")) {
            assertEquals(shown(network, name, "members").required(field), members.path(field));
        }
        if (!network.equals("v2")) {
            assertEquals(
                    shown(network, name, "witnesses").required("witnesses").findValuesAsText("peer"),
                    new NodeAdmin(node)
                            .answer(Commands.read(command("witnesses")))
                            .findValuesAsText("peer"));
        }
    }

    private static List<String> limits(JsonNode wallet) {
        return rows(wallet.required("trust"), any -> true, "peer", "trusted_for_credits");
    }

    private static List<String> endedPayments(JsonNode wallet) {
        return rows(
                wallet.required("payments"),
                row -> !row.path("state").asText().equals("goes on")
                        && !(row.path("state").asText().endsWith("not confirmed")
                                && !row.path("for").asText().equals("given")),
                "since",
                "peer",
                "credits",
                "for");
    }

    private static List<String> endedRentals(JsonNode wallet) {
        return rows(
                wallet.path("rentals"), row -> !row.path("running").asBoolean(), "since", "peer", "seconds", "credits");
    }

    private static List<String> rows(JsonNode table, Predicate<JsonNode> isWanted, String... fields) {
        return table.valueStream()
                .filter(isWanted)
                .map(row -> row.<ObjectNode>deepCopy().retain(fields).toString())
                .toList();
    }

    private static ObjectNode command(String name) {
        return JSON.createObjectNode().put("command", name);
    }

    private JsonNode shown(String network, String name, String command) throws IOException {
        return JSON.readTree(stored.resolve("%s/shown/%s-%s.json".formatted(network, name, command))
                .toFile());
    }

    private RunningNode resume(String network, NodeFolder folder) throws IOException {
        Instant copied = Instant.parse(
                Files.readString(stored.resolve(network + "/shown/time")).strip());
        return StoredFolders.resume(folder, new SetClock().move(Duration.between(Instant.now(), copied)));
    }

    private NodeFolder folder(String network, String name) {
        return new NodeFolder(stored.resolve(network).resolve(name));
    }

    @ParameterizedTest
    @CsvSource({"v3, ann", "v3, cat", "v3, dan", "migrated, ann", "migrated, cat"})
    void aStoredLedgerIsWhatItsStatementsGiveBeforeAndAfterTheFirstStart(String network, String name) throws Exception {
        NodeFolder folder = folder(network, name);
        StoredFolders.assertRecomputes(folder);
        resume(network, folder).close();
        StoredFolders.assertRecomputes(folder);
        JsonNode today = MovingNetwork.check(folder, stored.resolve("export.json"));
        assertEquals(shown(network, name, "history").required("members"), today.required("members"));
    }
}
