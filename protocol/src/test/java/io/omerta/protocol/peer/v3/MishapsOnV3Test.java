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
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Whole peers of protocol v3 that are restored, sleep long, get a term before its statements, or have a wrong clock. */
class MishapsOnV3Test {
    private static final long YEAR_MILLIS = 365_000L * DAY;

    private static void admit(Town town, int from, int to) {
        town.get(0).order(new MemberCommand.SetGrant(BALANCE));
        town.get(0).order(new MemberCommand.Admit(town.ids(from, to)));
        town.run(5);
    }

    /** A payment that wins its slot against another unless testimony or a seal says otherwise. */
    private static Statement rival(Resident payer, Hash previous, Resident payee, Hash other) {
        return LongStream.iterate(0, millis -> millis + 1)
                .mapToObj(millis -> payer.author().payment(previous, payee.id, 90 * CREDIT, millis))
                .filter(payment -> payment.id().compareTo(other) < 0)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRestoredSoleWitnessHasItsHostLinkItToAllMembersAFewAtATime() {
        Town town = Town.founded(36, 1);
        Resident steward = town.get(0);

        steward.restore(steward.backup());
        town.get(3).pay(town.get(4), CREDIT);
        for (int round = 0; round < 3; round++) {
            town.run(MINUTE);
            assertEquals(0, town.get(4).firmMicros(town.get(3).payments.get(0)));
            town.linkNeeded(steward);
        }
        town.run(MINUTE);

        assertEquals(List.of(), steward.ledger().neededPeers());
        assertEquals(CREDIT, town.get(4).firmMicros(town.get(3).payments.get(0)));
    }

    @Test
    void aRestoredSoleWitnessIsIdleWhileAMemberIsAbsentAndGoesOnOnceItHasAnswered() {
        Town town = Town.founded(6, 1);
        Resident steward = town.get(0);
        town.split(town.get(3));
        steward.restore(steward.backup());
        town.linkNeeded(steward);
        town.run(3 * DAY);
        long sent = steward.ledger().messagesSent();

        town.run(10 * HOUR);
        assertEquals(town.ids(3, 4), steward.ledger().neededPeers());
        assertEquals(sent, steward.ledger().messagesSent());
        town.heal();
        town.linkNeeded(steward);
        town.run(3 * DAY);

        assertEquals(List.of(), steward.node().office().unheardPeers());
        assertEquals(Map.of(), steward.timers);
    }

    @Test
    void aRestoredStewardWaitsForMembersThatItsBackupDoesNotKnowAndSoKeepsTheirFirmPayments() {
        for (boolean knowsNobody : List.of(false, true)) {
            Town town = Town.empty(3);
            Resident steward = town.get(0);
            Resident cheat = town.get(1);
            Resident payee = town.get(2);
            Resident.Backup first = steward.backup();
            admit(town, 1, 2);
            Resident.Backup backup = knowsNobody ? first : steward.backup();
            admit(town, 2, 3);
            cheat.pay(payee, CREDIT);
            town.run(HOUR);
            cheat.order(new LedgerCommand.Abstain(Set.of(Role.PAYER)));
            town.split(cheat);
            Statement payment = cheat.author().payment(cheat.payments.get(0), payee.id, 90 * CREDIT, town.nowMillis);
            payee.order(LedgerCommand.Publish.of(payment));
            town.run(MINUTE);
            assertTrue(payee.ledger().firm().counts(payment.id()));

            town.split(payee);
            cheat.order(LedgerCommand.Publish.of(rival(cheat, cheat.payments.get(0), cheat, payment.id())));
            steward.restore(backup);
            town.run(2 * DAY);
            town.heal();
            town.run(2 * DAY);

            assertTrue(payee.ledger().firm().counts(payment.id()), "the backup knows nobody: " + knowsNobody);
            assertEquals(List.of(), steward.node().office().unheardPeers());
            town.assertAgreement();
        }
    }

    @Test
    void aForcedAppointmentKeepsWhatItKnowsTheFormerWitnessesToHaveDecided() {
        Town town = Town.empty(3);
        Resident cheat = town.get(1);
        Resident successor = town.get(2);
        admit(town, 1, 3);
        cheat.order(new LedgerCommand.Abstain(Set.of(Role.PAYER)));
        cheat.pay(successor, CREDIT);
        town.run(HOUR);
        cheat.pay(successor, 90 * CREDIT);
        town.run(HOUR);
        Hash payment = cheat.payments.get(1);
        town.split(town.get(0));
        cheat.order(LedgerCommand.Publish.of(rival(cheat, cheat.payments.get(0), cheat, payment)));
        town.run(MINUTE);
        assertTrue(successor.ledger().firm().counts(payment));

        successor.order(new MemberCommand.Appoint("second", true));
        cheat.follow(successor);
        town.run(HOUR);

        assertEquals(List.of(successor.id), cheat.witnesses());
        assertTrue(successor.ledger().firm().counts(payment));
        assertTrue(cheat.ledger().firm().counts(payment));
    }

    @Test
    void aSuccessorWhoseTermHasOvertakenItsSealsKnowsTheMembersAndActsOnceItHasTheRest() {
        Town town = Town.admitted(4, 2);
        Resident successor = town.get(1);
        town.split(successor);
        town.get(0).pay(town.get(2), CREDIT);
        admit(town, 2, 3);
        town.get(0).order(new MemberCommand.HandOver(successor.id));

        successor.order(new MemberCommand.Notice(
                town.get(0).id, town.get(0).node().memberships().notice()));
        successor.order(new MemberCommand.Admit(town.ids(3, 4)));

        assertEquals(Optional.of(successor.id), successor.members().steward());
        assertTrue(successor.members().isListed(town.get(2).id));
        assertTrue(successor.refusals.get(0).startsWith("this node is still fetching"), successor.refusals.get(0));
        town.heal();
        town.run(MINUTE);
        successor.order(new MemberCommand.Admit(town.ids(3, 4)));
        town.run(HOUR);
        town.assertSettled();
        assertEquals(BALANCE, town.get(2).balanceOf(town.get(3)));
    }

    @Test
    void aNewcomerAfterAHandoverHoldsLittleThatIsUnsealed() {
        Town town = Town.empty(4);
        Resident successor = town.get(1);
        Resident newcomer = town.get(3);
        town.split(newcomer);
        admit(town, 1, 3);
        town.get(0).order(new MemberCommand.HandOver(successor.id));
        for (int payment = 0; payment < 200; payment++) {
            town.get(2).pay(successor, 1);
            town.run(DAY / 20);
        }
        successor.order(new MemberCommand.Admit(List.of(newcomer.id)));
        Set<Slot> unsealed = newcomer.node().history().slots().unsealed();
        IntSummaryStatistics sizes = new IntSummaryStatistics();
        newcomer.node().observe(statement -> sizes.accept(unsealed.size()));

        town.heal();
        town.run(10 * MINUTE);

        town.assertAgreement();
        assertTrue(sizes.getMax() <= 40, "two days' payments at most, but " + sizes.getMax());
    }

    @Test
    void aConsumerThatWakesAfterItsLockIsDuePaysWhatItHasSigned() {
        Town town = Town.founded(4, 1);
        Resident consumer = town.get(1);
        Resident provider = town.get(2);
        Rental rental = consumer.rent(provider, 50 * CREDIT);
        town.run(10 * MINUTE);
        town.split(provider);

        consumer.timers.clear();
        consumer.clockAheadMillis = 9_000L * DAY;
        town.residents.forEach(each -> each.clockAheadMillis = consumer.clockAheadMillis);
        consumer.restart();
        town.run(HOUR);

        assertTrue(rental.signedMicros() > 0.9 * CREDIT);
        assertEquals(BALANCE + rental.signedMicros(), town.get(0).balanceOf(provider));
    }

    @Test
    void aLostQuestionIsRepeatedAfterTheClockWasSetBack() {
        Town town = Town.founded(2, 1);
        Resident payer = town.get(1);
        payer.clockAheadMillis = YEAR_MILLIS;
        town.isLost = (from, frame) -> true;
        payer.pay(town.get(0), CREDIT);
        town.run(10);

        payer.clockAheadMillis = 0;
        town.isLost = (from, frame) -> false;
        town.run(2 * MINUTE);

        assertFalse(payer.node().links().isReconciling());
        assertEquals(BALANCE + CREDIT, town.get(0).balanceOf(town.get(0)));
        town.run(3 * DAY);
        assertEquals(Map.of(), payer.timers);
    }

    @Test
    void aTopUpIsNotPutOffByAClockThatWasAheadAtTheLastOne() {
        Town town = Town.founded(3, 1);
        Resident consumer = town.get(1);
        Resident provider = town.get(2);
        Rental rental = consumer.rent(provider, 50 * CREDIT);
        town.run(MINUTE);
        rental.stop();
        town.run(HOUR);
        StatementWriter receipts = new StatementWriter(consumer.identity.signer(), town.hasher);
        StatementWriter closings = new StatementWriter(provider.identity.signer(), town.hasher);
        consumer.clockAheadMillis = YEAR_MILLIS;
        for (long total : List.of(CREDIT, 2 * CREDIT)) {
            Struct closing = closings.closing(rental.lock(), total, receipts.receipt(rental.lock(), total));
            provider.order(LedgerCommand.Publish.of(
                    town.reader.read(closing, refusal -> {}).orElseThrow()));
            town.run(HOUR);
        }
        assertEquals(BALANCE + CREDIT, provider.balanceOf(provider));

        consumer.clockAheadMillis = 0;
        town.run(2 * DAY);

        assertEquals(BALANCE + 2 * CREDIT, provider.balanceOf(provider));
    }

    @Test
    void aStrangerWaitsNoLongerBecauseTheProvidersClockWasSetBack() {
        Town town = new Town(5, LedgerTerms.STANDARD).found(4, 4, setup -> setup);
        town.get(1).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.get(3).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        Resident provider = town.get(2);
        Rental rental = town.get(4).rent(provider, 5 * CREDIT);
        town.run(10);

        provider.clockAheadMillis = -1_000L * HOUR;
        town.run(5 * MINUTE);

        assertTrue(rental.isRunning(), rental.vmState());
    }
}
