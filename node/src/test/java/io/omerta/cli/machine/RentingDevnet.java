package io.omerta.cli.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.devnet.Devnet;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.machine.Guests;
import io.omerta.node.proxy.FaultProxy;
import io.omerta.node.rent.socket.DeskClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Seven nodes, of which the first rents out real machines and the second has an image for them. */
public final class RentingDevnet {
    private static final int PATIENCE_TENTHS = 1_200;

    private RentingDevnet() {}

    public static Devnet start(Path folder) throws IOException, InterruptedException {
        return start(folder, null);
    }

    /** @param proxy through which the nodes reach each other, or null */
    static Devnet start(Path folder, @Nullable FaultProxy proxy) throws IOException, InterruptedException {
        Guests.qemu();
        Devnet devnet = Devnet.foundWithMachines(folder, Devnet.NODES_MIN, "127.0.0.1:9");
        Guests.copyImage(devnet.folders().get(0).images()); // with it, the provider notices a KVM that boots nothing
        Guests.copyImage(devnet.folders().get(1).images());
        devnet.start(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                proxy,
                HostClock.system());
        devnet.awaitConnections();
        return devnet;
    }

    /** Waits until a machine is over; fails after two minutes. */
    public static void awaitEnd(NodeFolder consumer, String id) throws IOException, InterruptedException {
        for (int waited = 0; !state(consumer, id).equals("over"); waited++) {
            assertTrue(waited < PATIENCE_TENTHS, "the machine is still " + state(consumer, id));
            Thread.sleep(100);
        }
    }

    private static String state(NodeFolder consumer, String id) throws IOException {
        for (JsonNode machine : DeskClient.rented(consumer.machineSocket())) {
            if (machine.path("id").asText().equals(id)) {
                return machine.path("state").asText();
            }
        }
        throw new AssertionError("there is no machine " + id);
    }
}
