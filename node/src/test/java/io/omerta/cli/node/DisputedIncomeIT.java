package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A payer spends the same money with two members whose hours do not overlap. */
@Timeout(600)
class DisputedIncomeIT {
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

    private void payAndConfirm(String payee) throws InterruptedException {
        network.pass(Duration.ofMinutes(3));
        network.run("cheat", "pay", network.key(payee), "90").succeeded();
        network.pass(Duration.ofHours(1));
        network.passUntil(
                payee + " confirms", () -> network.credits(payee, "free").equals("100"));
        network.stop("cheat");
    }

    @Test
    void disputedIncomeIsSpentOnlyOnOrderAndThenLeavesAShortfall() throws Exception {
        List<String> init = new ArrayList<>(List.of("init", "--money", "100"));
        for (String member : List.of("ann", "bob")) {
            init.addAll(List.of("--founder", network.run(member, "identity").field("peer") + "=10"));
        }
        network.create("cheat", init.toArray(String[]::new));
        network.start("cheat");
        network.create("bob", "join", network.invite("cheat"));
        network.join("ann", "cheat");
        payAndConfirm("ann");
        network.run("ann", "wallet", "--spend-disputed").refused("no income is disputed");
        network.stop("ann");

        for (String file : List.of("journal", "journal.synced")) {
            Files.delete(network.folder("cheat").root().resolve(file));
        }
        network.start("cheat");
        network.start("bob");
        payAndConfirm("bob");

        network.start("ann");
        network.passUntil(
                "the dispute", () -> network.credits("ann", "disputed").equals("90"));
        assertEquals("10", network.credits("ann", "free"));
        assertTrue(network.warnings("ann").contains("90 credits is disputed"));
        network.run("ann", "pay", network.key("bob"), "30").refused("can spend 9.99", "--spend-disputed");

        assertEquals("100", network.run("ann", "wallet", "--spend-disputed").field("free credits"));
        network.stop("ann");
        network.start("ann");
        network.run("ann", "pay", network.key("bob"), "30").succeeded();
        LocalNetwork.Result wallet = network.run("ann", "wallet");
        assertEquals("20.01", wallet.field("shortfall credits"));
        assertTrue(network.warnings("ann").contains("before " + wallet.field("shortfall due")));
    }
}
