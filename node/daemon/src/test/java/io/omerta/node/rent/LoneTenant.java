package io.omerta.node.rent;

import io.omerta.node.egress.NoNetwork;
import io.omerta.node.machine.ImageStore;
import io.omerta.node.rent.consumer.ConsumerService;
import io.omerta.node.rent.payment.Payment;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A tenant that reaches nobody. */
public final class LoneTenant {
    private LoneTenant() {}

    public static ConsumerService in(Path folder, PeerId self, Payment payment, Tunnels tunnels) throws IOException {
        return new ConsumerService(
                new ConsumerService.Ports(
                        self,
                        payment,
                        (peer, question, patience) -> new CompletableFuture<>(),
                        List::of,
                        peer -> "",
                        tunnels,
                        NoNetwork.ofConsumer(),
                        System::currentTimeMillis),
                new ImageStore(folder.resolve("images")),
                folder);
    }
}
