package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownPeersTest {
    private static final long CREDIT = 1_000_000;

    private final MoneyMesh mesh = MoneyMesh.ofLiveNodes(2, 5, 1, 1);
    private final HonestPayments payments = new HonestPayments(mesh);
    private final MoneyMesh.Node founder = mesh.nodes.get(0);
    private final MoneyMesh.Node member = mesh.nodes.get(1);

    private void founderPaysAndLeaves() {
        mesh.runMinutes(5);
        payments.pay(0, 1, 10 * CREDIT, 1);
        mesh.runMinutes(130);
        founder.isAsleep = true;
        mesh.runMinutes(15);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void membersThatNeverTradedConfirmPaymentsOnlyIfTheyAreListed(boolean hasRule, boolean isListed) {
        if (!hasRule) {
            mesh.without(MoneyRule.KNOWN_NEIGHBOUR);
        }
        if (isListed) {
            mesh.listed();
        }
        founderPaysAndLeaves();
        payments.pay(1, 2, CREDIT, 1);
        mesh.runMinutes(70);

        boolean isOnline = hasRule && isListed;
        assertEquals(isOnline, payments.errors().isEmpty());
        assertEquals(isOnline, member.money.isOnlineWith(List.of(mesh.peer(3))));
        assertEquals(
                isOnline ? Optional.empty() : Optional.of(OfflineReason.NO_KNOWN_NEIGHBOUR), member.money.whyOffline());
        assertEquals(0, member.money.weightMicros(mesh.peer(3)), "listing adds no trust");
    }

    @Test
    void aFounderTakesAnyNeighbourUntilItTrustsOneAndIsOfflineAlone() {
        assertTrue(founder.money.isOnlineWith(List.of(mesh.peer(3))));
        founderPaysAndLeaves();
        assertFalse(founder.money.isOnlineWith(List.of(mesh.peer(3))));
        mesh.nodes.forEach(node -> node.isAsleep = node != founder);
        mesh.runMinutes(15);
        assertEquals(Optional.of(OfflineReason.NO_NEIGHBOUR), founder.money.whyOffline());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listedClocksCountOnlyWhileNoTrustedPeerIsThere(boolean isFounderThere) {
        mesh.listed();
        mesh.nodes.forEach(node -> node.isAsleep = node != member && !(node == founder && isFounderThere));
        for (int minute = 0; minute < 15; minute++) {
            for (int other = 2; other < 5; other++) {
                member.receive(mesh.peer(other), StatementMessages.greeting(mesh.nowMillis + 90_000));
            }
            mesh.runMinutes(1);
        }
        assertEquals(isFounderThere ? Optional.empty() : Optional.of(OfflineReason.CLOCK), member.money.whyOffline());
    }

    @Test
    void silencesInOlderJournalsAreIgnored() {
        member.journal.add(
                EntryCodec.encode(new RiskEntry.AnchorSilent(mesh.nowMillis / 1000, List.of(mesh.peer(0)), 86_400)));
        member.start();
        assertEquals(List.of(), member.refusals);
        assertEquals(List.of(mesh.peer(0)), member.money.risk().trust().jury().anchors());
    }

    /** Both count as online all the time, so only a comparison of all accounts tells them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoMembersThatWereCutOffBeyondTheGracePeriodCatchUp(boolean missALock) {
        mesh.listed().runMinutes(5);
        payments.pay(0, 1, 10 * CREDIT, 1);
        HonestPayments.Payment open = payments.lock(0, 2, 5 * CREDIT, 1);
        mesh.runMinutes(30);
        mesh.nodes.get(3).side = 1;
        mesh.nodes.get(4).side = 1;
        payments.close(open);
        mesh.runMinutes(130);
        if (missALock) {
            payments.pay(1, 2, CREDIT, 1);
        }
        mesh.runMinutes(4 * 24 * 60);
        assertTrue(mesh.nodes.get(3).money.isAwake());
        assertNotEquals(List.of(), payments.errors());

        mesh.nodes.forEach(node -> node.side = 0);
        mesh.runMinutes(5 * 60);
        assertEquals(List.of(), payments.errors());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listedMembersStandInForAJuryThatIsGoneButOnlyAfterADay(boolean compacts) {
        MoneyMesh.Node laptop = mesh.listed().nodes.get(4);
        laptop.isAsleep = true;
        founderPaysAndLeaves();
        mesh.runMinutes(3 * 24 * 60);
        for (int evening = 1; evening <= 2; evening++) {
            laptop.isAsleep = false;
            if (compacts) {
                laptop.restartFromCheckpoint();
            } else {
                laptop.start();
            }
            mesh.runMinutes(3 * 60);
            assertEquals(evening == 2, payments.errors().isEmpty(), payments.errors()::toString);
            laptop.isAsleep = true;
            mesh.runMinutes(21 * 60);
        }
    }

    /** The lie names a lock behind a gap, which makes a ledger incomplete. The second case is the limit of the guarantees. */
    @ParameterizedTest
    @CsvSource({"0, false", "3, true"})
    void listedLiarsChangeALedgerOnlyAfterAnAbsenceBeyondTheGracePeriod(int absentDays, boolean isChanged) {
        mesh.listed().runMinutes(5);
        mesh.nodes.forEach(node -> node.isAsleep = true);
        mesh.runMinutes(absentDays * 24 * 60L);
        Struct invented = member.lock(MoneyMesh.OFFER, 2, CREDIT, 48);
        ValueList lie = ValueList.of(
                Struct.of(MoneyForms.BALANCE.shape(), mesh.peer(1), mesh.id(invented), new Value.Int(50 * CREDIT)));
        mesh.nodes.subList(0, 3).forEach(node -> node.isAsleep = false);
        mesh.nodes.subList(1, 3).forEach(liar -> liar.falseBalances = lie);
        for (int hour = 0; hour < 30; hour++) {
            founder.receive(mesh.peer(1), StatementMessages.telling(mesh.nowMillis, List.of(invented)));
            mesh.runMinutes(60);
        }
        assertEquals(isChanged, founder.money.books().own().freeMicros(mesh.peer(1)) > 0);
    }

    @Test
    void withoutThePresenceRuleAnyFiveNeighboursAreWitnesses() {
        MoneyMesh six = MoneyMesh.ofLiveNodes(1, 6, 6, 0);
        six.runMinutes(5);
        assertEquals(0, six.nodes.get(0).money.witnesses().size());
        six.without(MoneyRule.PRESENCE).runMinutes(5);
        assertEquals(5, six.nodes.get(0).money.witnesses().size());
    }
}
