package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A steward's commands on whole peers of protocol v3. */
class StewardOnV3Test {
    private static Town admitted(int size) {
        Town town = Town.empty(size);
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(1, size)));
        town.run(5);
        return town;
    }

    private static void assertPaymentsBecomeFirm(Town town, Resident payer, Resident payee) {
        payer.pay(payee, CREDIT);
        town.run(11 * MINUTE);
        assertTrue(payee.ledger().firm().counts(payer.payments.get(payer.payments.size() - 1)));
    }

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
        Town town = admitted(4);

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
        assertPaymentsBecomeFirm(town, town.get(0), town.get(1));

        town.get(0).order(new MemberCommand.HandOver(town.get(1).id));
        town.run(5);
        town.get(1).order(new MemberCommand.Admit(town.ids(2, 3)));
        town.run(5);

        town.assertAgreement();
        assertEquals(town.ids(1, 2), town.get(2).witnesses());
        assertEquals(BALANCE + CREDIT, town.get(2).ledger().firm().freeMicros(town.get(1).id));
        assertPaymentsBecomeFirm(town, town.get(2), town.get(0));
    }

    @Test
    void anAppointedStewardKeepsTheGrantAndAllBalances() {
        Town town = admitted(3);
        assertPaymentsBecomeFirm(town, town.get(1), town.get(2));
        town.split(town.get(0));
        Appointment appointment = new Appointment(town.get(2).id, "second");

        town.get(1).order(new MemberCommand.Follow(appointment));
        town.get(2).order(new MemberCommand.Follow(appointment));
        town.get(2).restart();
        assertEquals(BALANCE + CREDIT, town.get(1).balanceOf(town.get(2)));
        town.get(2).order(new MemberCommand.Admit(town.ids(1, 2)));
        town.run(2 * MINUTE);

        assertEquals(town.ids(2, 3), town.get(1).witnesses());
        assertEquals(BALANCE, town.get(1).peer().members().grantMicros());
        assertEquals(BALANCE, town.get(1).balanceOf(town.get(0)));
        assertPaymentsBecomeFirm(town, town.get(1), town.get(2));
        assertEquals(BALANCE + 2 * CREDIT, town.get(1).balanceOf(town.get(2)));
    }

    @Test
    void aRestoredStewardPaysAtOnceButSignsNoListUntilItsOwnerConfirms() {
        Town town = admitted(3);
        Resident steward = town.get(0);
        Resident.Backup backup = steward.backup();
        town.split(town.get(2));

        steward.restore(backup);
        steward.pay(town.get(1), CREDIT);
        town.run(HOUR);
        steward.restart();
        steward.order(new MemberCommand.SetGrant(2 * BALANCE));

        assertEquals(town.ids(2, 3), steward.node().office().unheardPeers());
        assertTrue(steward.refusals.get(0).startsWith("this node was restored"));
        assertEquals(BALANCE + CREDIT, steward.balanceOf(town.get(1)));
        assertFalse(steward.ledger().firm().counts(steward.payments.get(0)));
        steward.order(new LedgerCommand.ConfirmRestore());
        assertTrue(steward.ledger().firm().counts(steward.payments.get(0)));
    }

    @Test
    void aRestoredStewardLearnsItsLaterListAndGoesOnOnceAllHaveAnswered() {
        Town town = admitted(4);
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
    void aListThatIsLostOnItsWayIsOfferedAgainAMinuteLater() {
        Town town = admitted(3);
        town.run(HOUR);
        town.isCut = (from, to) -> true;
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        town.run(30);
        town.isCut = (from, to) -> false;
        assertEquals(1, town.get(2).witnesses().size());

        town.run(31);

        assertEquals(town.ids(0, 3), town.get(2).witnesses());
    }

    @Test
    void aListThatWasLostWithARestoreIsNotRequestedForEver() {
        Town town = admitted(3);
        Resident steward = town.get(0);
        Resident.Backup backup = steward.backup();
        steward.order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        steward.restore(backup);
        town.run(10 * MINUTE);
        List<Resident> senders = new ArrayList<>();
        town.isLost = (from, frame) -> !Town.isOfLedger(frame) && !senders.add(from);

        town.run(HOUR);

        assertEquals(0, senders.size());
        town.residents.forEach(member -> assertEquals(town.ids(0, 1), member.witnesses()));
        steward.order(new MemberCommand.SetGrant(2 * BALANCE));
        town.run(5);
        assertEquals(2 * BALANCE, town.get(2).balanceOf(town.get(1)));
    }

    @Test
    void aListIsStillFetchedAfterItsRequestsWereLostForMinutes() {
        Town town = admitted(3);
        town.get(0).order(new MemberCommand.SetWitnesses(town.ids(1, 3)));
        town.isCut = (from, to) -> true;
        town.run(5 * MINUTE);
        town.isCut = (from, to) -> false;
        assertEquals(1, town.get(2).witnesses().size());

        town.run(61);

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
        Appointment appointment = new Appointment(town.get(3).id, "second");
        town.residents.forEach(each -> each.order(new MemberCommand.Follow(appointment)));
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

        steward.order(new MemberCommand.Admit(town.ids(5, 7)));

        assertEquals(
                town.ids(2, 5),
                steward.witnesses().subList(1, steward.witnesses().size()));
    }
}
