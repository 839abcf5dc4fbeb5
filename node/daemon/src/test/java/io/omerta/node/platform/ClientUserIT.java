package io.omerta.node.platform;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What systems without Linux's table of sockets use. */
@Timeout(120)
class ClientUserIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @BeforeAll
    static void requireLsof() {
        assumeTrue(Files.exists(Path.of("/usr/bin/lsof")) || Files.exists(Path.of("/usr/sbin/lsof")), "needs lsof");
    }

    private static boolean isOwn(Socket accepted) {
        return ClientUser.isListedByLsof((InetSocketAddress) accepted.getRemoteSocketAddress(), (InetSocketAddress)
                accepted.getLocalSocketAddress());
    }

    @Test
    void lsofFindsAClientOfThisUser() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK);
                Socket client = new Socket(LOOPBACK, server.getLocalPort());
                Socket accepted = server.accept()) {
            assertTrue(isOwn(accepted));
            assertFalse(ClientUser.isListedByLsof(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), client.getLocalPort()),
                    (InetSocketAddress) accepted.getLocalSocketAddress()));
        }
    }

    @Test
    void lsofTakesNoClientOfAnotherUserForThisOnes() throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/bin/setpriv"))
                        && System.getProperty("user.name").equals("root"),
                "only root on Linux can become another user");
        try (ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            Process other = new ProcessBuilder(
                            "setpriv",
                            "--reuid=65534",
                            "bash",
                            "-c",
                            "cat </dev/tcp/127.0.0.1/" + server.getLocalPort())
                    .start();
            try (Socket accepted = server.accept()) {
                assertFalse(isOwn(accepted));
                assertTrue(other.isAlive());
            } finally {
                other.destroy();
            }
        }
    }
}
