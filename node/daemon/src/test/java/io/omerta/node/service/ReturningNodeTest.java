package io.omerta.node.service;

import static io.omerta.node.service.TestNodes.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.host.SetClock;
import io.omerta.node.identity.BootstrapPeer;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.session.SessionCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node comes back from being asleep or alone, and its owner may have put a copy in its place meanwhile. */
@Timeout(120)
class ReturningNodeTest {
    private static final String LISTENING = "500 ms";

    /** For a copy, which listens up to three hundred times as long. */
    private static final String BRIEFLY = "10 ms";

    @TempDir
    Path temporary;

    private final SetClock clock = new SetClock();
    private final List<RunningNode> nodes = new ArrayList<>();
    private RunningNode original;
    private RunningNode neighbour;

    @AfterEach
    void stop() {
        nodes.forEach(RunningNode::close);
    }

    private RunningNode kept(RunningNode node) {
        nodes.add(node);
        return node;
    }

    private void meet(String listening, String listeningOfNeighbour) throws Exception {
        RunningNode first = kept(TestNodes.start(TestNodes.made(temporary.resolve("first"), "0")));
        neighbour = listeningOfNeighbour.equals("0") ? first : beside(first, "neighbour", listeningOfNeighbour);
        NodeFolder folder = TestNodes.made(temporary.resolve("original"), listening);
        folder.introduce(List.of(TestNodes.address(neighbour)));
        original = kept(TestNodes.start(folder, clock));
        await(() -> original.troubles().isEmpty());
        publish(original);
    }

    private RunningNode beside(RunningNode other, String name, String listening) throws Exception {
        NodeFolder folder = TestNodes.made(temporary.resolve(name), listening);
        folder.introduce(List.of(TestNodes.address(other)));
        RunningNode node = kept(TestNodes.start(folder, clock));
        await(() -> node.troubles().isEmpty());
        return node;
    }

    /** The neighbour goes, and there is another one whom the original does not find. */
    private void isolate() throws Exception {
        neighbour.close();
        await(() -> !original.isConnected(neighbour.peerId()));
        neighbour = kept(TestNodes.start(TestNodes.made(temporary.resolve("next"), "0")));
    }

    /** A copy of the original's folder that has signed a block. */
    private RunningNode takeOver() throws Exception {
        Path file = temporary.resolve("backup");
        NodeBackup.write(original.folder(), file, null, null);
        NodeFolder folder = new NodeFolder(temporary.resolve("copy"));
        NodeBackup.restore(file, folder, List.of(), null, null, null);
        TestNodes.configure(folder, BRIEFLY);
        folder.introduce(List.of(TestNodes.address(neighbour)));
        RunningNode copy = kept(TestNodes.start(folder));
        await(() -> copy.troubles().isEmpty());
        publish(copy);
        return copy;
    }

    private void bringBack() throws IOException {
        List<BootstrapPeer> asked = List.of(TestNodes.address(neighbour));
        original.folder().introduce(asked);
        original.reload();
    }

    private static Checkpoint sign(RunningNode node) {
        PeerHead head = new PeerHead(node.look(peer -> peer.chain().checkpoint()), System.currentTimeMillis());
        node.peer().command(new SessionCommand.Record(head.toBody()));
        return node.look(peer -> peer.chain().checkpoint());
    }

    private void publish(RunningNode node) throws InterruptedException {
        long height = sign(node).height();
        await(() -> neighbour.look(peer -> peer.knows(node.peerId())) >= height);
    }

    private static NodeRefusedException end(RunningNode node) {
        NodeRefusedException why = assertThrows(NodeRefusedException.class, node::awaitEnd);
        node.close();
        return why;
    }

    @Test
    void oneThatWasAloneGoesOnWithWhatItSignedMeanwhile() throws Exception {
        meet(LISTENING, "0");
        isolate();
        sign(original);
        bringBack();
        publish(original);
        await(() -> original.troubles().isEmpty());
    }

    @Test
    void twoThatSleptTogetherAnswerEachOther() throws Exception {
        meet(LISTENING, LISTENING);
        nodes.get(0).close();
        clock.sleep(Duration.ofMinutes(1));
        List<String> asking = List.of(ChainRecovery.State.ASKING.meaning());
        assertEquals(asking, original.troubles());
        publish(original);
    }

    @Test
    void oneThatWasOvertakenGetsTheBlocksOfItsCopyAtItsNextStart() throws Exception {
        meet(LISTENING, "0");
        isolate();
        RunningNode copy = takeOver();
        Checkpoint signed = copy.look(peer -> peer.chain().checkpoint());
        publish(copy);
        copy.close();
        bringBack();
        assertTrue(end(original).isPassing());

        TestNodes.configure(original.folder(), BRIEFLY);
        RunningNode again = kept(TestNodes.start(original.folder()));
        await(() -> again.troubles().isEmpty());
        publish(again);
        assertTrue(again.look(Peer::chain).contains(signed));
        assertEquals(0, neighbour.peer().book().proofs());
    }

    private void returnWithAnotherHistory(String listening) throws Exception {
        meet(listening, "0");
        isolate();
        takeOver().close();
        for (int i = 0; i < 5; i++) {
            sign(original);
        }
        bringBack();
    }

    @Test
    void whatItSignedAloneReachesNobodyIfItWasOvertaken() throws Exception {
        returnWithAnotherHistory(LISTENING);
        assertTrue(end(original).getMessage().startsWith("others have seen blocks"));
        TestNodes.configure(original.folder(), "50 ms");
        RunningNode again = kept(TestNodes.start(original.folder()));
        await(() -> again.troubles().isEmpty());
        publish(again);
        assertTrue(again.look(Peer::chain).firstHeight() >= ChainGap.SKIPPED);
        assertEquals(0, neighbour.peer().book().proofs());
    }

    @Test
    void oneThatAsksNobodyIsConvicted() throws Exception {
        returnWithAnotherHistory("0");
        await(() -> neighbour.peer().book().proofs() > 0);
    }

    @Test
    void aCopyThatHasTakenOverStays() throws Exception {
        meet(LISTENING, "0");
        isolate();
        RunningNode copy = takeOver();
        sign(original);
        clock.move(Duration.ofSeconds(15)); // as long as it takes a copy to listen
        bringBack();
        NodeRefusedException why = end(original);
        assertFalse(why.isPassing());
        assertTrue(why.getMessage().contains("It took over while this one was away"), why.getMessage());
        publish(copy);
        assertEquals(List.of(), copy.troubles());
        assertEquals(0, neighbour.peer().book().proofs());
    }
}
