package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Moves the stored networks of releases 0.2, 0.3 and 0.4 to protocol v3. Each was copied while "consumer" rented a VM from "provider", which
 * is then away for a month. Two more members join before the move: Carol keeps paying under v2, and Dave is restored from before it.
 */
class MigratedFoldersIT {
    private static final long CREDIT = 1_000_000;
    private static final long FEE = 1_000;
    private static final String STEWARD = "consumer";
    private static final String AWAY = "provider";
    private static final List<String> ALL = List.of(STEWARD, "carol", "dave", AWAY);

    @TempDir
    private Path temporary;

    /** The amounts are in each folder's README. The rental has cost what the provider's last receipt says. */
    @ParameterizedTest(name = "release {0}")
    @CsvSource({
        "0.2, open-session, 2027-01-01T22:00:55Z, 492.5, 107.5,   0, 0.04",
        "0.3, steward,      2027-01-02T12:36:51Z, 392.5,  27.5,  80, 0.03",
        "0.4, member-list,  2027-01-04T02:50:19Z, 392.5,  27.5,  80, 0.098"
    })
    void everyMemberHasItsOldBalanceWithoutTheReservePlusWhatHappenedSince(
            String release,
            String stored,
            Instant copied,
            String consumer,
            String provider,
            String reserve,
            String rent)
            throws Exception {
        StoredFolders.unpack(stored, temporary);
        Files.move(temporary.resolve(STEWARD + "/swarms"), temporary.resolve("jobs that would rent again"));
        try (MovingNetwork net = new MovingNetwork(temporary, copied)) {
            net.start(STEWARD);
            net.join("carol", STEWARD);
            boolean needsSteward =
                    net.node(STEWARD).look(Peer::members).steward().isEmpty();
            if (needsSteward) {
                assertTrue(refusal(net, STEWARD).contains("omerta node rekey"));
                net.ask(STEWARD, "rekey");
                net.ask("carol", "rekey", "key", net.invite(STEWARD));
            }
            net.join("dave", STEWARD);
            for (String name : List.of("carol", "dave")) {
                net.payUnderV2(STEWARD, name, "30");
                net.ask(STEWARD, "admit", "peer", net.id(name).toHex(), "no_grant", true);
            }
            long portion = reserve.equals("0") ? 0 : 20 * CREDIT;
            net.await("the gifts and portions count", Duration.ofMinutes(1), () -> ALL.subList(0, 3).stream()
                    .allMatch(at -> net.balanceMicros(at, "carol") == 30 * CREDIT + portion
                            && net.balanceMicros(at, "dave") == 30 * CREDIT + portion));
            assertTrue(refusal(net, "carol").contains("only the steward"));
            NodeBackup.write(net.folder("dave"), temporary.resolve("dave.backup"), null, null);
            net.ask("dave", "trust", "peer", net.id("carol").toHex() + "=7");
            net.ask("carol", "trust", "peer", net.id("dave").toHex() + "=7");
            net.payUnderV2("dave", "carol", "2");
            long leftOut = Amount.micros(reserve) - 2 * portion;
            net.stop("carol", "dave");

            JsonNode shown = net.migrate(STEWARD);
            assertEquals(1, shown.path("open_locks").asInt(), shown::toString);
            assertEquals(
                    leftOut,
                    Amount.micros(shown.path("reserves_left_out_credits").asText()));
            assertEquals("14 days", shown.path("grace_period").asText());
            net.await("the steward switches", Duration.ofMinutes(1), () -> net.hasSwitched(STEWARD));
            assertTrue(refusal(net, STEWARD).contains("already"));
            byte[] oldJournal = Files.readAllBytes(temporary.resolve(STEWARD + "/journal.v2"));
            net.stop(STEWARD);

            net.start("carol", "dave");
            net.await(
                    "they meet",
                    () -> net.node("carol").troubles().isEmpty()
                            && net.node("dave").troubles().isEmpty());
            net.payUnderV2("carol", "dave", "5");
            net.stop("carol", "dave");
            Files.move(temporary.resolve("dave"), temporary.resolve("lost"));
            NodeBackup.restore(temporary.resolve("dave.backup"), net.folder("dave"), List.of(), null, null, null);

            net.skip(Duration.ofDays(30));
            net.start(STEWARD);
            // Without its testimony, which may have to wait ten minutes, the provider's closing would win and need no
            // top-up.
            net.await(
                    "its release of the lock is firm",
                    Duration.ofMinutes(1),
                    () -> firmMicros(net, STEWARD) > Amount.micros(consumer) - 61 * CREDIT);
            net.start("dave", "carol", AWAY);
            if (needsSteward) {
                net.ask(AWAY, "rekey", "key", net.invite(STEWARD));
            }
            net.await("all switch", () -> ALL.stream().allMatch(net::hasSwitched));
            net.join("erin", "carol");
            net.awaitSwitch("erin");

            // The steward has released the open lock before the provider was back, and pays a fee to top it up.
            Map<String, Long> expected = Map.of(
                    STEWARD,
                    Amount.micros(consumer) - 60 * CREDIT - Amount.micros(rent) - FEE,
                    AWAY,
                    Amount.micros(provider) + Amount.micros(rent),
                    "carol",
                    (30 + 2 - 5) * CREDIT + portion - FEE,
                    "dave",
                    (30 - 2 + 5) * CREDIT + portion - FEE);
            for (String at : List.of(STEWARD, AWAY, "carol", "dave", "erin")) {
                net.await(at + " has " + expected, () -> ALL.stream()
                        .allMatch(name -> net.balanceMicros(at, name) == expected.get(name)));
                assertEquals(
                        List.of(),
                        net.node(at).look(peer -> peer.money().orElseThrow().checkInvariants()));
            }
            for (String name : List.of(STEWARD, "carol")) {
                assertTrue(net.ask(name, "status").path("old_balance").asText().endsWith("carried over in full"));
            }
            assertTrue(net.node("carol").look(peer -> peer.money()
                            .orElseThrow()
                            .belief()
                            .dealtMicros(net.id("dave"), net.wallNanos() / 1_000_000_000))
                    >= 7 * CREDIT / 2);
            assertArrayEquals(oldJournal, Files.readAllBytes(temporary.resolve(STEWARD + "/journal.v2")));

            net.ask("dave", "pay", "peer", net.id("erin").toHex(), "amount", "1");
            net.await("trade goes on", () -> net.balanceMicros(STEWARD, "erin") == CREDIT);
        }
    }

    private static long firmMicros(MovingNetwork net, String name) {
        PeerId id = net.id(name);
        return net.node(name).ledger().read(own -> own.node().history().firm().balanceMicros(id));
    }

    private static String refusal(MovingNetwork net, String name) {
        return assertThrows(NodeRefusedException.class, () -> net.ask(name, "migrate"))
                .getMessage();
    }
}
