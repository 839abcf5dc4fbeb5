package io.omerta.node.rent;

import io.omerta.node.machine.ImageStore;
import io.omerta.node.tunnel.Tunnels;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A tenant that reaches nobody. */
final class LoneTenant {
    private LoneTenant() {}

    static Tenant in(Path folder, PeerId self, Payment payment, Tunnels tunnels) throws IOException {
        return new Tenant(
                new Tenant.Ports(
                        self,
                        payment,
                        (peer, question, patience) -> new CompletableFuture<>(),
                        List::of,
                        peer -> "",
                        tunnels,
                        name -> List.of(),
                        System::currentTimeMillis),
                new ImageStore(folder.resolve("images")),
                folder);
    }
}
