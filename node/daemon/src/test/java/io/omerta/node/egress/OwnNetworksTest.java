package io.omerta.node.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnNetworksTest {
    private static final int WEB = 0x5db8d822;

    private long now;
    private int asked;
    private boolean failing;
    private List<Network> networks = List.of();
    private final EgressRules rules = new EgressRules(List.of(), new OwnNetworks(this::read, () -> now));

    private List<Network> read() throws IOException {
        asked++;
        if (failing) {
            throw new IOException("Too many open files");
        }
        return networks;
    }

    @Test
    void theSystemIsNotAskedForEachPacketButANewNetworkIsSoonKnown() {
        assertTrue(rules.allows(WEB, 53));
        assertTrue(rules.allows(WEB, 53));
        assertEquals(1, asked);

        networks = List.of(new Network(WEB, 24));
        now += OwnNetworks.FRESH_NANOS;

        assertFalse(rules.allows(WEB, 53));
    }

    @Test
    void whileTheSystemCannotTellNothingCountsAsPublic() {
        failing = true;
        assertFalse(rules.allows(WEB, 53));

        failing = false;
        now += OwnNetworks.FRESH_NANOS;

        assertTrue(rules.allows(WEB, 53));
    }
}
