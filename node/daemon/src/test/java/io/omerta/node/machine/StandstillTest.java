package io.omerta.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class StandstillTest {
    private final AtomicBoolean full = new AtomicBoolean(true);
    private final AtomicReference<String> status = new AtomicReference<>("io-error");

    /** Answers as a QEMU does whose machine writes all the time. */
    private void serve(ServerSocketChannel server) {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept()) {
                BufferedReader in = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
                PrintWriter out = new PrintWriter(Channels.newWriter(client, StandardCharsets.UTF_8), true);
                out.println("{\"QMP\": {}}");
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.contains("\"cont\"")) {
                        status.set(full.get() ? "io-error" : "running");
                    } else if (line.contains("\"stop\"")) {
                        status.compareAndSet("running", "paused");
                    }
                    out.println("{\"return\": {\"status\": \"" + status.get() + "\"}}");
                }
            } catch (IOException closed) {
                // The test is over.
            }
        }
    }

    @Test
    @Timeout(60)
    void aMachineThatAFullDiskHasStoppedGoesOnWhenThereIsRoomUnlessItIsToPause(@TempDir Path folder) throws Exception {
        List<String> said = new ArrayList<>();
        Standstill standstill = new Standstill(folder.resolve("qmp"));
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(folder.resolve("qmp")));
            new Thread(() -> serve(server)).start();

            standstill.look(said::add);
            standstill.look(said::add);
            full.set(false);
            standstill.look(said::add);
            standstill.look(said::add);
            assertEquals("running", status.get());
            assertEquals(List.of(Standstill.DISK_FULL), said);

            status.set("io-error");
            standstill.pause(true);
            standstill.look(said::add);
            assertEquals("io-error", status.get());
            assertEquals(2, said.size());
        }
    }
}
