package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The wallet, the statement and the export of folders of release 0.4 that have moved to protocol v3 with an open lock. */
@Timeout(900)
class MigratedWalletIT {
    private static final String STEWARD = "consumer";
    private static final String PROVIDER = "provider";

    @TempDir
    private Path temporary;

    @Test
    void allAddUpWithTheBaseItsOpenLockAndAnAddition() throws Exception {
        StoredFolders.unpack("member-list", temporary);
        Files.move(temporary.resolve(STEWARD + "/swarms"), temporary.resolve("jobs that would rent again"));
        try (MovingNetwork net = new MovingNetwork(temporary, Instant.parse("2027-01-04T02:50:19Z"))) {
            net.start(STEWARD);
            net.join("carol", STEWARD);
            net.ask(STEWARD, "admit", "peer", net.id("carol").toHex(), "no_grant", true);
            net.await(
                    "the lock is confirmed",
                    Duration.ofMinutes(1),
                    () -> net.ask(STEWARD, "migrate").path("open_locks").asInt() == 1);
            assertEquals(
                    "0.018",
                    net.ask(STEWARD, "earnings").path("renting_credits").asText());
            net.migrate(STEWARD);
            net.await("the steward switches", Duration.ofMinutes(1), () -> net.hasSwitched(STEWARD));
            JsonNode wallet = net.ask(STEWARD, "wallet");
            assertTrue(wallet.findValuesAsText("state").contains("goes on"), wallet::toString);
            assertEquals(1, checked(net, STEWARD).at("/base/locks").size());

            net.start(PROVIDER);
            net.await("the provider switches", Duration.ofMinutes(1), () -> net.hasSwitched(PROVIDER));
            net.await("the closing", Duration.ofMinutes(1), () -> net.ask(STEWARD, "wallet")
                    .path("locked_credits")
                    .asText()
                    .equals("0"));
            net.ask(STEWARD, "migrate", "settle", net.id(PROVIDER).toHex() + "=4");
            net.await("the addition", () -> net.balanceMicros(PROVIDER, PROVIDER) > 31_500_000);

            assertEquals(
                    net.ask(STEWARD, "wallet").path("spent_credits"),
                    net.ask(PROVIDER, "wallet").path("earned_credits"));
            for (String command : List.of("wallet", "earnings")) { // the open lock has paid 0.08
                assertEquals(
                        "0.098",
                        net.ask(STEWARD, command).path("renting_credits").asText());
                assertEquals(
                        "0.098",
                        net.ask(PROVIDER, command).path("lending_credits").asText());
            }
            assertTrue(net.ask(PROVIDER, "wallet").has("carried_credits"));
            checked(net, STEWARD);
            assertTrue(checked(net, PROVIDER).findValuesAsText("type").contains("addition"));
        }
    }

    private JsonNode checked(MovingNetwork net, String name) throws Exception {
        assertEquals(List.of(), net.node(name).ledger().read(ledger -> ledger.readings()
                .checkSums()));
        Path export = temporary.resolve(name + ".json");
        try (FolderHistory history = FolderHistory.read(net.folder(name));
                OutputStream out = Files.newOutputStream(export)) {
            List<String> lines = new ArrayList<>();
            assertTrue(history.printAccount(null, lines::add, () -> {}), lines::toString);
            history.writeJson(out, () -> {});
        }
        Process checker = new ProcessBuilder("python3", "../python/src/omerta/ledger.py", export.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(checker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, checker.waitFor(), said);
        return new JsonMapper().readTree(export.toFile());
    }
}
