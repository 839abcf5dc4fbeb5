package io.omerta.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steward signs a member list while it is alone, and then loses its history with the only copy of the seal that the list names. */
@Timeout(120)
class LostHeadsIT {
    private static final long GRANT = V3Network.GRANT_MICROS;

    @TempDir
    Path root;

    private V3Network net;
    private RunningNode ann;
    private RunningNode bob;

    @BeforeEach
    void found() throws Exception {
        net = new V3Network(root);
        ann = net.create("ann");
        bob = net.admitted("bob");
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private void loseTheHeadOf(MemberCommand command) throws Exception {
        net.stop(bob);
        new NodeMembers(ann).sign(new MemberCommand.SetGrant(2 * GRANT), "not raised");
        new NodeMembers(ann).sign(command, "not signed");
        net.stop(ann);
        delete(net.folder("ann").root().resolve("history"));
        ann = net.start("ann");
        bob = net.start("bob");
        TestNodes.await(() -> !warning(ann).isEmpty() && !warning(bob).isEmpty());
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private String warning(RunningNode node) {
        return net.ask(node, "status")
                .path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(text -> text.contains("no neighbour has sent"))
                .findFirst()
                .orElse("");
    }

    private String refusal(RunningNode node, String command, Object... fields) {
        return assertThrows(NodeRefusedException.class, () -> net.ask(node, command, fields))
                .getMessage();
    }

    private static List<PeerId> witnesses(RunningNode node) {
        return node.ledger().read(own -> own.node().history().members().witnesses());
    }

    private static void awaitQuiet(RunningNode node) throws InterruptedException {
        TestNodes.await(() -> node.ledger().read(own -> !own.node().links().isReconciling()));
    }

    @Test
    void anAppointmentWithoutAListIsReportedUntilItsStewardSignsOne() throws Exception {
        MemberCommand follow = new MemberCommand.Follow(new Appointment(bob.peerId(), "another key"));
        List.of(ann, bob).forEach(node -> new NodeMembers(node).command(follow));

        TestNodes.await(() -> net.ask(bob, "status").toString().contains("if no member sends one, sign it"));
        TestNodes.await(() ->
                net.ask(ann, "status").toString().contains("ask " + ann.names().text(bob.peerId())));
        net.ask(bob, "admit", "peer", ann.peerId().toHex());

        TestNodes.await(() -> witnesses(ann).get(0).equals(bob.peerId()));
        assertEquals(Optional.empty(), ann.admissions().warning().or(bob.admissions()::warning));
        assertEquals(GRANT, net.balanceMicros(bob, ann.peerId()));
    }

    @Test
    void duringAHandoverTheNextStewardIsNamedAndKeepsTheWitnessesOfTheHandover() throws Exception {
        loseTheHeadOf(new MemberCommand.HandOver(bob.peerId()));
        String command = "\"omerta node witnesses --abandon-lost-heads\"";
        String steward = ann.names().text(bob.peerId());

        TestNodes.await(() -> warning(ann).endsWith("Ask the steward " + steward + " to run " + command));
        TestNodes.await(() -> warning(bob).endsWith("Run " + command));
        assertTrue(refusal(ann, "witnesses", "abandon_lost_heads", true).contains("only the steward " + steward));
        awaitQuiet(bob);
        assertTrue(net.ask(bob, "witnesses", "abandon_lost_heads", true).has("abandoned"));

        assertEquals(List.of(bob.peerId()), witnesses(bob));
        TestNodes.await(() -> witnesses(ann).equals(List.of(bob.peerId())));
        assertEquals("", warning(ann) + warning(bob));
        assertEquals(GRANT, net.balanceMicros(bob, ann.peerId()));
        net.ask(bob, "supply", "grant", "640");
        net.awaitBalance(ann, ann.peerId(), 2 * GRANT);
    }

    @Test
    void aMemberTakesOverFromALostStewardOnlyIfItsOwnerGivesUpTheHeads() throws Exception {
        loseTheHeadOf(new MemberCommand.SetWitnesses(List.of(bob.peerId())));
        net.stop(ann);
        String key = bob.folder().network().networkId();
        awaitQuiet(bob);

        assertTrue(refusal(bob, "rekey").endsWith("add --abandon-lost-heads"));
        assertTrue(
                refusal(bob, "rekey", "key", "done", "abandon_lost_heads", true).endsWith("leave it out"));
        assertEquals(key, bob.folder().network().networkId());
        assertFalse(warning(bob).isEmpty());

        assertTrue(net.ask(bob, "rekey", "abandon_lost_heads", true).has("abandoned"));

        TestNodes.await(() -> witnesses(bob).equals(List.of(bob.peerId())));
        assertEquals(bob.peerId(), bob.look(Peer::members).steward().orElseThrow());
        assertEquals("", warning(bob));
        assertEquals(GRANT, net.balanceMicros(bob, ann.peerId()));
        net.awaitBalance(bob, bob.peerId(), 2 * GRANT);
    }
}
