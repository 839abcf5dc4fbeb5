package io.omerta.node.service;

import static io.omerta.node.host.SetClock.ahead;
import static io.omerta.node.service.TestNodes.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.ConfigKey.LogFormat;
import io.omerta.node.config.ConfigKey.LogLevel;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.SetClock;
import io.omerta.node.mesh.MeshStatus;
import io.omerta.node.ops.EventLog;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.session.SessionCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A clock that is ahead for a while leaves nothing of its time in a node's chain and books. */
@Timeout(120)
class WrongClockTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration TIME_ZONE = Duration.ofHours(3);

    @TempDir
    Path temporary;

    private final SetClock clock = new SetClock();
    private final SetClock others = new SetClock();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<RunningNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(RunningNode::close);
    }

    private RunningNode start(NodeFolder folder, NodeConfig config, HostClock its) {
        PrintStream lines = new PrintStream(log, true, StandardCharsets.UTF_8);
        RunningNode node = RunningNode.start(
                new RunningNode.Start(folder, config, null, its, new EventLog(lines, LogLevel.WARN, LogFormat.TEXT)));
        nodes.add(node);
        return node;
    }

    private RunningNode start(NodeFolder folder, HostClock its) {
        return start(folder, NodeConfig.read(folder.config()), its);
    }

    /** A node with a neighbour that runs. */
    private NodeFolder member() throws IOException {
        RunningNode neighbour = start(TestNodes.made(temporary.resolve("neighbour")), others);
        NodeFolder folder = TestNodes.made(temporary.resolve("node"));
        folder.introduce(List.of(TestNodes.address(neighbour)));
        return folder;
    }

    private RunningNode ready(NodeFolder folder) throws InterruptedException {
        RunningNode node = start(folder, clock);
        await(() -> node.troubles().isEmpty() && node.guardsClock());
        return node;
    }

    private boolean isLogged(String words) {
        return log.toString(StandardCharsets.UTF_8).contains(words);
    }

    /** Lets a node sign a block; by how much that, or its books, are ahead. */
    private static Duration write(RunningNode node) {
        PeerHead head = new PeerHead(node.look(peer -> peer.chain().checkpoint()), 1);
        node.peer().command(new SessionCommand.Record(head.toBody()));
        return ahead(1_000_000
                * node.look(peer -> Math.max(
                        peer.chain().head().timeMillis(), 1_000 * peer.ledger().nowSeconds())));
    }

    @Test
    void aNodeGoesOnByItsOwnTimeWhenTheComputersJumps() throws Exception {
        NodeFolder folder = member();
        RunningNode node = ready(folder);
        clock.move(YEAR);
        assertEquals(Duration.ZERO, write(node));
        await(() -> isLogged("the computer's clock is wrong"));
        assertEquals(Duration.ZERO, write(node));
        assertEquals(-365, Math.round(node.clockOffsetNanos().orElseThrow() / 86_400e9));
        node.close();
        clock.move(YEAR.negated());
        assertEquals(Duration.ZERO, write(ready(folder)));
    }

    @Test
    void nodesThatWereStoppedTogetherFollowTheirComputers() throws Exception {
        RunningNode node = ready(member());
        clock.move(TIME_ZONE);
        others.move(TIME_ZONE);
        await(() -> nodes.stream()
                .allMatch(each -> ahead(1_000_000 * each.peer().nowMillis()).equals(TIME_ZONE)));
        assertEquals(TIME_ZONE, write(node));
    }

    @Test
    void aSecondNodeOnTheComputerIsNotMisledByTheFirstWhichItTrusts() throws Exception {
        RunningNode node = ready(member());
        for (SetClock its : List.of(others, clock)) {
            NodeFolder folder = TestNodes.made(temporary.resolve("member " + nodes.size()));
            folder.introduce(List.of(TestNodes.address(node)));
            start(folder, its);
        }
        await(() -> nodes.stream()
                .allMatch(each -> each.meshStatus().peers().stream()
                                .filter(MeshStatus.Peer::connected)
                                .count()
                        == nodes.size() - 1));
        await(() -> nodes.stream().allMatch(RunningNode::guardsClock));
        clock.move(TIME_ZONE);
        await(() -> log.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains("clock is wrong"))
                        .count()
                == 2);
        assertEquals(Duration.ZERO, write(node));
    }

    @Test
    void aJournalIsNotCompactedByAClockThatNobodyHasConfirmed() throws Exception {
        NodeFolder folder = member();
        RunningNode node = ready(folder);
        node.command(new PeerCommand.Trust(nodes.get(0).peerId(), 5_000_000).toInput());
        write(node);
        node.close();
        start(folder, NodeConfig.read(folder.config()).with(ConfigKey.JOURNAL_BYTES, 100L), clock.move(YEAR))
                .close();
        clock.move(YEAR.negated());
        assertEquals(Duration.ZERO, write(ready(folder)));
    }
}
