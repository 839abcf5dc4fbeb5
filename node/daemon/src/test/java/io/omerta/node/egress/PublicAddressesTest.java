package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublicAddressesTest {
    private static final int ROUTER = Network.parse("203.0.113.1").address();
    private static final int FALSE = Network.parse("198.51.100.0").address();

    private final List<String> warnings = new ArrayList<>();
    private Path file;
    private PublicAddresses addresses;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        file = folder.resolve("own-addresses");
        addresses = new PublicAddresses(file, warnings::add);
    }

    private long falseOnes() {
        return IntStream.range(FALSE, FALSE + 256).filter(addresses::contains).count();
    }

    @Test
    void aLiarCannotDisplaceWhatAnotherPeerHasSeenEvenAfterARestart() throws IOException {
        addresses.seenFrom("liar", Addressing.address(ROUTER));
        addresses.seenFrom("honest", Addressing.address(ROUTER));
        addresses.save();
        addresses = new PublicAddresses(file, warnings::add);

        IntStream.range(0, 256).forEach(i -> addresses.seenFrom("liar", Addressing.address(FALSE + i)));

        assertTrue(addresses.contains(ROUTER));
        assertEquals(PublicAddresses.OF_OBSERVER_MAX, falseOnes());
    }

    @Test
    void noNumberOfPeersDisplacesWhatTheOwnerHasGiven() {
        addresses.add(PublicAddresses.Origin.INVITE, Addressing.address(ROUTER));

        IntStream.range(0, 256).forEach(i -> addresses.seenFrom("net" + i, Addressing.address(FALSE + i)));

        assertTrue(addresses.contains(ROUTER));
        assertEquals(PublicAddresses.OBSERVERS_MAX, falseOnes());
    }

    @Test
    void onlyANewPublicAddressIsWritten() throws IOException {
        addresses.seenFrom("a", Addressing.address(ROUTER));
        addresses.save();
        Files.delete(file);

        addresses.seenFrom("a", Addressing.address(ROUTER));
        addresses.seenFrom("a", Addressing.address(Network.parse("192.168.1.2").address()));
        addresses.save();

        assertFalse(Files.exists(file));
    }

    @Test
    void aDamagedFileIsReportedAndKeepsNoNodeFromStarting() throws IOException {
        Files.writeString(file, "203.0.113.1 MAPPED\n203.0.113\n");

        assertTrue(new PublicAddresses(file, warnings::add).contains(ROUTER));
        assertTrue(warnings.get(0).startsWith(file + " is damaged"));
    }
}
