package io.omerta.node.service;

import static io.omerta.node.service.V3Network.GRANT_MICROS;
import static io.omerta.node.service.V3Network.isFirm;
import static io.omerta.node.service.V3Network.witnesses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.node.maintenance.NodeBackup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a steward or a payer has forgotten in a restore holds all the same. Nobody lies. */
@Timeout(180)
class RestoredOfficesIT {
    private static final long CREDIT = 1_000_000;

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

    /** Makes the folder NAME-copy, whose node counts as restored. */
    private void copy(String name) {
        Path backup = root.resolve(name + ".backup");
        NodeBackup.write(net.folder(name), backup, null, null);
        NodeBackup.restore(backup, net.folder(name + "-copy"), List.of(), null, null, null);
    }

    private void stop(RunningNode... nodes) {
        List.of(nodes).forEach(net::stop);
    }

    private JsonNode admit(RunningNode steward, PeerId member) {
        return steward.admissions().admit(List.of(member), false, true);
    }

    private void agree(RunningNode... nodes) throws Exception {
        TestNodes.await(() -> Stream.of(nodes).map(V3Network::digest).distinct().count() == 1);
        MovingNetwork.check(nodes[0], root.resolve("export.json"));
    }

    private static boolean lists(RunningNode at, PeerId member) {
        return at.look(Peer::members).isListed(member);
    }

    private String awaitWarning(RunningNode node, String part) throws InterruptedException {
        TestNodes.await(() -> !net.warnings(node, part).isEmpty());
        return net.warnings(node, part).getFirst();
    }

    private void awaitFirm(Hash payment, RunningNode... nodes) throws InterruptedException {
        TestNodes.await(() -> Stream.of(nodes).allMatch(node -> isFirm(node, payment)));
    }

    /** The untouched folder stands for a snapshot of the disk, which no node can notice. Its copy lives the part that is rolled back. */
    @Test
    void whatAStewardHasSignedBeforeAndAfterASnapshotHoldsAtEveryNode() throws Exception {
        RunningNode eve = net.admitted("eve");
        RunningNode dan = net.join("dan");
        PeerId carol = CrashScript.PAYEE;
        agree(ann, bob, eve);
        stop(ann, dan);
        copy("ann");
        RunningNode forgotten = net.start("ann-copy");
        TestNodes.await(() -> net.warnings(forgotten, "restored").isEmpty());
        forgotten.admissions().admit(List.of(eve.peerId()), true, true);
        admit(forgotten, carol);
        stop(eve);
        agree(forgotten, bob);
        stop(forgotten, bob);

        ann = net.start("ann");
        dan = net.start("dan");
        ann.admissions().admit(List.of(dan.peerId()), false, false);
        bob = net.start("bob");

        agree(ann, bob, dan);
        for (RunningNode each : List.of(ann, bob, dan)) {
            assertEquals(
                    Set.of(ann.peerId(), bob.peerId(), carol, dan.peerId()),
                    Set.copyOf(each.look(Peer::members).listed()));
            assertEquals(GRANT_MICROS, net.balanceMicros(each, carol));
            assertEquals(List.of(), net.warnings(each, ""));
        }
        net.ask(ann, "handover", "peer", bob.peerId().toHex());
        TestNodes.await(
                () -> net.steward().equals(bob) && bob.admissions().obstacle().isEmpty());
        admit(bob, eve.peerId());
        agree(dan, ann, bob);
        assertTrue(lists(dan, eve.peerId()) && lists(dan, carol));
    }

    @Test
    void aRestoredSoleWitnessAdmitsAndRemovesButDecidesNothingUntilEveryMemberHasAnswered() throws Exception {
        RunningNode eve = net.admitted("eve");
        copy("ann");
        copy("bob");
        Hash first = bob.ledger().pay(eve.peerId(), 300 * CREDIT);
        awaitFirm(first, eve);
        stop(ann, bob, eve);
        bob = net.start("bob-copy");
        Hash rival = bob.ledger().pay(ann.peerId(), 300 * CREDIT);
        ann = net.start("ann-copy");

        awaitWarning(ann, "until it has heard from " + ann.names().text(eve.peerId()) + ".");
        admit(ann, CrashScript.PAYEE);
        ann.admissions().admit(List.of(eve.peerId()), true, true);
        agree(ann, bob);
        assertFalse(lists(bob, eve.peerId()) || isFirm(ann, rival));
        assertTrue(lists(bob, CrashScript.PAYEE));

        eve = net.start("eve");
        TestNodes.await(() -> net.warnings(ann, "was restored").isEmpty());
        awaitFirm(first, ann, bob, eve);
        assertFalse(isFirm(ann, rival));
    }

    @Test
    void aRestoredStewardAmongFourWitnessesWaitsForOneMemberAndReplacesOneThatHasLeft() throws Exception {
        RunningNode cat = net.admitted("cat");
        RunningNode dan = net.admitted("dan");
        agree(ann, bob, cat, dan);
        copy("ann");
        stop(ann, dan);
        ann = net.start("ann-copy");

        TestNodes.await(() -> net.warnings(ann, "restored").isEmpty());
        Hash payment = bob.ledger().pay(cat.peerId(), CREDIT);
        awaitFirm(payment, ann, bob, cat);
        ann.admissions().admit(List.of(dan.peerId()), true, true);

        TestNodes.await(() -> !witnesses(bob).contains(dan.peerId()));
        agree(bob, ann, cat);
        assertTrue(isFirm(bob, payment));
    }

    @Test
    void newWitnessesCannotOverruleAFirmPaymentWhileTheOldOnesAreOff() throws Exception {
        RunningNode cat = net.admitted("cat");
        RunningNode dan = net.admitted("dan");
        RunningNode payer = net.admitted("payer");
        RunningNode eve = net.admitted("eve");
        agree(ann, bob, cat, dan, payer, eve);
        copy("payer");
        stop(ann, eve);
        Hash first = payer.ledger().pay(bob.peerId(), 300 * CREDIT);
        awaitFirm(first, bob);
        stop(bob, cat, dan, payer);
        ann = net.start("ann");
        eve = net.start("eve");
        payer = net.start("payer-copy");
        RunningNode fay = net.join("fay");
        Hash rival = payer.ledger().pay(eve.peerId(), 300 * CREDIT);
        agree(ann, eve, payer);

        JsonNode answer = admit(ann, fay.peerId());

        assertTrue(answer.path("waiting").asText().contains("waits for the sign-offs of"), answer::toString);
        agree(ann, eve, payer, fay);
        assertFalse(isFirm(eve, rival));
        bob = net.start("bob");
        cat = net.start("cat");
        TestNodes.await(() -> witnesses(bob).size() == 7);
        awaitFirm(first, ann, bob, cat, eve, fay, payer);
        agree(eve, ann, bob, cat, fay, payer);
        assertFalse(isFirm(eve, rival));
    }

    @Test
    void aSplitOfTheWitnessesLastsUntilTheCommandThatStatusNames() throws Exception {
        RunningNode cat = net.admitted("cat");
        RunningNode dan = net.admitted("dan");
        RunningNode payer = net.admitted("payer");
        agree(ann, bob, cat, dan, payer);
        copy("payer");
        stop(cat, dan);
        Hash first = payer.ledger().pay(bob.peerId(), 30 * CREDIT);
        TestNodes.await(() -> testimonies(ann, first) == 2);
        stop(ann, bob, payer);
        cat = net.start("cat");
        dan = net.start("dan");
        payer = net.start("payer-copy");
        Hash rival = payer.ledger().pay(cat.peerId(), 20 * CREDIT);
        RunningNode other = cat;
        TestNodes.await(() -> testimonies(other, rival) == 2);
        ann = net.start("ann");
        bob = net.start("bob");

        assertTrue(awaitWarning(ann, "testified for rivals").endsWith("Run \"omerta node witnesses --force\""));
        assertTrue(awaitWarning(payer, "testified for rivals").contains("Ask the steward"));
        agree(ann, bob, cat, dan, payer);
        assertFalse(isFirm(ann, first) || isFirm(ann, rival));

        net.ask(ann, "witnesses", "force", true);

        RunningNode copy = payer;
        TestNodes.await(() -> copy.ledger().read(own -> {
            Ledger firm = own.node().history().firm();
            return firm.balanceMicros(bob.peerId()) + firm.balanceMicros(other.peerId())
                    == 2 * GRANT_MICROS + 50 * CREDIT;
        }));
        assertEquals(List.of(), net.warnings(payer, "testified for rivals"));
        agree(payer, ann, bob, cat, dan);
    }

    private static long testimonies(RunningNode at, Hash payment) {
        return at.ledger().read(own -> {
            History history = own.node().history();
            Fact fact = history.fact(payment);
            return history.members().witnesses().stream()
                    .filter(witness -> fact != null && history.slots().hasTestified(witness, fact))
                    .count();
        });
    }

    /** The backup has the former key and steward. A member's notice brings the appointment, and the member's own follow of it. */
    @Test
    void aMemberThatIsRestoredFromBeforeAnAppointmentFollowsItAgain() throws Exception {
        RunningNode cat = net.admitted("cat");
        RunningNode dan = net.admitted("dan");
        agree(ann, bob, cat, dan);
        copy("dan");
        stop(ann);
        net.ask(bob, "rekey");
        for (RunningNode each : List.of(cat, dan)) {
            net.ask(each, "rekey", "key", net.invite(bob));
        }
        TestNodes.await(() -> bob.admissions().obstacle().isEmpty());
        admit(bob, CrashScript.PAYEE);
        agree(bob, cat, dan);
        stop(dan);

        RunningNode restored = net.start("dan-copy");

        agree(restored, bob, cat);
        assertEquals(Optional.of(bob.peerId()), restored.look(Peer::members).steward());
        assertEquals(GRANT_MICROS, net.balanceMicros(restored, CrashScript.PAYEE));
        TestNodes.await(() -> restored.folder().network().equals(bob.folder().network()));
    }

    @Test
    void aStewardThatIsRestoredFromBeforeItsHandoverLearnsOfItBeforeItActs() throws Exception {
        copy("ann");
        net.ask(ann, "handover", "peer", bob.peerId().toHex());
        TestNodes.await(() -> bob.admissions().obstacle().isEmpty());
        Hash payment = ann.ledger().pay(bob.peerId(), CREDIT);
        awaitFirm(payment, bob);
        stop(ann, bob);
        ann = net.start("ann-copy");
        assertThrows(NodeRefusedException.class, () -> admit(ann, CrashScript.PAYEE));

        bob = net.start("bob");

        awaitFirm(payment, ann);
        TestNodes.await(() -> net.warnings(ann, "").isEmpty());
        assertTrue(assertThrows(NodeRefusedException.class, () -> admit(ann, CrashScript.PAYEE))
                .getMessage()
                .contains("only the steward"));
        agree(ann, bob);
    }
}
