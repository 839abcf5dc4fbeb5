package io.omerta.cli;

import io.omerta.node.devnet.Devnet;
import io.omerta.node.host.HostClock;
import io.omerta.node.machine.Guests;
import io.omerta.node.machine.Image;
import io.omerta.node.machine.ImageStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Seven nodes, of which the first rents out real machines and the second has an image for them. */
public final class RentingDevnet {
    private RentingDevnet() {}

    public static Devnet start(Path folder) throws IOException, InterruptedException {
        Guests.qemu();
        ImageStore made = Guests.store();
        Devnet devnet = Devnet.foundWithMachines(folder, Devnet.NODES_MIN, "127.0.0.1:9");
        ImageStore images = new ImageStore(devnet.folders().get(1).images());
        Image image = Guests.image(made);
        for (Image.Part part : image.parts()) {
            images.add(part.role(), made.file(part));
        }
        images.name("small", image);
        devnet.start(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                null,
                HostClock.system());
        devnet.awaitConnections();
        return devnet;
    }
}
