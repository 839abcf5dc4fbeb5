package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class V3NetworkIT {
    private static final long GRANT = V3Network.GRANT_MICROS;
    private static final long FEE = 1_000;

    @TempDir
    Path root;

    @Test
    void aNewcomerPaysAThirdMemberAsSoonAsItIsAdmitted() throws Exception {
        try (V3Network net = new V3Network(root)) {
            RunningNode ann = net.create("ann");
            assertEquals(GRANT, net.balanceMicros(ann, ann.peerId()));
            RunningNode lab = net.admitted("lab");
            RunningNode bob = net.admitted("bob");
            net.ask(bob, "pay", "peer", lab.peerId().toHex(), "amount", "5");
            for (RunningNode each : List.of(ann, lab, bob)) {
                net.awaitBalance(each, lab.peerId(), GRANT + 5_000_000);
                assertEquals(GRANT - 5_000_000 - FEE, net.balanceMicros(each, bob.peerId()));
                assertEquals(GRANT, net.balanceMicros(each, ann.peerId()));
                assertEquals("[]", net.ask(each, "status").path("troubles").toString());
            }
        }
    }
}
