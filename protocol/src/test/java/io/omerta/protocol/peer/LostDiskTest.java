package io.omerta.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.steward.SupplyBlocks;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.ByteString;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A founder loses its disk, and gets its money back without ever signing a conflict on its own. */
class LostDiskTest {
    private final FewPeers club = new FewPeers(3);
    private final FewPeers.Member founder = club.members.get(0);
    private final FewPeers.Member server = club.members.get(1);
    private final FewPeers.Member laptop = club.members.get(2);

    /** Returns a backup from before the founder's payment of 50 credits to the server. */
    private List<byte[]> trade() {
        club.members.forEach(FewPeers.Member::start);
        hours(1);
        assertTrue(founder.pay(laptop, 30));
        List<byte[]> backup = founder.backup();
        assertTrue(founder.pay(server, 50));
        hours(3);
        return backup;
    }

    private void hours(int hours) {
        club.pass(Duration.ofHours(hours));
    }

    private void powerCut(int days) {
        club.members.forEach(FewPeers.Member::stop);
        club.pass(Duration.ofDays(days).plusMinutes(1));
        server.start();
        laptop.start();
    }

    private void assertSettled(long serverCredits) {
        hours(4);
        assertEquals(serverCredits * FewPeers.CREDIT, server.balances().get(1));
        assertEquals(server.balances(), laptop.balances());
        assertEquals(server.balances(), founder.balances());
        assertEquals(Set.of(), club.convicted);
        assertFalse(founder.hasMetTwin);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 60", "false, 60"})
    void itPaysAgainAfterAllNeighboursHaveRestarted(boolean hasBackup, int daysLater) {
        List<byte[]> backup = trade();
        assertTrue(founder.pay(server, 5));
        hours(3);
        powerCut(daysLater);

        founder.restore(hasBackup ? backup : List.of(), server);

        hours(daysLater == 0 ? 0 : 2);

        assertTrue(founder.pay(server, 900));
        assertSettled(955);
        assertEquals(Set.of(), club.forked);
        assertEquals(1, founder.blocks(ChainGap.TYPE));
        assertTrue(server.peer.knows(founder.id) > ChainGap.SKIPPED, "neighbours follow the chain again");
        founder.start();
        assertTrue(founder.pay(server, 1));
        assertSettled(956);
    }

    @Test
    void aForgottenPaymentRevealsADiskSnapshotOnce() {
        List<byte[]> snapshot = trade();
        powerCut(0);

        assertTrue(founder.startFromSnapshot(snapshot));
        assertTrue(founder.pay(server, 1));
        assertFalse(founder.startFromSnapshot(founder.backup()));
        assertSettled(51);
    }

    @Test
    void damagedAnswersOfOnePeerNeitherStopNorReleaseIt() {
        restoreBesideAStaleLaptop();
        byte[] answer = Recall.of(laptop.peer, founder.id).toFrame();
        MoneyLock last = founder.account().lastLock().orElseThrow();
        SplittableRandom random = new SplittableRandom(5);

        for (int i = 0; i < 500; i++) {
            byte[] damaged = Arrays.copyOf(answer, i % 5 == 0 ? random.nextInt(2, answer.length) : answer.length);
            damaged[random.nextInt(1, damaged.length)] = (byte) random.nextInt();
            founder.take(new PeerCommand.NeighbourJoined(laptop.id).toInput());
            founder.take(new Input.MessageReceived(2, damaged));
        }

        assertFalse(founder.hasMetTwin || founder.account().maySign());
        assertEquals(last, founder.account().lastLock().orElseThrow());
    }

    /** Leaves the founder restored beside a laptop that has missed its last payment. */
    private void restoreBesideAStaleLaptop() {
        trade();
        List<byte[]> backup = founder.backup();
        laptop.stop();
        assertTrue(founder.pay(server, 7));
        hours(2);
        founder.stop();
        server.stop();
        laptop.start();
        founder.restore(backup, laptop);
    }

    @Test
    void itWaitsForASilentPeerEvenIfItsChainSeemsWhole() {
        restoreBesideAStaleLaptop();
        assertEquals(0, founder.blocks(ChainGap.TYPE));
        assertFalse(founder.pay(laptop, 1));
        founder.start();
        assertFalse(founder.pay(laptop, 1));
        assertEquals(List.of(server.id), founder.account().silent());

        server.start();

        assertTrue(founder.pay(server, 1));
        assertSettled(58);
    }

    /** The control: the wait prevents a real conviction. */
    @Test
    void anOwnerWhoConfirmsTooEarlyIsConvictedAndTold() {
        restoreBesideAStaleLaptop();
        founder.take(Recovery.confirmation());
        assertTrue(founder.pay(laptop, 1));

        server.start();
        hours(1);

        assertEquals(Set.of(founder.id), club.convicted);
        assertTrue(founder.account().hasConflict());
    }

    @Test
    void anAnswerAfterTheConfirmationStillPreventsTheConflict() {
        restoreBesideAStaleLaptop();
        founder.take(Recovery.confirmation());
        server.start();
        club.pass(Duration.ofSeconds(1));

        assertTrue(founder.pay(server, 1));
        assertSettled(58);
    }

    @Test
    void keysAloneLearnFromANeighbourWhomElseToAsk() {
        club.members.forEach(FewPeers.Member::start);
        hours(1);
        laptop.stop();
        assertTrue(founder.pay(server, 7));
        founder.stop();
        server.stop();
        laptop.start();

        founder.restore(List.of(), laptop);

        assertEquals(List.of(server.id), founder.account().silent());
    }

    @Test
    void noConfirmationLetsItSignBeforeALockThatItKnowsOf() {
        List<byte[]> backup = trade();
        powerCut(60);
        laptop.stop();
        founder.restore(backup, laptop);

        founder.take(Recovery.confirmation());
        founder.start();

        assertFalse(founder.pay(server, 1));
        assertTrue(founder.account().lacksOwnLock());
    }

    @Test
    void anOlderNeighbourThatCutsItsAnswerIsAskedForItsLocksPageByPage() {
        trade();
        IntStream.rangeClosed(1, 18).forEach(credits -> assertTrue(founder.pay(server, credits)));
        powerCut(60); // so that gossip brings none of them
        server.cutsAnswers = true;
        laptop.cutsAnswers = true;

        founder.restore(List.of(), server);

        assertEquals(List.of(), founder.account().silent());
        assertEquals(
                18 * FewPeers.CREDIT, founder.account().lastLock().orElseThrow().amountMicros());
    }

    @Test
    void anAnswerNamesTheLastLockAfterHundredsOfSales() {
        trade();
        laptop.stop();
        assertTrue(server.pay(founder, 3));
        byte[] lock = founder.peer.signedBy(server.id).get(1);
        IntStream.range(0, 205).forEach(sale -> assertTrue(founder.pay(server, 1)));

        assertTrue(Recall.of(founder.peer, server.id).signed().contains(ByteString.of(lock)));
    }

    @Test
    void aGiftFromBeforeTheRestoreArrivesWithoutAClosing() {
        trade();
        club.members.forEach(FewPeers.Member::stop);
        founder.start();
        laptop.start();
        assertTrue(founder.pay(server, 4));

        server.restore(List.of(), founder);
        hours(1);
        assertEquals(0, server.blocks("MONEY_CLOSED"));
        assertTrue(founder.pay(server, 2));

        assertEquals(1, server.blocks("MONEY_CLOSED"));
        assertSettled(56);
    }

    @Test
    void whatASecondNodeSignsAfterTheRestoreStopsIt() {
        List<byte[]> backup = trade();
        List<byte[]> original = founder.backup();
        powerCut(0);
        founder.restore(backup, server);
        List<byte[]> restored = founder.backup();
        founder.startFrom(original);
        assertTrue(founder.pay(server, 1));
        founder.hasMetTwin = false;

        founder.startFrom(restored);
        club.pass(Duration.ofMinutes(10));

        assertTrue(founder.hasMetTwin);
    }

    @Test
    void aStewardTakesItsReserveFromTheBackupLessTheGiftsSince() {
        founder.start();
        founder.take(
                new SessionCommand.Record(SupplyBlocks.reserve(600 * FewPeers.CREDIT, SupplyPolicy.DEFAULT)).toInput());
        founder.take(new SessionCommand.Record(SupplyBlocks.admitted(server.id)).toInput());
        List<byte[]> backup = trade();
        powerCut(0);

        founder.restore(backup, server);
        founder.start();

        assertEquals(550 * FewPeers.CREDIT, V2Reserve.of(founder.peer).reserveMicros());
        assertEquals(List.of(server.id), V2Reserve.of(founder.peer).admitted());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aProviderIsPaidForTheRentalInWhichItsDiskDied(boolean hasBackup) {
        trade();
        founder.rent(server);
        club.pass(Duration.ofMinutes(5));
        List<byte[]> backup = server.backup();
        club.pass(Duration.ofMinutes(35));
        club.vmsRun = false;
        server.stop();
        club.pass(Duration.ofMinutes(2));

        server.restore(hasBackup ? backup : List.of(), laptop);
        hours(12);

        // 40 minutes, to within a minute
        assertEquals(50 + 40.0 / 60, (double) laptop.balances().get(1) / FewPeers.CREDIT, 1.0 / 60);
        assertEquals(laptop.balances(), server.balances());
        assertEquals(Set.of(), club.convicted);
    }
}
