package io.omerta.node.neighbours;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.link.LinkListener;
import io.omerta.node.ops.EventLog;
import io.omerta.protocol.wire.PeerId;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeighboursTest {
    @TempDir
    Path temporary;

    private static PeerId peer(int number) {
        byte[] key = new byte[32];
        key[0] = (byte) number;
        return PeerId.of(key);
    }

    /** The copy may be gone before the others have noticed it: whoever is left must still find it in its log. */
    @Test
    void theFirstWordOfATwinIsLoggedAndThatOfMostNeighboursCounts() throws Exception {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        List<Neighbours.Twin> believed = new ArrayList<>();
        LinkListener listener = new Neighbours(
                        new NodeFolder(temporary).names(),
                        new EventLog(
                                new PrintStream(lines, true, StandardCharsets.UTF_8), LogLevel.WARN, LogFormat.TEXT),
                        believed::add)
                .before(new LinkListener() {
                    @Override
                    public void received(PeerId from, byte[] message) {}

                    @Override
                    public void joined(PeerId peer) {}

                    @Override
                    public void left(PeerId peer) {}
                });
        for (int i = 1; i <= 3; i++) {
            listener.joined(peer(i));
        }
        InetSocketAddress where = new InetSocketAddress("192.0.2.1", 9999);
        listener.anotherSelf(peer(1), 0, where);
        listener.anotherSelf(peer(1), 0, where);
        assertEquals(List.of(), believed);
        String log = lines.toString(StandardCharsets.UTF_8);
        assertEquals(1, log.lines().count());
        assertTrue(log.contains("another node runs under this identity"), log);
        assertTrue(log.contains("192.0.2.1:9999"), log);
        listener.anotherSelf(peer(2), 0, where);
        assertEquals(1, believed.size());
    }

    @Test
    void aTwinIsBelievedByTheBeliefOfThoseWhoTellOfIt() {
        Neighbours.Twin twin = new Neighbours.Twin(0, new InetSocketAddress(9), Set.of(peer(1), peer(2)));
        List<PeerId> all = List.of(peer(1), peer(2), peer(3));

        assertTrue(twin.isBelieved(all, peer -> 20));
        assertTrue(twin.isBelieved(all, peer -> 0));
        assertFalse(twin.isBelieved(all, peer -> peer.equals(peer(3)) ? 20 : 10));
    }
}
