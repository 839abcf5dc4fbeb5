package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.wire.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A steward's commands on whole peers of protocol v3. */
class StewardOnV3Test {

    @Test
    void aNewcomerHasItsGrantAndItsVmWithinASecondOfItsAdmission() {
        Town town = Town.empty(3);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 2)));
        town.run(DAY);

        town.get(0).order(new MemberCommand.Admit(town.ids(2, 3)));
        List<Rental> rental = new ArrayList<>();
        town.after(400, () -> rental.add(town.get(2).rent(town.get(1), CREDIT)));
        town.run(1);

        assertTrue(rental.get(0).isRunning());
        assertEquals(BALANCE, town.get(1).balanceOf(town.get(0)));
    }

    @Test
    void admissionFillsTheWitnessesWithMembersThatHaveAGrantAndAreSeenMost() {
        Town town = Town.empty(6);
        Resident steward = town.get(0);
        town.split(town.get(1));
        town.run(HOUR);
        steward.order(new MemberCommand.SetGrant(BALANCE));
        steward.order(new MemberCommand.Admit(town.ids(2, 3), false));
        steward.order(new MemberCommand.Admit(town.ids(3, 5)));
        assertEquals(List.of(steward.id), steward.witnesses());

        steward.order(new MemberCommand.Admit(List.of(town.get(1).id, town.get(5).id)));
        town.run(5);

        assertEquals(
                new TreeSet<>(town.ids(3, 6)),
                new TreeSet<>(town.get(2).witnesses().subList(1, 4)));
        assertEquals(0, steward.balanceOf(town.get(2)));
        assertEquals(BALANCE, steward.balanceOf(town.get(1)));
    }

    @Test
    void theGrantRisesForEverybodyAndNeverFalls() {
        Town town = Town.admitted(4, 4);

        town.get(0).order(new MemberCommand.SetGrant(BALANCE - 1));
        town.get(0).order(new MemberCommand.SetGrant(2 * BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 4)));
        town.run(5);

        assertTrue(town.get(0).refusals.get(0).startsWith("the grant can only rise"));
        town.residents.forEach(member -> assertEquals(2 * BALANCE, town.get(3).balanceOf(member)));
    }

    @Test
    void onlyTheStewardNamesWitnessesAndOnlyListedOnes() {
        Town town = new Town(5, LedgerTerms.STANDARD).found(4, 1, setup -> setup);

        town.get(1).order(new MemberCommand.SetWitnesses(town.ids(1, 2)));
        town.get(1).order(new LedgerCommand.Grant(town.get(1).id, CREDIT));
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 5)));
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 4)));
        town.run(5);

        assertEquals(2, town.get(1).refusals.size());
        assertTrue(town.get(0).refusals.get(0).startsWith("a witness must be listed"));
        assertEquals(town.ids(0, 4), town.get(4).witnesses());
    }

    @Test
    void anExpelledWitnessIsReplacedAndKeepsItsMoney() {
        Town town = Town.founded(5, 4);

        town.get(0).order(new MemberCommand.Expel(town.ids(2, 3)));
        town.run(5);

        assertEquals(
                List.of(town.get(0).id, town.get(1).id, town.get(3).id, town.get(4).id),
                town.get(3).witnesses());
        assertEquals(BALANCE, town.get(3).balanceOf(town.get(2)));
        assertEquals(0, town.get(3).node().serving().memberSpareMicros(town.get(2).id));
    }

    @Test
    void aWitnessThatCannotBeReplacedLeavesNoWitnessesThatMustAllTestify() {
        for (boolean expels : List.of(true, false)) {
            Town town = Town.founded(4, 4);

            town.get(0)
                    .order(expels ? new MemberCommand.Expel(town.ids(2, 3)) : new MemberCommand.Remove(town.ids(2, 3)));
            town.run(5);

            assertEquals(town.ids(0, 1), town.get(3).witnesses());
        }
    }

    @Test
    void afterAHandoverTheSuccessorAdmitsAndAllMoneyStays() {
        Town town = Town.empty(3);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 2)));
        town.run(5);
        town.assertPaymentsBecomeFirm(town.get(0), town.get(1));

        town.get(0).order(new MemberCommand.HandOver(town.get(1).id));
        town.run(5);
        town.get(1).order(new MemberCommand.Admit(town.ids(2, 3)));
        town.run(5);

        town.assertAgreement();
        assertEquals(town.ids(1, 2), town.get(2).witnesses());
        assertEquals(BALANCE + CREDIT, town.get(2).ledger().firm().freeMicros(town.get(1).id));
        town.assertPaymentsBecomeFirm(town.get(2), town.get(0));
    }

    @Test
    void anAppointedStewardKeepsTheGrantAndAllBalances() {
        Town town = Town.admitted(3, 3);
        town.assertPaymentsBecomeFirm(town.get(1), town.get(2));
        town.split(town.get(0));

        town.get(2).order(new MemberCommand.Appoint("second", true));
        town.get(1).follow(town.get(2));
        town.get(2).restart();
        assertEquals(BALANCE + CREDIT, town.get(1).balanceOf(town.get(2)));
        town.run(2 * MINUTE);

        assertEquals(town.ids(2, 3), town.get(1).witnesses());
        assertEquals(BALANCE, town.get(1).peer().members().grantMicros());
        assertEquals(BALANCE, town.get(1).balanceOf(town.get(0)));
        town.assertPaymentsBecomeFirm(town.get(1), town.get(2));
        assertEquals(BALANCE + 2 * CREDIT, town.get(1).balanceOf(town.get(2)));
    }

    @Test
    void aRestoredStewardLearnsItsLaterAdmissionsAndGoesOn() {
        Town town = Town.admitted(4, 4);
        Resident steward = town.get(0);
        Resident.Backup backup = steward.backup();
        steward.order(new MemberCommand.SetGrant(2 * BALANCE));
        town.run(HOUR);

        steward.restore(backup);
        town.run(5);
        steward.order(new MemberCommand.SetGrant(3 * BALANCE));
        town.run(5);

        assertEquals(List.of(), steward.refusals);
        assertEquals(3 * BALANCE, town.get(2).balanceOf(town.get(3)));
        town.assertAgreement();
    }

    @Test
    void aTermThatIsLostOnItsWayIsAnnouncedWithinAMinute() {
        Town town = Town.admitted(3, 3);
        town.run(HOUR);
        town.isCut = (from, to) -> true;
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        town.run(20);
        town.isCut = (from, to) -> false;
        assertEquals(1, town.get(2).witnesses().size());

        town.run(41);

        assertEquals(town.ids(0, 3), town.get(2).witnesses());
    }

    @Test
    void aTermIsStillFetchedAfterItsAnnouncementsWereLostToo() {
        Town town = Town.admitted(3, 3);
        town.isCut = (from, to) -> true;
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        town.run(5 * MINUTE);
        town.isCut = (from, to) -> false;
        assertEquals(1, town.get(2).witnesses().size());

        town.run(DAY);

        assertEquals(town.ids(0, 3), town.get(2).witnesses());
    }

    @Test
    void aNewcomerHoldsNoFormerStewardsTermUnsealed() {
        int daily = 20;
        Town town = Town.empty(5);
        Resident newcomer = town.get(4);
        town.split(newcomer);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 3)));
        town.get(0).order(new MemberCommand.Admit(town.ids(3, 5), false));
        town.run(5);
        // The founder returns to office, and the last steward is appointed.
        for (int term = 0; term < 4; term++) {
            for (int day = 0; day < 15; day++) {
                for (int i = 0; i < daily; i++) {
                    town.get(i % 3).pay(town.get((i + 1) % 3), 1);
                }
                town.run(DAY);
            }
            if (term < 3) {
                town.get(term).order(new MemberCommand.HandOver(town.get((term + 1) % 3).id));
                town.run(5);
            }
        }
        town.get(3).order(new MemberCommand.Appoint("second", true));
        Stream.of(0, 1, 2, 4).forEach(index -> town.get(index).follow(town.get(3)));
        town.get(3)
                .order(new MemberCommand.Admit(
                        town.residents.stream().map(each -> each.id).toList(), false));
        town.run(2 * DAY);
        List<Integer> unsealed = new ArrayList<>();
        town.isLost = (from, frame) ->
                !unsealed.add(newcomer.node().history().slots().unsealed().size());

        town.heal();
        town.run(HOUR);

        town.assertAgreement();
        assertEquals(
                town.get(3).node().history().members(),
                newcomer.node().history().members());
        assertTrue(Collections.max(unsealed) <= 3 * daily, "at most " + Collections.max(unsealed) + " unsealed slots");
    }

    @Test
    void admissionLeavesOutAWitnessThatTheStewardHasRemoved() {
        Town town = Town.empty(7);
        Resident steward = town.get(0);
        steward.order(new MemberCommand.SetGrant(BALANCE));
        steward.order(new MemberCommand.Admit(town.ids(1, 4)));
        steward.order(new MemberCommand.Admit(town.ids(4, 5)));
        steward.order(new MemberCommand.SetWitnesses(town.ids(2, 5)));
        town.run(5);

        steward.order(new MemberCommand.Admit(town.ids(5, 7)));
        town.run(5);

        assertEquals(
                town.ids(2, 5),
                steward.witnesses().subList(1, steward.witnesses().size()));
    }

    @Test
    void admissionPassesOverMembersThatTheStewardHasNotSeenForTwoWeeks() {
        for (int days : List.of(13, 15)) {
            Town town = Town.admitted(5, 3);
            Resident steward = town.get(0);
            town.split(town.get(2));
            town.run((long) days * DAY);
            steward.restart();

            steward.order(new MemberCommand.Admit(town.ids(3, 4)));
            town.run(5);

            assertEquals(days < 14 ? 4 : 1, steward.witnesses().size(), days + " days");
            steward.order(new MemberCommand.Admit(town.ids(4, 5)));
            assertEquals(4, steward.witnesses().size());
            assertEquals(days < 14, steward.witnesses().contains(town.get(2).id));
        }
    }

    @Test
    void theTwoWeeksOfAMemberThatASuccessorHasNeverSeenBeginWithItsTerm() {
        Town town = Town.empty(4);
        Resident successor = town.get(1);
        town.split(town.get(2));
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, 3)));
        town.get(0).order(new MemberCommand.HandOver(successor.id));
        town.run(15 * DAY);

        successor.order(new MemberCommand.Admit(town.ids(3, 4)));

        assertTrue(successor.members().isListed(town.get(3).id));
        assertEquals(List.of(successor.id), successor.witnesses());
    }

    @Test
    void namingThePresentWitnessesSignsNothing() {
        Town town = Town.admitted(4, 4);
        Resident steward = town.get(0);
        Hash digest = steward.node().archive().digest();

        steward.order(new MemberCommand.SetWitnesses(steward.witnesses()));
        town.get(1).order(new MemberCommand.SetWitnesses(steward.witnesses()));

        assertEquals(digest, steward.node().archive().digest());
        assertEquals(List.of(), steward.refusals);
        assertTrue(town.get(1).refusals.get(0).startsWith("only the steward"));
    }

    @Test
    void aFounderAdmitsNobodyBeforeItHasSignedItsMemberList() {
        Town town = Town.empty(2);

        town.get(0).order(new MemberCommand.Admit(town.ids(1, 2)));

        assertTrue(town.get(0).refusals.get(0).startsWith("this node has no member list yet"));
    }
}
