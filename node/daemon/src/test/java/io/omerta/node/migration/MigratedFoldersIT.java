package io.omerta.node.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.service.MovingNetwork;
import io.omerta.node.service.StoredFolders;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.peer.Peer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves the stored networks of releases 0.1 to 0.4. Those from 0.2 on were copied while "consumer" rented a VM from "provider". */
@Timeout(300)
class MigratedFoldersIT {
    private static final long FEE = 1_000;
    private static final String STEWARD = "consumer";
    private static final String PROVIDER = "provider";

    @TempDir
    private Path temporary;

    /** The amounts are in each folder's README. The rental has cost what its last receipt says, and each lock after a cut burns a fee. */
    @ParameterizedTest(name = "release {0}")
    @CsvSource({
        "0.2, open-session, 2027-01-01T22:00:55Z, 492.5, 107.5, 0.04, 2",
        "0.3, steward,      2027-01-02T12:36:51Z, 392.5,  27.5, 0.03, 3",
        "0.4, member-list,  2027-01-04T02:50:19Z, 392.5,  27.5, 0.098, 5"
    })
    void everyMemberHasItsOldBalanceWithoutTheReserve(
            String release, String stored, Instant copied, String consumer, String provider, String rent, int locks)
            throws Exception {
        StoredFolders.unpack(stored, temporary);
        Files.move(temporary.resolve(STEWARD + "/swarms"), temporary.resolve("jobs that would rent again"));
        try (MovingNetwork net = new MovingNetwork(temporary, copied)) {
            net.start(STEWARD, PROVIDER);
            if (net.node(STEWARD).look(Peer::members).steward().isEmpty()) {
                assertTrue(net.warnings(PROVIDER).contains("waits for a steward"), net.warnings(PROVIDER));
                net.appoint(STEWARD, PROVIDER);
            }
            net.awaitSwitch(STEWARD, PROVIDER);

            long earned = Amount.micros(provider) + Amount.micros(rent);
            long left = Amount.micros(consumer) - Amount.micros(rent) - locks * FEE;
            for (String at : List.of(STEWARD, PROVIDER)) {
                net.await(
                        at + " has " + left + " and " + earned,
                        () -> net.balanceMicros(at, STEWARD) == left && net.balanceMicros(at, PROVIDER) == earned);
            }
            for (String command : List.of("wallet", "earnings")) {
                assertEquals(
                        rent, net.ask(STEWARD, command).path("renting_credits").asText());
                assertEquals(
                        rent, net.ask(PROVIDER, command).path("lending_credits").asText());
            }
            net.await(
                    "they can trade",
                    () -> net.node(PROVIDER).neighbourTerms().differences().isEmpty());
            net.ask(PROVIDER, "pay", "peer", net.id(STEWARD).toHex(), "amount", "1");
            net.await("trade goes on", () -> net.balanceMicros(STEWARD, STEWARD) == left + 1_000_000);
            net.checked(STEWARD);
        }
    }

    @Test
    void whatWasSpentInProtocolV1IsADifferenceAndTheStewardAddsMoneyOnce() throws Exception {
        StoredFolders.unpack("version1", temporary);
        String steward = "node-1";
        String provider = "node-2";
        for (String name : List.of(steward, provider)) {
            Files.delete(temporary.resolve("session/" + name + "/peers"));
            Files.delete(temporary.resolve("session/" + name + "/bootstrap"));
        }
        try (MovingNetwork net =
                new MovingNetwork(temporary.resolve("session"), Instant.parse("2027-01-01T00:00:00Z"))) {
            net.start(steward, provider);
            net.appoint(steward, provider);
            net.awaitSwitch(steward, provider);
            long granted = net.balanceMicros(provider, provider);
            // The stored session has paid its provider nothing, and has burnt some of its consumer's money.
            JsonNode session = net.ask(steward, "wallet").at("/payments/0");
            assertEquals("a session of protocol v1", session.path("for").asText());
            String credits = session.path("credits").asText().substring(1);
            assertEquals(
                    credits,
                    net.ask(steward, "status")
                            .path("old_balance_difference_credits")
                            .asText());
            assertTrue(net.ask(steward, "status").path("old_balance").asText().endsWith("in protocol v1"));
            String order = ShortPeerId.of(net.id(provider)).hex() + "=" + credits;

            assertTrue(assertThrows(NodeRefusedException.class, () -> net.ask(provider, "migrate", "settle", order))
                    .getMessage()
                    .contains("only the steward"));
            assertEquals(
                    credits,
                    net.ask(steward, "migrate", "settle", order)
                            .path("created_credits")
                            .asText());
            assertEquals(
                    "0",
                    net.ask(steward, "migrate", "settle", order)
                            .path("created_credits")
                            .asText());

            net.await("the addition", () -> net.balanceMicros(provider, provider) == granted + Amount.micros(credits));
            assertTrue(net.ask(provider, "status")
                    .path("added_by_steward")
                    .asText()
                    .startsWith(credits + " credits for"));
            assertTrue(net.checked(provider).findValuesAsText("type").contains("addition"));
        }
    }
}
