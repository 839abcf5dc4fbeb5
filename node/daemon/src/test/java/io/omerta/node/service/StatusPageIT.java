package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What other local users can read of a node's money, however its network began. */
@Timeout(120)
class StatusPageIT {
    @TempDir
    private Path stored;

    @ParameterizedTest
    @CsvSource({"v3, false", "migrated, false", "migrated, true"})
    @SuppressWarnings("try")
    void theBalanceIsServedOnlyIfTheOwnerOpensIt(String network, boolean isOpened) throws IOException {
        StoredFolders.unpack("release-0.5", stored);
        NodeFolder folder = new NodeFolder(stored.resolve(network).resolve("ann"));
        Files.deleteIfExists(folder.peers());
        Files.deleteIfExists(folder.bootstrap());
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(
                folder.config(),
                "listen: {address: 127.0.0.1}\nadmin: {http: '127.0.0.1:" + port + "'"
                        + (isOpened ? ", status_page: true, money_metrics: true}" : "}"));

        try (RunningNode node = StoredFolders.resume(folder, HostClock.system())) {
            String page = get(port, "");
            assertEquals(isOpened, page.contains("Earned by lending"), page);
            assertEquals(!isOpened, page.contains("only to its owner"), page);
            String metrics = get(port, "metrics");
            assertTrue(metrics.contains("omerta_peers_connected"), metrics);
            assertEquals(isOpened, metrics.contains("omerta_price_factor"), metrics);
            assertEquals(isOpened, metrics.contains("omerta_in_debt"), metrics);
        }
    }

    private static String get(int port, String path) throws IOException {
        try (InputStream answer =
                URI.create("http://127.0.0.1:" + port + "/" + path).toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
