package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.BALANCE;
import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static io.omerta.protocol.peer.v3.Town.FEE;
import static io.omerta.protocol.peer.v3.Town.HOUR;
import static io.omerta.protocol.peer.v3.Town.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Settled;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whole peers pay, are restored, and question each other on protocol v3. */
class PaymentsOnV3Test {
    @Test
    void aPaymentCountsAtOnceBetweenTwoPeersThatSeeNobodyElse() {
        Town town = Town.founded(6, 4);
        Resident payer = town.get(1);
        Resident payee = town.get(4);
        town.split(payer, payee);

        payer.pay(payee, 7 * CREDIT);
        town.run(1);

        Hash payment = payer.payments.get(0);
        assertEquals(7 * CREDIT, payee.ledger().counted().paidMicros(payment));
        assertFalse(payee.ledger().firm().counts(payment));
        town.heal();
        town.run(11 * MINUTE);
        assertTrue(payee.ledger().firm().counts(payment));
        town.assertAgreement();
    }

    @Test
    void aPayeeThatDoesNotAnswerIsPaidAfterThreeSeconds() {
        Town town = Town.founded(4, 1);
        town.split(town.get(3));

        town.get(1).pay(town.get(3), CREDIT);
        town.run(2);
        assertEquals(List.of(), town.get(1).payments);
        town.run(2);

        assertEquals(BALANCE + CREDIT, town.get(0).balanceOf(town.get(3)));
    }

    @Test
    void aPaymentThatTheAccountCannotCoverIsRefusedWithTheReason() {
        Town town = Town.founded(4, 1);

        town.get(1).pay(town.get(3), BALANCE);
        town.get(1).pay(town.get(3), -1);
        town.run(1);

        assertEquals(List.of(), town.get(1).payments);
        assertEquals(2, town.get(1).refusals.size());
        assertTrue(town.get(1).refusals.get(0).endsWith("can spend " + (BALANCE - 11 * FEE)));
    }

    @Test
    void aRestoredPeerThatSeesItsPayeeContinuesItsChainAndRents() {
        Town town = Town.founded(5, 4);
        Resident owner = town.get(4);
        Resident.Backup backup = owner.backup();
        Rental forgotten = owner.rent(town.get(1), CREDIT);
        town.run(MINUTE);
        forgotten.stop();
        town.run(HOUR);

        owner.restore(backup);
        owner.pay(town.get(2), CREDIT);
        Rental rental = owner.rent(town.get(1), CREDIT);
        town.run(1);

        assertTrue(rental.isRunning());
        assertEquals(3, owner.node().history().ledger().account(owner.id).length(), "no repeat");
        assertEquals(BALANCE - forgotten.signedMicros() - 2 * CREDIT - 3 * FEE, owner.balanceOf(owner));
    }

    @Test
    void aPeerThatIsRestoredInAPartitionPaysAtOnceAndEachPaymentEndsUpCountedOnce() {
        Town town = Town.founded(6, 4);
        Resident owner = town.get(4);
        Resident.Backup backup = owner.backup();
        town.split(town.get(5));
        owner.pay(town.get(1), 10 * CREDIT);
        town.run(HOUR);
        town.heal();
        town.split(owner, town.get(5));
        owner.restore(backup);
        town.link(owner, town.get(5));

        owner.pay(town.get(5), 20 * CREDIT);
        town.run(20 * DAY);
        assertEquals(BALANCE + 20 * CREDIT, town.get(5).balanceOf(town.get(5)));
        town.heal();
        town.run(HOUR);

        town.assertAgreement();
        Settled firm = town.get(2).ledger().firm();
        assertEquals(BALANCE + 10 * CREDIT, firm.freeMicros(town.get(1).id));
        assertEquals(BALANCE + 20 * CREDIT, firm.freeMicros(town.get(5).id));
        assertEquals(BALANCE - 30 * CREDIT - 2 * FEE, firm.freeMicros(owner.id));
    }

    @Test
    void aPeerThatIsOnlyStartedLeavesTheStoreAsItIs() {
        Town town = Town.founded(4, 1);
        Resident steward = town.get(0);
        town.get(1).pay(steward, CREDIT);
        town.run(5);
        town.get(1).pay(steward, CREDIT);
        town.run(5);
        Hash digest = steward.node().archive().digest();

        steward.clockAheadMillis = 1_000L * DAY;
        steward.compact();

        assertEquals(digest, steward.node().archive().digest(), "a testimony and a seal were due");
    }

    @Test
    void aSilentWitnessKeepsPaymentsFromBecomingFirmUntilItDoesItsDutyAgain() {
        Town town = Town.founded(4, 1);
        town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.WITNESS)));
        town.get(0).restart();
        town.get(1).pay(town.get(2), CREDIT);
        town.run(DAY);
        assertEquals(BALANCE, town.get(2).ledger().firm().freeMicros(town.get(2).id));

        town.get(0).order(new LedgerCommand.Abstain(Set.of()));
        town.run(1);

        assertEquals(BALANCE + CREDIT, town.get(2).ledger().firm().freeMicros(town.get(2).id));
    }

    @Test
    void garbageAndForeignStatementsAreCountedAndChangeNothing() {
        Town town = Town.founded(4, 1);
        Network other =
                new Network(Hash.ofWords(5, 5, 5, 5), town.reader.network().locks(), LedgerTerms.STANDARD);
        Author abroad = new Author(
                new Reader(other, town.hasher, town.identities.verifier()),
                town.get(1).identity.signer());
        ByteString foreign =
                abroad.payment(null, town.get(3).id, CREDIT, town.nowMillis).bytes();

        town.get(1).order(new LedgerCommand.Send(town.get(3).id, List.of(foreign, ByteString.of(new byte[] {1, 2}))));
        town.run(1);

        assertEquals(1L, town.get(3).node().refusals().get(Refusal.FOREIGN));
        assertEquals(1L, town.get(3).node().refusals().get(Refusal.MALFORMED));
        town.assertAgreement();
        assertEquals(BALANCE, town.get(3).balanceOf(town.get(3)));
    }

    @Test
    void aQueryBringsAnAccountsEntriesAndTheirTestimonyOverSeveralPages() {
        Town town = Town.founded(5, 1);
        Resident asker = town.get(3);
        town.get(0).order(new LedgerCommand.Abstain(Set.of(Role.STEWARD)));
        town.split(asker);
        for (int i = 0; i < 20; i++) {
            town.get(1).pay(town.get(0), CREDIT);
        }
        town.run(11 * MINUTE);
        town.isCut = (from, to) -> false;

        Hash session =
                town.begin(asker, ShippedTransactions.ENTRIES, "Requester", "query", town.get(0).id, town.get(1).id);
        town.run(1);

        Struct result = (Struct) asker.variable(ShippedTransactions.ENTRIES, session, "Requester", "result");
        assertEquals("COMPLETE", asker.state(ShippedTransactions.ENTRIES, session, "Requester"));
        assertEquals(new Value.Int(2), asker.variable(ShippedTransactions.ENTRIES, session, "Requester", "pages"));
        assertEquals(new Value.Int(BALANCE - 20 * (CREDIT + FEE)), result.get("firm"));
    }

    @Test
    void anAuditOfAnHonestAccountFindsEqualLedgersAndNoProof() {
        Town town = Town.founded(4, 4);
        town.get(1).pay(town.get(2), CREDIT);
        town.run(MINUTE);

        assertEquals(List.of("CLEAN", "EQUAL", 0, 0), audit(town, town.get(3), town.get(0), town.get(1)));
    }

    @Test
    void anAuditProvesAForkAndDoubleTestimonyThatOnlyTheOtherPeerHas() {
        Town town = Town.founded(5, 4);
        Resident liar = town.get(1);
        Resident holder = town.get(4);
        town.split(holder);
        List<Statement> rivals = Stream.of(town.get(2), town.get(3))
                .map(payee -> liar.author().payment(null, payee.id, CREDIT, town.nowMillis))
                .toList();
        for (Statement rival : rivals) {
            holder.order(LedgerCommand.Publish.of(rival));
            holder.order(LedgerCommand.Publish.of(liar.author().testimony(null, List.of(rival.id()))));
        }
        town.get(2).pay(town.get(3), CREDIT);
        town.run(MINUTE);
        town.isCut = (from, to) -> false;

        assertEquals(List.of("PROVEN", "OTHER_STATEMENTS", 2, 2), audit(town, town.get(2), holder, liar));
    }

    /** The auditor's last state, its comparison, and the lengths of its two proofs. */
    private static List<Object> audit(Town town, Resident auditor, Resident holder, Resident account) {
        ShippedTransactions audit = ShippedTransactions.COMPARISON;
        Hash session = town.begin(auditor, audit, "Auditor", "audit", holder.id, account.id);
        town.run(10);
        Struct proofs = (Struct) auditor.variable(audit, session, "Auditor", "proofs");
        return List.of(
                auditor.state(audit, session, "Auditor"),
                ((Value.EnumMember) auditor.variable(audit, session, "Auditor", "comparison")).name(),
                ((ValueList) proofs.get(0)).size(),
                ((ValueList) proofs.get(1)).size());
    }

    @Test
    void aHealthCheckRunsAsInVersion2() {
        Town town = Town.founded(4, 4);
        Resident owner = town.get(3);
        owner.rent(town.get(1), CREDIT);
        town.run(2);
        town.split(town.get(2));

        ShippedTransactions health = ShippedTransactions.WITNESS_HEALTH;
        Hash session = town.begin(owner, health, "Owner", "check", ValueList.of(town.ids(0, 3)));
        town.run(MINUTE);

        assertEquals(ValueList.of(town.get(2).id), owner.variable(health, session, "Owner", "silent"));
    }
}
