package io.omerta.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.machine.Guests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A network that commit f1a86541 founds and half of which stays on it, with real VMs. Build that commit elsewhere, and name its folder
 * with {@code -Domerta.older.build=FOLDER}.
 */
@EnabledIfSystemProperty(named = "omerta.older.build", matches = ".+")
@Timeout(1_200)
class OlderBuildIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;
    private TwoReleases releases;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
        releases = new TwoReleases(network, temporary, System.getProperty("omerta.older.build"));
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void bothBuildsRentAndPayEachOtherUntilTheNetworkSwitches() throws Exception {
        Guests.qemu();
        releases.found();
        network.run("new2", "supply", "--reserve", "50").succeeded();
        network.run("new2", "admit", network.key("old2")).succeeded();
        releases.rentAndPay("old1", "new1");
        releases.rentAndPay("new1", "old1");
        network.await("an older member takes a portion", () -> network.credits("old2", "earned")
                .equals("20"));

        String announced =
                network.run("new1", "money", "--grace", "14", "--hours", "0").succeeded();
        for (String member : TwoReleases.MEMBERS) {
            assertEquals(
                    member.startsWith("old"),
                    announced.contains("must upgrade first: " + ShortPeerId.of(network.id(member))),
                    announced);
        }
        releases.older("newcomer", "node", "join", network.invite("new1")).refused("upgrade omerta");
        network.stop("new1");
        network.start("new1");
        network.run("new1", "pay", network.key("old1"), "1").refused("nothing was paid", "older program");
    }

    @Test
    void theOlderBuildJoinsANetworkWithoutGrace() throws Exception {
        network.create("new1", "init", "--grace", "0");
        network.start("new1");
        releases.older("old1", "node", "join", network.invite("new1")).succeeded();
        assertEquals(-1, Files.mismatch(temporary.resolve("new1/terms"), temporary.resolve("old1/terms")));
    }
}
