package io.omerta.node.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.omerta.node.host.HostClock;
import io.omerta.protocol.peer.Peer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class DevnetMembersIT {
    @Test
    void everyNodeListsAllAndItsRecordingReplays(@TempDir Path folder) throws InterruptedException {
        Devnet devnet = Devnet.found(folder, Devnet.NODES_MIN);
        try (devnet) {
            devnet.start(System.err, null, HostClock.system());
            for (Member member : devnet.members()) {
                while (member.peer().look(Peer::members).join().number() < 2) { // the first list has only the steward
                    Thread.sleep(20);
                }
                assertEquals(
                        devnet.members().stream().map(Member::id).sorted().toList(),
                        member.peer().look(Peer::members).join().listed());
            }
        }
        for (int node : List.of(0, 1)) {
            assertNull(devnet.replay(node).difference());
        }
    }
}
