package io.omerta.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.BootstrapPeer;
import io.omerta.node.identity.InviteLink;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The builder's network settings and the path query, on loopback. */
class MeshSettingsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static MeshBuilder local() {
        return Mesh.builder().bind(new InetSocketAddress("127.0.0.1", 0));
    }

    @Test
    void anUploadLimitSlowsAMessageAndThePathIsKnownWhileConnected() throws Exception {
        try (Mesh server = local().onMessage("sink", (from, payload) -> {}).start()) {
            Mesh client = local().uploadLimit(100_000)
                    .join(server.invite("127.0.0.1:" + server.port(), PATIENCE))
                    .start();
            try (client) {
                client.awaitPeer(server.id(), PATIENCE);
                long began = System.nanoTime();
                client.send(server.id(), "sink", new byte[200_000], PATIENCE).get();
                assertTrue(System.nanoTime() - began > 1_800_000_000L);
                assertEquals(
                        Optional.of(new InetSocketAddress("127.0.0.1", server.port())),
                        client.path(server.id()).flatMap(PeerPath::address));
                assertEquals(Optional.empty(), client.path(client.id()));
            }
            assertEquals(Optional.empty(), client.path(server.id()));
        }
    }

    @Test
    @Timeout(60)
    void closingFreesTheTcpPort() throws Exception {
        Mesh mesh = local().start();
        int port = mesh.port();
        assertFalse(isFree(port));
        mesh.close();
        while (!isFree(port)) {
            Thread.sleep(50);
        }
    }

    private static boolean isFree(int port) throws IOException {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (BindException inUse) {
            return false;
        }
    }

    @Test
    void invitesNameAdvertisedAddresses() throws Exception {
        try (Mesh mesh =
                local().advertise(new InetSocketAddress("192.0.2.1", 443)).start()) {
            assertEquals(
                    List.of("a.test:1", "192.0.2.1:443"),
                    InviteLink.parse(mesh.invite("a.test:1", PATIENCE), Instant.now()).bootstrap().stream()
                            .map(BootstrapPeer::address)
                            .toList());
        }
    }

    @Test
    void impossibleSettingsAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> local().advertise(new InetSocketAddress(7000)));
        assertThrows(IllegalArgumentException.class, () -> local().relayLimits(0, 1));
        assertThrows(IllegalArgumentException.class, () -> local().uploadLimit(1000));
    }
}
