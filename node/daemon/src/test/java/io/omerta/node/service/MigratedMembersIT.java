package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.identity.NetworkKey;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.peer.Peer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member has had under protocol v2 and keeps after the move. */
class MigratedMembersIT {
    @TempDir
    private Path temporary;

    @Test
    void pricesStillFollowTheBalanceAndTheKeyCanBeChanged() throws Exception {
        try (MovingNetwork net = new MovingNetwork(temporary, Instant.now().plusSeconds(60))) {
            NetworkKey key = new NetworkKey(new byte[NetworkKey.BYTES]);
            net.folder("ann").make(key, null, List.of(), self -> {
                new StewardFile(net.folder("ann")).appoint(self, key);
                new GrantFile(net.folder("ann")).write(100_000_000);
                return NetworkTerms.founded(Map.of(self, 100_000_000L)).withGrace(GracePeriod.DEFAULT);
            });
            net.start("ann");
            net.join("bob", "ann");
            net.ask("ann", "admit", "peer", net.id("bob").toHex());
            net.migrate("ann");
            net.awaitSwitch("ann", "bob");

            assertTrue(net.ask("ann", "status").has("pricing"));

            net.ask("ann", "rekey");
            net.ask("bob", "rekey", "key", net.invite("ann"));
            String changed = net.folder("ann").network().networkId();
            assertEquals(changed, net.folder("bob").network().networkId());
            net.await(
                    "bob has the new list",
                    () -> net.node("bob").look(Peer::members).isListed(net.id("bob")));
            assertEquals(100_000_000, net.balanceMicros("bob", "ann"));
        }
    }
}
