package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.FEE_MICROS;
import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the owner of a restored node reads and types. */
@Timeout(600)
class RestoreIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;
    private String backup;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
        backup = temporary.resolve("backup").toString();
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void pay(String payer, String payee, int credits) {
        network.run(payer, "pay", network.key(payee), Integer.toString(credits)).succeeded();
    }

    @Test
    void aStaleSoleWitnessBesideAnOfflineMemberPaysAndAdmitsAtOnceAndDecidesOnlyAfterItsOwnerForces() throws Exception {
        network.foundWith("founder");
        network.run("founder", "backup", backup).succeeded();
        network.join("server", "founder");
        network.join("laptop", "founder");
        network.admit("founder", "laptop");
        network.stop("laptop");
        pay("founder", "server", 12);
        network.awaitBalance("server", 12_000_000, "server");
        network.loseDisk("founder");

        network.run("founder", "restore", backup, "--confirm").refused("--confirm", "witnesses --force");
        network.run("backup", "witnesses", "--force").refused("this is a file; --data takes");
        network.run("founder", "restore", backup, "--invite", network.invite("server"))
                .succeeded();
        network.start("founder");
        network.awaitBalance("server", 12_000_000, "founder");

        String silent = network.shortId("laptop");
        pay("founder", "server", 1);
        network.awaitWarning("founder", "until it has heard from " + silent);
        network.stop("founder");
        network.run("founder", "doctor").succeeded();
        network.start("founder");
        network.admit("founder", "server");
        assertEquals("12", network.credits("server", "firm"));

        WayOut.of(network, "founder", "until it has heard from " + silent).follow();
        network.await("all is firm", () -> network.credits("server", "firm").equals("333"));
        assertFalse(network.warnings("founder").contains("restored"), network.warnings("founder"));
        network.run("founder", "witnesses", "--force").refused("--force is not needed");
        network.awaitBalance("server", GRANT_MICROS + 13_000_000, "founder", "server");
        network.awaitBalance("laptop", GRANT_MICROS, "founder", "server");
        assertEquals(
                "held",
                network.run("server", "supply", "--audit", network.key("founder"))
                        .field("verdict"));
    }

    @Test
    void aRestoreSaysThatItBringsBackTheMonetaryPolicy() throws Exception {
        network.found("founder");
        network.run("founder", "backup", backup).succeeded();
        Files.writeString(network.folder("founder").config(), "policy: {enabled: true}\n");
        network.run("founder", "backup", backup + "-on").succeeded();

        assertFalse(network.run("off", "restore", backup).succeeded().contains("policy:"));
        assertTrue(network.run("on", "restore", backup + "-on").field("policy").startsWith("on, with the bounds"));
    }

    /** The backup holds two of six payments with one date, and Bob has seen four. The payer's seventh is a rival of its fifth. */
    @Test
    void paymentsOfOneSecondThatABackupLacksAndTheNextOneAllCountOnce() throws Exception {
        network.foundWith("ann", "payer", "bob");
        network.holdClock();
        pay("payer", "ann", 1);
        pay("payer", "ann", 2);
        network.run("payer", "backup", backup).succeeded();
        pay("payer", "ann", 3);
        pay("payer", "bob", 4);
        network.awaitBalance("bob", GRANT_MICROS + 4_000_000, "bob");
        network.stop("bob");
        pay("payer", "ann", 5);
        pay("payer", "ann", 6);
        network.releaseClock();
        network.awaitBalance("ann", GRANT_MICROS + 17_000_000, "ann");
        network.loseDisk("payer");
        network.stop("ann");

        network.run("payer", "restore", backup).succeeded();
        network.start("bob");
        network.start("payer");
        network.awaitBalance("bob", GRANT_MICROS + 4_000_000, "payer");
        pay("payer", "bob", 7);
        network.start("ann");

        network.passUntil(
                "all is firm",
                () -> network.credits("ann", "firm").equals("337")
                        && network.credits("bob", "firm").equals("331"));
        network.awaitBalance("payer", GRANT_MICROS - 28_000_000 - 7 * FEE_MICROS, "ann", "bob", "payer");
        assertEquals("[]", network.warnings("payer"));
    }
}
