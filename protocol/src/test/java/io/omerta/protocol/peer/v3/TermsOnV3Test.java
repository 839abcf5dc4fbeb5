package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A firm payment stays firm on whole peers when witnesses and steward change, and force is there exactly where it is needed. */
class TermsOnV3Test {
    private static final String NOT_NEEDED = "force is not needed";

    /** Peers 0 to 3 are the witnesses, in that order. The others that are listed have a grant too. */
    private static Town club(int size, int listed) {
        Town town = Town.admitted(size, 4);
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(0, 4)));
        town.run(5);
        town.ids(4, listed).forEach(member -> town.get(0).order(new LedgerCommand.Grant(member, BALANCE)));
        town.run(HOUR);
        assertEquals(town.ids(0, 4), town.get(3).witnesses());
        return town;
    }

    private static List<Obstacle> obstacles(Resident owner) {
        return List.copyOf(Obstacle.all(owner.node().history()).values());
    }

    private static Hash paid(Town town, Resident payer, Resident payee, long credits) {
        payer.pay(payee, credits * CREDIT);
        town.run(11 * MINUTE);
        return payer.payments.getLast();
    }

    private static void assertFirmEverywhere(Town town, Hash payment, long credits) {
        town.residents.forEach(each -> assertEquals(credits * CREDIT, each.firmMicros(payment), "peer " + each.index));
    }

    private static void assertRefused(Resident owner, String why) {
        assertEquals(1, owner.refusals.size(), owner.refusals::toString);
        String refusal = owner.refusals.removeFirst();
        assertTrue(refusal.startsWith(why), refusal);
    }

    // ---- Changes without force

    @Test
    void aStewardThatGoesBackToASnapshotKeepsTheAdmissionsAndRemovalsThatItHasForgotten() {
        Town town = Town.admitted(5, 2);
        Resident steward = town.get(0);
        Resident removed = town.get(4);
        steward.order(new MemberCommand.Admit(List.of(removed.id), false));
        Resident.Backup snapshot = steward.backup();
        town.split(town.get(3));
        steward.order(new MemberCommand.Admit(town.ids(2, 3)));
        steward.order(new MemberCommand.Remove(List.of(removed.id)));
        town.run(MINUTE);

        town.resplit(steward, town.get(3));
        steward.rollBack(snapshot);
        steward.order(new MemberCommand.Admit(town.ids(3, 4)));
        town.run(MINUTE);
        town.heal();
        town.run(MINUTE);
        steward.order(new MemberCommand.HandOver(town.get(1).id));
        town.run(MINUTE);

        town.assertSettled();
        assertEquals(List.of(), steward.refusals);
        assertEquals(Optional.of(town.get(1).id), removed.members().steward());
        assertEquals(Set.copyOf(town.ids(0, 4)), Set.copyOf(steward.members().listed()));
        town.ids(0, 4)
                .forEach(member -> assertEquals(BALANCE, removed.ledger().firm().freeMicros(member)));
    }

    @Test
    void anAppointmentKeepsASealedPaymentWhoseAdmissionTheApplicantHadMissed() {
        Town town = club(5, 4);
        Resident applicant = town.get(1);
        Resident payer = town.get(4);
        town.split(applicant);
        town.get(0).order(new MemberCommand.Admit(List.of(payer.id)));
        town.run(MINUTE);
        Hash payment = paid(town, payer, town.get(2), 60);
        town.run(2 * DAY);
        assertEquals(Set.of(), town.get(2).node().history().slots().unsealed());

        applicant.order(new MemberCommand.Appoint("second", false));
        town.resplit(town.get(0), payer);
        town.get(2).follow(applicant);
        town.run(DAY);
        assertEquals(Optional.of(town.get(0).id), applicant.members().steward(), "two of four have signed off");
        town.get(3).follow(applicant);
        town.run(MINUTE);

        for (Resident member : town.residents.subList(1, 4)) {
            assertEquals(applicant.id, member.node().history().members().steward());
            assertEquals(60 * CREDIT, member.firmMicros(payment));
            assertTrue(member.members().isListed(payer.id));
            assertEquals(town.ids(0, 1), member.members().expelled());
            assertEquals(List.of("first", "second"), member.members().keyIds());
        }
        town.assertPaymentsBecomeFirm(town.get(2), town.get(3));
    }

    @Test
    void aForcedAppointmentNamesTheAdmissionThatItHasCancelledAndAnotherRestoresThePayment() {
        Town town = Town.admitted(4, 3);
        Resident applicant = town.get(1);
        Resident payee = town.get(2);
        Resident payer = town.get(3);
        town.split(applicant);
        town.get(0).order(new LedgerCommand.Grant(payer.id, BALANCE));
        town.run(MINUTE);
        Hash payment = paid(town, payer, payee, 60);
        assertEquals(60 * CREDIT, payee.firmMicros(payment));

        applicant.order(new MemberCommand.Appoint("second", true));
        town.resplit(town.get(0), payer);
        payee.follow(applicant);
        town.run(HOUR);

        History history = applicant.node().history();
        assertEquals(
                List.of(payer.id),
                history.roll().cancelled().stream()
                        .map(act -> ((Fact.Admission) act).member())
                        .toList());
        assertEquals(60 * CREDIT, payee.ledger().readings().account(1, Map.of()).waitingMicros());
        applicant.order(new MemberCommand.Admit(List.of(payer.id)));
        town.run(HOUR);
        assertEquals(60 * CREDIT, payee.firmMicros(payment));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newWitnessesTakeOverOnlyWhenTheOldOnesHaveSignedOff(boolean handsOver) {
        Town town = club(7, 6);
        Resident steward = town.get(0);
        Resident payer = town.get(4);
        Resident.Backup backup = payer.backup();
        town.split(steward, town.get(5), town.get(6));
        Hash payment = paid(town, payer, town.get(1), 90);
        assertEquals(90 * CREDIT, town.get(1).firmMicros(payment));
        town.resplit(town.get(1), town.get(2), town.get(3));
        payer.restore(backup);
        Hash rival = paid(town, payer, town.get(5), 90);

        steward.order(handsOver ? new MemberCommand.HandOver(town.get(5).id) : new MemberCommand.Admit(town.ids(6, 7)));
        town.run(10 * DAY);

        assertEquals(town.ids(0, 4), town.get(5).witnesses());
        assertEquals(0, town.get(5).firmMicros(rival));
        assertEquals(
                town.ids(1, 4), Obstacle.ofSignOffs(steward.node().history()).missing());
        town.heal();
        town.run(2 * DAY);
        town.assertSettled();
        assertTrue(steward.witnesses().contains(town.get(5).id));
        assertFirmEverywhere(town, payment, 90);
        assertFirmEverywhere(town, rival, 0);
    }

    @Test
    void aSplitIsNeverSealedSoALiarCannotUndoTheQuorumThatItHasCompletedInSecret() {
        Town town = club(6, 6);
        Resident steward = town.get(0);
        Resident liar = town.get(3);
        Resident payee = town.get(4);
        Resident thief = town.get(5);
        Hash term = steward.node().history().offices().present().name();
        liar.order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        thief.order(new LedgerCommand.Abstain(Set.of(Role.PAYER)));
        town.split(steward);
        Hash payment = paid(town, thief, payee, 90);
        Statement rival = LongStream.iterate(0, millis -> millis + 1)
                .mapToObj(millis -> thief.author().payment(null, liar.id, 90 * CREDIT, millis))
                .filter(each -> each.id().compareTo(payment) < 0)
                .findFirst()
                .orElseThrow();
        steward.order(LedgerCommand.Publish.of(rival));
        steward.order(LedgerCommand.Publish.of(liar.author().testimony(term, List.of(rival.id()))));
        town.resplit(payee);
        payee.order(LedgerCommand.Publish.of(liar.author().testimony(term, List.of(payment))));
        assertEquals(90 * CREDIT, payee.firmMicros(payment));

        town.run(30 * DAY);
        assertEquals(List.of(new Obstacle(Obstacle.Kind.SPLIT, List.of())), obstacles(steward));
        town.heal();
        town.run(2 * DAY);

        town.assertSettled();
        assertFirmEverywhere(town, payment, 90);
    }

    // ---- Restores

    @Test
    void aTermIsLostWithAllThatItNamesAndItsRestoredStewardGoesOn() {
        Town town = Town.admitted(3, 2);
        Resident steward = town.get(0);
        Resident.Backup backup = steward.backup();
        town.split(steward);
        steward.order(new MemberCommand.Admit(town.ids(2, 3)));
        steward.order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        steward.restore(backup);
        town.heal();
        town.run(MINUTE);

        steward.order(new MemberCommand.SetGrant(2 * BALANCE));
        town.run(3 * DAY);

        town.assertSettled();
        assertEquals(List.of(), steward.refusals);
        assertEquals(town.ids(0, 1), town.get(1).witnesses());
        assertEquals(2 * BALANCE, town.get(2).balanceOf(town.get(1)));
        town.residents.forEach(each -> assertEquals(Map.of(), each.timers));
    }

    @Test
    void aLostSealReturnsBesideNoRivalAlsoAfterAHandover() {
        Town town = club(6, 6);
        Resident steward = town.get(0);
        Resident payer = town.get(4);
        Resident keeper = town.get(5);
        Resident.Backup ofSteward = steward.backup();
        Resident.Backup ofPayer = payer.backup();
        steward.order(new LedgerCommand.Abstain(Set.of(Role.STEWARD)));
        Hash payment = paid(town, payer, town.get(1), 90);
        town.split(steward, keeper);
        steward.order(new LedgerCommand.Abstain(Set.of()));
        town.run(DAY);
        assertEquals(Set.of(), keeper.node().history().slots().unsealed());

        town.resplit(steward, payer);
        steward.rollBack(ofSteward);
        payer.rollBack(ofPayer);
        paid(town, payer, steward, 90);
        steward.order(new MemberCommand.HandOver(town.get(2).id));
        town.run(5 * DAY);
        town.heal();
        town.run(2 * DAY);

        town.assertSettled();
        assertFirmEverywhere(town, payment, 90);
    }

    @Test
    void aMemberThatIsRestoredFromBeforeAnAppointmentFollowsItAgainByItself() {
        Town town = Town.admitted(3, 3);
        Resident applicant = town.get(1);
        Resident member = town.get(2);
        Resident.Backup backup = member.backup();
        town.split(town.get(0));
        applicant.order(new MemberCommand.Appoint("second", true));
        member.follow(applicant);
        town.run(HOUR);

        member.restore(backup);
        town.run(MINUTE);
        assertEquals(applicant.members().keyIds(), member.members().keyIds());
        town.assertPaymentsBecomeFirm(member, applicant);

        member.loseHistory();
        town.run(MINUTE);
        assertEquals(Optional.of(applicant.id), member.members().steward());
        town.assertPaymentsBecomeFirm(applicant, member);
    }

    @Test
    void aRestoredStewardWithOtherWitnessesWaitsForOnePeerOnly() {
        Town town = club(5, 5);
        Resident steward = town.get(0);
        Resident gone = town.get(4);
        town.split(steward);
        steward.restore(steward.backup());
        steward.order(new MemberCommand.Remove(List.of(gone.id)));
        assertRefused(steward, "this node was restored");

        town.resplit(gone, town.get(3));
        town.run(5);
        steward.order(new MemberCommand.Remove(List.of(gone.id)));
        town.assertPaymentsBecomeFirm(town.get(1), town.get(2));
        town.run(2 * DAY);

        assertFalse(town.get(1).members().isListed(gone.id));
        assertEquals(Set.of(), town.get(1).node().history().slots().unsealed());
        assertFalse(steward.ledger().needsForce());
    }

    @Test
    void forceEndsTheWaitForAWitnessThatIsBoundByASignOffWhoseMoneyIsLost() {
        Town town = club(5, 5);
        Resident steward = town.get(0);
        List<Hash> lost = List.of(Hash.ofWords(9, 9, 9, 9));
        Hash present = steward.node().history().offices().present().id();
        Fact.Needs needs = new Fact.Needs(List.of(), lost);
        Statement term = steward.author().term(present, town.ids(0, 1), false, null, List.of(), needs);
        steward.order(LedgerCommand.Publish.of(term));
        steward.order(LedgerCommand.Publish.of(steward.author().signOff(term.id(), List.of(), true, needs)));
        town.split(town.get(3));
        Hash payment = paid(town, town.get(1), town.get(2), 1);

        assertEquals(List.of(new Obstacle(Obstacle.Kind.TESTIMONY, town.ids(3, 4))), obstacles(steward));
        assertEquals(List.of(steward.id), steward.node().history().strandedWitnesses());
        assertTrue(steward.ledger().needsForce());

        steward.order(new MemberCommand.SetWitnesses(town.ids(0, 4), List.of(), true));
        town.run(HOUR);
        assertEquals(CREDIT, town.get(2).firmMicros(payment));
    }

    @Test
    void aRestoredSoleWitnessPaysAdmitsAndRemovesButDecidesNothingUntilAllHaveAnsweredOrItForces() {
        Town town = Town.admitted(4, 3);
        Resident steward = town.get(0);
        Resident gone = town.get(2);
        town.split(gone);
        steward.restore(steward.backup());
        Hash payment = paid(town, steward, town.get(1), 1);

        steward.order(new MemberCommand.Remove(List.of(gone.id)));
        steward.order(new MemberCommand.Admit(town.ids(3, 4)));
        town.run(30 * DAY);
        steward.restart();
        town.run(HOUR);

        assertEquals(steward.members().listed(), town.get(1).members().listed());
        assertEquals(BALANCE, town.get(1).balanceOf(town.get(3)));
        assertEquals(List.of(gone.id), steward.node().office().unheardPeers());
        assertEquals(0, town.get(1).firmMicros(payment));
        steward.force(List.of());
        town.run(5);
        assertEquals(List.of(), steward.refusals);
        assertEquals(CREDIT, town.get(1).firmMicros(payment));
        assertEquals(List.of(), obstacles(town.get(1)));
    }

    // ---- Force

    @Test
    void forceIsRefusedWhileAQuorumIsThere() {
        Town sole = Town.admitted(3, 3);
        sole.split(sole.get(0));
        sole.get(0).force(sole.ids(1, 3));
        assertRefused(sole.get(0), NOT_NEEDED);

        Town town = club(5, 5);
        town.split(town.get(3));
        town.get(4).pay(town.get(1), CREDIT);
        town.run(20 * DAY);
        town.get(0).force(town.ids(1, 2));
        assertRefused(town.get(0), NOT_NEEDED);

        town.resplit(town.get(0));
        for (Resident applicant : List.of(town.get(1), town.get(4))) {
            applicant.order(new MemberCommand.Appoint("second", true));
            assertRefused(applicant, NOT_NEEDED);
        }
    }

    @Test
    void oneWitnessThatAsksToBeAppointedIsNoReasonForForce() {
        Town town = club(5, 5);
        Resident steward = town.get(0);
        town.get(3).order(new MemberCommand.Appoint("second", false));
        town.run(MINUTE);
        List<PeerId> next = List.of(steward.id, town.get(1).id, town.get(2).id, town.get(4).id);

        steward.force(next);
        assertRefused(steward, NOT_NEEDED);
        steward.order(new MemberCommand.SetWitnesses(next));
        town.run(MINUTE);

        town.assertSettled();
        assertEquals(next, town.get(3).witnesses());
    }

    @Test
    void onlyTheStewardForcesWitnesses() {
        Town town = club(4, 4);
        town.split(town.get(1));

        town.get(1).force(List.of());

        assertRefused(town.get(1), "only the steward");
    }

    @Test
    void forceReplacesWitnessesThatHaveLeftWithOrWithoutATermThatWaits() {
        for (boolean asksFirst : List.of(false, true)) {
            Town town = club(4, 4);
            Resident steward = town.get(0);
            town.split(town.get(2), town.get(3));
            Hash payment = paid(town, town.get(1), steward, 5);
            if (asksFirst) {
                steward.order(new MemberCommand.SetWitnesses(List.of()));
                steward.order(new MemberCommand.SetWitnesses(town.ids(1, 2)));
                assertRefused(steward, "its last term still waits");
            }

            steward.force(List.of());
            town.run(MINUTE);

            assertEquals(5 * CREDIT, town.get(1).firmMicros(payment));
            town.heal();
            town.run(HOUR);
            town.assertSettled();
            assertTrue(town.get(3).node().history().offices().present().isForced());
        }
    }

    @Test
    void forceReplacesWitnessesThatAreConnectedAndSignNothing() {
        for (boolean asksFirst : List.of(false, true)) {
            Town town = club(4, 4);
            Resident steward = town.get(0);
            town.residents.subList(2, 4).forEach(each -> each.order(new LedgerCommand.Abstain(Set.of(Role.WITNESS))));
            Hash payment = paid(town, town.get(1), steward, 5);
            assertFalse(steward.ledger().needsForce());
            if (asksFirst) {
                steward.order(new MemberCommand.SetWitnesses(List.of()));
            }
            town.run(asksFirst ? MINUTE : 14 * DAY);

            steward.force(List.of());
            town.run(MINUTE);

            town.assertSettled();
            assertFirmEverywhere(town, payment, 5);
        }
    }

    /** Nobody lies: a restored member divides the witnesses two to one, and the fourth has left. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noTimerEndsASplitButOneForcedTermDoes(boolean asksFirst) {
        Town town = club(5, 5);
        Resident steward = town.get(0);
        Resident gone = town.get(3);
        Resident payer = town.get(4);
        Resident.Backup backup = payer.backup();
        gone.order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.split(town.get(2));

        paid(town, payer, town.get(1), 3);
        town.resplit(payer, town.get(2));
        payer.restore(backup);
        paid(town, payer, town.get(2), 4);
        town.resplit(gone);
        town.run(10 * DAY);
        paid(town, payer, town.get(1), 5);
        List<PeerId> next = List.of(steward.id, town.get(1).id, town.get(2).id, payer.id);
        if (asksFirst) {
            steward.order(new MemberCommand.SetWitnesses(next));
        }
        town.run(30 * DAY);

        Obstacle split = asksFirst
                ? new Obstacle(Obstacle.Kind.SPLIT, List.of())
                : new Obstacle(Obstacle.Kind.TESTIMONY, List.of(gone.id));
        assertEquals(List.of(split), obstacles(payer));
        payer.payments.forEach(payment -> assertEquals(0, steward.firmMicros(payment)));
        steward.force(next);
        town.run(HOUR);

        assertEquals(List.of(), steward.refusals);
        assertEquals(
                List.of(3 * CREDIT, 4 * CREDIT, 5 * CREDIT),
                payer.payments.stream().map(town.get(1)::firmMicros).toList());
    }

    @Test
    void forceEndsATermWhoseWitnessesHaveSignedOffForDifferentSuccessors() {
        Town town = club(5, 5);
        Resident steward = town.get(0);
        town.split(town.get(2), town.get(3));
        town.get(2).order(new MemberCommand.Appoint("second", false));
        town.get(3).follow(town.get(2));
        steward.order(new MemberCommand.HandOver(town.get(1).id));
        town.run(MINUTE);
        town.heal();
        Hash payment = paid(town, town.get(4), steward, 5);
        town.run(30 * DAY);
        assertEquals(List.of(new Obstacle(Obstacle.Kind.DIVIDED, List.of())), obstacles(town.get(4)));

        steward.force(town.ids(1, 4));
        town.run(HOUR);

        town.assertSettled();
        assertFirmEverywhere(town, payment, 5);
    }

    @Test
    void aSoleWitnessThatHasDiedIsReplacedOnlyByForceAlsoIfItWasAboutToTakeOver() {
        for (boolean isSuccessor : List.of(false, true)) {
            Town town = Town.admitted(3, 3);
            Resident dead = town.get(isSuccessor ? 1 : 0);
            Resident member = town.get(isSuccessor ? 0 : 1);
            Resident applicant = town.get(2);
            town.split(dead);
            town.get(0).order(new MemberCommand.HandOver(dead.id));
            Hash payment = paid(town, member, applicant, 5);

            applicant.order(new MemberCommand.Appoint("second", false));
            member.follow(applicant);
            town.run(30 * DAY);
            assertEquals(0, applicant.firmMicros(payment));
            applicant.order(new MemberCommand.Appoint("third", true));
            member.follow(applicant);
            town.run(HOUR);

            assertEquals(5 * CREDIT, member.firmMicros(payment));
            assertEquals(List.of("first", "third"), member.members().keyIds());
        }
    }

    @Test
    void forceEndsTheWaitForPaymentsThatASignOffNamesAndNobodyHas() {
        Town town = Town.admitted(3, 3);
        Resident steward = town.get(0);
        Resident successor = town.get(1);
        town.split(steward);
        paid(town, steward, successor, 5);
        steward.order(new MemberCommand.HandOver(successor.id));
        successor.order(new MemberCommand.Notice(
                steward.id, steward.node().memberships().notice()));
        town.run(30 * DAY);
        assertTrue(town.get(2).node().office().lags());

        successor.order(new MemberCommand.Appoint("second", true));
        town.get(2).follow(successor);
        town.run(MINUTE);

        assertEquals(List.of(), successor.refusals);
        town.assertPaymentsBecomeFirm(town.get(2), successor);
        successor.order(new MemberCommand.SetGrant(2 * BALANCE));
        town.run(MINUTE);
        assertEquals(2 * BALANCE + CREDIT, town.get(2).balanceOf(successor));
    }

    @Test
    void aRestoredFounderWithoutMembersGoesOnByForce() {
        Town town = Town.admitted(2, 1);
        Resident steward = town.get(0);
        town.split(steward);
        steward.loseHistory();
        steward.order(new MemberCommand.Admit(town.ids(1, 2)));
        assertRefused(steward, "this node was restored");

        steward.force(List.of());
        steward.order(new MemberCommand.Admit(town.ids(1, 2)));
        town.heal();
        town.run(MINUTE);

        town.assertSettled();
        town.assertPaymentsBecomeFirm(town.get(1), steward);
    }
}
