package io.omerta.cli.node;

import static io.omerta.cli.node.LocalNetwork.GRANT_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each wait of the offices on live nodes, ended by the command that {@code status} names. */
@Timeout(600)
class WaysOutIT {
    @TempDir
    private Path temporary;

    private LocalNetwork network;

    @BeforeEach
    void open() throws IOException {
        network = new LocalNetwork(temporary);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void aStewardThatGoesBackToASnapshotKeepsWhatItHasForgottenAndGoesOn() throws Exception {
        network.foundWith("ann", "bob", "eve");
        network.join("cat", "ann");
        network.join("dan", "ann");
        Path snapshot = network.snapshot("ann");
        network.stopAll("dan", "eve");
        network.start("ann");
        network.run("ann", "admit", "--undo", network.key("eve")).succeeded();
        network.admit("ann", "cat");
        network.close();
        network.rollBack("ann", snapshot);
        network.startAll("ann", "dan");
        network.admit("ann", "dan");

        network.start("bob");

        awaitListed("ann", "bob", "cat", "dan");
        WayOut.of(network, "dan", "no members any more").follow();
        network.run("ann", "handover", network.key("bob")).succeeded();
        network.awaitSteward("bob", "ann", "bob", "dan");
        payFirmly("dan", "bob", 5, "325");
        network.awaitBalance("cat", GRANT_MICROS, "ann", "bob", "dan");
    }

    @Test
    void anAppointmentByAMemberThatHasMissedAnAdmissionKeepsItsPayment() throws Exception {
        network.foundWith("ann", "bob", "dan", "eve");
        network.stop("bob");
        payFromANewMember();
        network.close();
        network.start("bob");

        LocalNetwork.Result asked = network.run("bob", "rekey");
        assertTrue(asked.field("waiting").contains("waits for the sign-offs of"));
        assertTrue(asked.field("will expel").startsWith(network.shortId("ann")));
        network.run("bob", "rekey").refused("until over two thirds of the witnesses have run");
        network.startAll("dan", "eve");
        for (String member : List.of("dan", "eve")) {
            WayOut.of(network, member, "signed off for").followWith(network.invite("bob"));
        }

        awaitListed("bob", "cat", "dan", "eve");
        payFirmly("eve", "dan", 1, "381");
    }

    @Test
    void aForcedAppointmentNamesTheAdmissionAndTheRemovalThatItHasCancelled() throws Exception {
        network.foundWith("ann", "bob", "dan", "eve");
        network.run("ann", "witnesses", network.key("ann")).succeeded();
        network.await(
                "one witness",
                () -> network.ask("bob", "witnesses").path("witnesses").size() == 1);
        network.stopAll("bob", "eve");
        network.run("ann", "expel", network.key("eve")).succeeded();
        payFromANewMember();
        network.await(
                "cat has the former key",
                () -> Files.exists(network.folder("cat").root().resolve("network.key.revoked")));
        network.close();
        network.start("bob");
        network.run("bob", "rekey").refused("omerta node rekey --force");
        assertTrue(
                network.run("bob", "rekey", "--force").err().contains("that this node has not received are cancelled"));
        network.start("dan");
        WayOut.of(network, "dan", "another term").followWith(network.invite("bob"));

        WayOut.of(network, "dan", "cancelled the admission of " + network.shortId("cat") + ", so a payment waits")
                .follow();
        WayOut.of(network, "dan", "cancelled the removal of " + network.shortId("eve"))
                .follow();

        awaitListed("bob", "cat", "dan");
        network.await(
                "dan has the new key",
                () -> network.folder("dan")
                        .network()
                        .equals(network.folder("bob").network()));
        network.launch("eve");
        network.awaitWarning("eve", "another term");
        for (String member : List.of("bob", "dan")) {
            assertEquals("1", network.run(member, "status").field("peers connected"));
        }
        network.await(
                "eve's links have ended",
                () -> network.ask("eve", "status").path("peers_connected").asInt() == 0);
        network.stop("eve");
        network.start("cat");
        WayOut.of(network, "cat", "another term").followWith(network.invite("dan"));
        payFirmly("cat", "dan", 1, "381");
    }

    @Test
    void aContestThatOnlyAnAbsentWitnessCouldDecideEndsWithOneCommand() throws Exception {
        payTwiceInOneSlot("cat");

        WayOut.of(network, "eve", "only " + network.shortId("dan") + " can still decide")
                .follow();

        payFirmly("eve", "bob", 5, "328");
        assertEquals("324", network.credits("cat", "firm"));
    }

    @Test
    void twoWitnessesAgainstTwoWaitForForceAndForNoTimer() throws Exception {
        payTwiceInOneSlot("cat", "dan");
        network.awaitWarning("eve", "none has a quorum");
        network.skip(Duration.ofDays(5));
        network.pass(Duration.ofMinutes(1));
        assertEquals("320 320", network.credits("bob", "firm") + " " + network.credits("cat", "firm"));

        WayOut.of(network, "eve", "none has a quorum").follow();

        payFirmly("eve", "bob", 5, "328");
        assertEquals("324", network.credits("cat", "firm"));
    }

    @Test
    void witnessesThatHaveLeftAreReplacedOnlyByForce() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        network.run("ann", "witnesses", "--force").refused("not needed");
        network.run("bob", "rekey", "--force").refused("not needed");
        network.stopAll("cat", "dan");

        String wait = network.run("ann", "witnesses", "--replace", network.key("cat"), network.key("dan"))
                .field("waiting");

        assertTrue(wait.contains(network.shortId("cat")) && wait.contains(network.shortId("dan")), wait);
        network.run("ann", "handover", network.key("bob")).refused("nothing was handed over", "witnesses --force");
        network.awaitWarning("bob", "waits for the sign-offs");
        network.run("bob", "rekey").refused("sign off only once", "omerta node rekey --force");
        WayOut.of(network, "bob", "If they have left for good").follow();
        payFirmly("ann", "bob", 5, "325");
    }

    @Test
    void forcePastAHandoverSaysSoAndBarsNoWitnessThatWasThere() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        network.stopAll("cat", "dan");
        network.run("ann", "handover", network.key("bob")).succeeded();
        network.await(
                "bob's sign-off",
                () -> !network.warnings("ann").contains("of " + network.shortId("bob"))
                        && !network.warnings("ann").contains(", " + network.shortId("bob")));

        String warning =
                WayOut.of(network, "ann", "If they have left for good").follow().err();

        assertTrue(warning.contains("run \"omerta node handover " + network.shortId("bob") + "\" again"), warning);
        assertEquals(
                Set.of(network.id("cat"), network.id("dan")),
                network.running("ann").look(peer -> Set.copyOf(peer.ledger().removedWitnesses())));
    }

    @Test
    void anExpelledWitnessIsReplacedOnceAThirdSignOffComes() throws Exception {
        network.foundWith("ann", "bob", "lap", "eve");
        network.stopAll("lap", "eve");

        String wait = network.run("ann", "expel", network.key("eve")).field("waiting");

        assertTrue(wait.contains(network.shortId("lap")), wait);
        network.start("lap");
        payFirmly("lap", "bob", 5, "325");
    }

    @Test
    void aSuccessorThatDiesBeforeItOpensItsTermIsReplacedWithoutForce() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        network.stopAll("cat", "dan");
        assertTrue(network.run("ann", "handover", network.key("bob"))
                .field("waiting")
                .startsWith("the handover to"));
        network.await(
                "two sign-offs",
                () -> network.read(
                                "ann",
                                history -> history.offices()
                                        .signOffsIn(history.offices().present())
                                        .size())
                        == 2);
        network.stop("bob");
        network.startAll("cat", "dan");

        WayOut appointment = WayOut.of(network, "cat", "has not opened its term");
        assertEquals(List.of("rekey"), appointment.words());
        appointment.follow();
        for (String member : List.of("ann", "dan")) {
            WayOut.of(network, member, "signed off for").followWith(network.invite("cat"));
        }

        awaitListed("ann", "cat", "dan");
        payFirmly("ann", "dan", 5, "325");
    }

    @Test
    void threeAppointmentsThatCrossEndWhenOneIsForced() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        network.close();
        for (String member : List.of("bob", "cat", "dan")) {
            network.start(member);
            network.run(member, "rekey").succeeded();
            network.stop(member);
        }
        network.startAll("bob", "cat", "dan");
        network.awaitWarning("cat", "signed off for different terms");

        WayOut.of(network, "cat", "Without the steward").follow();
        for (String member : List.of("bob", "dan")) {
            WayOut.of(network, member, "another term").followWith(network.invite("cat"));
        }

        awaitListed("bob", "cat", "dan");
        payFirmly("bob", "dan", 5, "325");
    }

    @Test
    void anInviteFromBeforeAnAppointmentIsTakenOnlyByForce() throws Exception {
        network.foundWith("ann", "bob", "dan", "eve");
        network.run("ann", "witnesses", network.key("ann")).succeeded();
        network.await(
                "one witness",
                () -> network.ask("bob", "witnesses").path("witnesses").size() == 1);
        network.stop("ann");
        network.run("bob", "rekey", "--force").succeeded();
        network.run("dan", "rekey", network.invite("bob")).succeeded();
        network.awaitSteward("bob", "bob", "dan");
        Thread.sleep(1_000); // an invite's time is in seconds, and this one is to be the newer

        network.run("dan", "rekey", network.invite("eve")).refused("can undo all that has become firm since");
        network.run("dan", "rekey", "--force", network.invite("bob")).refused("needs no --force");
        network.awaitSteward("bob", "dan");

        network.run("dan", "rekey", "--force", network.invite("eve")).succeeded();
        network.awaitSteward("ann", "dan");
    }

    @Test
    void anAppointmentThatNobodyFollowsIsWithdrawn() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan", "eve");
        network.run("bob", "rekey").succeeded();
        network.run("eve", "rekey", network.invite("bob")).succeeded();

        WayOut.of(network, "bob", "To keep the steward").followWith(network.invite("ann"));
        network.awaitWarning("bob", "testify no more: this node");
        network.awaitWarning("cat", "testify no more: " + network.shortId("bob"));
        WayOut.of(network, "cat", "If not").follow();

        payFirmly("bob", "dan", 5, "325");
    }

    @Test
    void anAppointmentThatHalfOfTheWitnessesFollowIsEndedByTheSteward() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        network.run("bob", "rekey").succeeded();
        network.run("cat", "rekey", network.invite("bob")).succeeded();
        network.awaitWarning("dan", "so nothing becomes firm here");

        WayOut.of(network, "dan", "If not").follow();

        payFirmly("bob", "dan", 5, "325");
    }

    @Test
    void aStewardThatAThiefHasExpelledNamesTheMembersThatTurnItAway() throws Exception {
        network.foundWith("ann", "bob", "cat");
        network.stop("bob");
        String key = network.run("ann", "expel", network.key("bob")).field("network");
        network.await(
                "the thief's key",
                () -> network.run("cat", "status").field("network").equals(key));
        network.close();
        network.start("bob");
        network.run("bob", "rekey", "--force").succeeded();
        network.launch("cat");

        WayOut.of(network, "bob", "turn this node away: " + network.shortId("cat"))
                .on("cat")
                .followWith(network.invite("bob"));

        awaitListed("bob", "cat");
        payFirmly("bob", "cat", 5, "325");
    }

    @Test
    void aRestoredWitnessSaysThatItWaitsForAMember() throws Exception {
        network.foundWith("ann", "bob", "cat", "dan");
        String backup = temporary.resolve("backup").toString();
        network.run("bob", "backup", backup).succeeded();
        network.close();
        network.loseDisk("bob");
        network.run("bob", "restore", backup).succeeded();
        network.start("bob");
        network.awaitWarning("bob", "testifies only once a member has answered");

        network.startAll("cat", "dan");

        payFirmly("cat", "dan", 5, "325");
    }

    /** Cat is admitted and pays Dan 60 credits, which become firm. */
    private void payFromANewMember() throws Exception {
        network.join("cat", "ann");
        network.admit("ann", "cat");
        network.run("cat", "pay", network.key("dan"), "60").succeeded();
        network.passUntil("a firm payment", () -> network.credits("dan", "firm").equals("380"));
    }

    /** Eve pays Bob before Ann and Bob, goes back to a snapshot, and pays Cat before some other witnesses. */
    private void payTwiceInOneSlot(String... others) throws Exception {
        network.foundWith("ann", "bob", "cat", "dan", "eve");
        network.await("a firm grant", () -> network.credits("eve", "firm").equals("320"));
        Path snapshot = network.snapshot("eve");
        network.stopAll("cat", "dan");
        network.start("eve");
        payBefore("bob", "3", 2);
        network.close();
        network.rollBack("eve", snapshot);
        network.startAll(others);
        network.start("eve");
        payBefore("cat", "4", others.length);
        network.startAll("ann", "bob");
    }

    private void payBefore(String payee, String credits, int witnesses) throws InterruptedException {
        network.run("eve", "pay", network.key(payee), credits).succeeded();
        network.passUntil(
                "testimony",
                () -> Collections.frequency(network.ask(payee, "witnesses").findValuesAsText("slots_behind"), "1")
                        == 4 - witnesses);
    }

    /** Afterwards nothing waits, and all have one key and the ledgers of the checker. */
    private void payFirmly(String payer, String payee, int credits, String firmCredits) throws Exception {
        network.run(payer, "pay", network.key(payee), Integer.toString(credits)).succeeded();
        network.passUntil(
                payee + " has " + firmCredits + " firm",
                () -> network.credits(payee, "firm").equals(firmCredits));
        JsonNode ledger = network.checkedHistory(payee).path("ledger");
        for (String member : network.names()) {
            network.awaitNoWarning(member);
            network.await(
                    member + " agrees",
                    () -> network.exported(member).path("ledger").equals(ledger)
                            && network.folder(member)
                                    .network()
                                    .equals(network.folder(payee).network()));
        }
    }

    private void awaitListed(String... members) throws InterruptedException {
        List<PeerId> expected = Stream.of(members).map(network::id).sorted().toList();
        for (String member : network.names()) {
            network.await(
                    member + " lists " + List.of(members),
                    () -> network.read(member, history -> history.roll().listed())
                            .equals(expected));
        }
    }
}
