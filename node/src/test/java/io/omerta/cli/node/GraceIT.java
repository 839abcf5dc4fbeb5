package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.FEE_MICROS;
import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.wallet.Amount;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The grace period as operators meet it. */
@Timeout(600)
class GraceIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void aPaymentBeforeAWeekendReachesItsPayeeAfterIt() throws Exception {
        network.foundWith("ann", "bob");
        assertEquals("14 days", network.run("bob", "status").field("grace period"));
        network.stop("bob");
        network.run("ann", "pay", network.key("bob"), "5").succeeded();
        network.stop("ann");
        skipDays(3);

        network.start("ann");
        network.start("bob");

        network.await(
                "the payment is firm", () -> network.credits("bob", "firm").equals("325"));
        assertEquals(
                "firm", network.ask("bob", "wallet").at("/payments/0/state").asText());
    }

    @Test
    void theLockOfAVanishedProviderIsReleasedAtTheDateInTheWalletAndItsWorkIsPaid() throws Exception {
        network.found("ann", "--grace", "7");
        network.start("ann");
        network.create("lab", "join", network.invite("ann"));
        network.configure("lab", "{kind: process, price: 36}");
        network.start("lab");
        network.admit("ann", "lab");
        SessionRental.begin(network.running("ann"), network.id("lab"));
        network.await("a receipt", () -> !network.credits("lab", "incoming").equals("0"));
        network.running("lab").halt();
        network.stop("lab");
        network.pass(Duration.ofMinutes(62)); // the consumer waits for its VM until the hour of the lock is over

        JsonNode rental = network.ask("ann", "wallet").at("/payments/0");
        Duration locked = Duration.between(
                Instant.parse(rental.path("since").asText()),
                Instant.parse(rental.path("locked_until").asText()));
        assertEquals(7, locked.toDays(), rental.toString());
        long rentMicros = Amount.micros(network.credits("ann", "spent"));
        skipDays(6);
        network.pass(Duration.ofMinutes(10));
        assertEquals(GRANT_MICROS - 10_000_000 - FEE_MICROS, network.balanceMicros("ann", "ann"));

        skipDays(3);
        network.passUntil(
                "the lock is released", () -> network.credits("ann", "locked").equals("0"));

        assertTrue(rentMicros > 0);
        network.start("lab");
        network.awaitBalance("ann", GRANT_MICROS - rentMicros - FEE_MICROS, "ann", "lab");
        network.awaitBalance("lab", GRANT_MICROS + rentMicros, "ann", "lab");
    }

    private void skipDays(int days) {
        for (int day = 0; day < days; day++) {
            network.skipToNextDay();
        }
    }
}
