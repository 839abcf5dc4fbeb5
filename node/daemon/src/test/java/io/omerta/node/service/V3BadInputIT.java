package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.folder.NodeFolder;
import io.omerta.node.host.SetClock;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.GracePeriod;
import io.omerta.node.peer.NetworkTerms;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes of owners under protocol v3: each gets one message with the next step, and moves no money. */
@Timeout(120)
class V3BadInputIT {
    private static final long GRANT = V3Network.GRANT_MICROS;

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;

    @BeforeEach
    void found() throws IOException {
        net = new V3Network(root);
        ann = net.create("ann");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    /** The only trouble or warning in {@code status} that contains a text, once there is one. */
    private String awaitMessage(RunningNode node, String part) throws InterruptedException {
        TestNodes.await(() -> !messages(node, part).isEmpty());
        List<String> messages = messages(node, part);
        assertEquals(1, messages.size(), messages.toString());
        return messages.get(0);
    }

    private List<String> messages(RunningNode node, String part) {
        JsonNode status = net.ask(node, "status");
        return Stream.concat(
                        status.path("troubles").valueStream(),
                        status.path("warnings").valueStream())
                .map(JsonNode::asText)
                .filter(text -> text.contains(part))
                .toList();
    }

    private String refusal(RunningNode node, String command, Object... fields) {
        return assertThrows(NodeRefusedException.class, () -> net.ask(node, command, fields))
                .getMessage();
    }

    private String refusedPayment(RunningNode payer) {
        return refusal(payer, "pay", "peer", ann.peerId().toHex(), "amount", "5");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void aWrongClockPaysNothingUntilItIsSet(int hours) throws Exception {
        net.stop(net.admitted("bob"));
        SetClock clock = new SetClock().move(Duration.ofHours(hours));
        RunningNode bob = net.start("bob", clock);

        String message = awaitMessage(bob, "3 h 0 min " + (hours < 0 ? "behind" : "ahead"));

        assertTrue(message.contains("Set the computer's time"), message);
        assertTrue(refusedPayment(bob).contains("Set the computer's time"));
        assertEquals(GRANT, net.balanceMicros(bob, bob.peerId()));
        clock.move(Duration.ofHours(-hours));
        TestNodes.await(() -> bob.troubles().isEmpty());
        net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "5");
        net.awaitBalance(ann, ann.peerId(), GRANT + 5_000_000);
    }

    @ParameterizedTest
    @CsvSource({"-20000, true", "365, true", "365, false"})
    void aClockThatIsYearsOffPaysNothingWithOrWithoutANeighbour(int days, boolean hasNeighbour) throws Exception {
        net.stop(net.admitted("bob"));
        net.stop(ann);
        SetClock clock = new SetClock().move(Duration.ofDays(days));
        RunningNode bob = net.start("bob", clock);
        if (hasNeighbour) {
            ann = net.start("ann");
        }

        // A neighbour breaks off the handshake with a node that is behind, before that has seen its time.
        String reason = hasNeighbour && days > 0 ? "differs from that of most" : "Set the computer's time";
        TestNodes.await(() -> !messages(bob, reason).isEmpty());

        assertTrue(refusedPayment(bob).contains("Set the computer's time"));
        assertEquals(GRANT, net.balanceMicros(bob, bob.peerId()));
        clock.move(Duration.ofDays(-days));
        TestNodes.await(() -> messages(bob, "Set the computer's time").isEmpty());
        net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "5");
        assertEquals(GRANT + 5_000_000, net.balanceMicros(bob, ann.peerId()));
    }

    @Test
    void aStewardThatHasSignedByAClockOfNextYearGoesOnWhenThatIsSet() throws Exception {
        RunningNode bob = net.admitted("bob");
        net.stop(ann);
        ann = net.start("ann", new SetClock().move(Duration.ofDays(400)));
        net.ask(ann, "admit", "peer", bob.peerId().toHex(), "no_grant", true);
        assertEquals(3, ann.look(Peer::members).number());
        net.stop(ann);

        ann = net.start("ann");

        TestNodes.await(() -> bob.look(Peer::members).number() == 3);
        TestNodes.await(() -> ann.troubles().isEmpty() && bob.troubles().isEmpty());
        net.ask(bob, "pay", "peer", ann.peerId().toHex(), "amount", "5");
        net.awaitBalance(ann, ann.peerId(), GRANT + 5_000_000);
        net.admitted("lab");
    }

    @Test
    void aStatementOfAnotherNetworkIsRefusedAlthoughTheStewardHasSignedIt() throws Exception {
        RunningNode bob = net.admitted("bob");
        NetworkTerms other = NetworkTerms.created(
                new Appointment(ann.peerId(), "another key"), GRANT, GracePeriod.DEFAULT, Map.of());
        NodeIdentity identity = NodeFolder.inProtocol(ann.identity().signer());
        Statement payment = new Author(
                        new Reader(other.network(), identity.hasher(), identity.verifier()), identity.signer())
                .payment(null, bob.peerId(), 5_000_000, System.currentTimeMillis());

        ann.ledger().order(LedgerCommand.Send.of(bob.peerId(), List.of(payment)));

        TestNodes.await(() -> bob.ledger().read(own -> own.node().refusals().containsKey(Refusal.FOREIGN)));
        assertTrue(awaitMessage(bob, "another network").contains("omerta node peers"));
        assertEquals(GRANT, net.balanceMicros(bob, bob.peerId()));
    }

    @Test
    void aMemberWithTheTermsOfAnotherNetworkIsToldToCopyTheRightOnes() throws Exception {
        net.folder("far").createNetwork(null, GRANT, GracePeriod.DEFAULT);
        Files.copy(net.folder("far").terms(), net.invited("bob").terms(), StandardCopyOption.REPLACE_EXISTING);
        RunningNode bob = net.start("bob");

        awaitMessage(bob, "copy the file \"terms\"");
        assertEquals(List.of(), messages(bob, "another network"));
        awaitMessage(ann, "copy the file \"terms\"");
        assertTrue(
                refusal(ann, "pay", "peer", bob.peerId().toHex(), "amount", "5").contains("terms"));
        assertEquals(GRANT, net.balanceMicros(ann, ann.peerId()));
    }
}
