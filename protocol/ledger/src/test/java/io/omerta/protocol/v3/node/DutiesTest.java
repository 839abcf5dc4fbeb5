package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.ledger.Slots;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DutiesTest {
    private final Club club = Clubs.of(6, 4);
    private final Member steward = club.get(0);
    private final Member payer = club.get(4);
    private final Member payee = club.get(5);

    @Test
    void aPaymentCountsAtOnceBetweenTwoNodesThatSeeNobodyElseAndIsFirmOnceWitnessesHearOfIt() {
        club.isolate(payer);
        club.isolate(payee);
        club.link(payer, payee);
        Hash payment = payer.pay(payee, 7);
        club.run(Millis.SECOND);
        assertEquals(Club.GRANT + 7, payee.ledger().balanceMicros(payee.id));
        assertFalse(payee.firm().counts(payment));

        club.link(payee, club.get(1));
        club.run(5 * Millis.SECOND);

        assertTrue(payee.firm().counts(payment));
    }

    @Test
    void aRestoredNodePaysAtOnceAndEachOfTwoEqualPaymentsCountsOnce() {
        Member.Backup backup = payer.backup();
        payer.pay(payee, 7);
        club.run(Club.HOUR);
        payer.restore(backup);
        payer.pay(payee, 7);

        club.linkAll(club.members);
        club.run(Club.HOUR);

        assertEquals(Club.GRANT + 14, steward.firm().balanceMicros(payee.id));
        assertEquals(Club.GRANT - 14 - 2 * Club.FEE, steward.firm().balanceMicros(payer.id));
    }

    @Test
    void anAccountKeepsMoneyForAFewFees() {
        long spendable = payer.node().spendableMicros();
        assertThrows(IllegalArgumentException.class, () -> payer.pay(payee, spendable + 1));

        payer.pay(payee, spendable);

        assertEquals(Payer.FEES_KEPT * Club.FEE, payer.ledger().balanceMicros(payer.id));
    }

    @Test
    void aDueLockIsReleasedForTheHighestReceiptAlsoAfterARestart() {
        Statement lock = payer.lock(payee, 100);
        payer.node().receiptSigned(lock.id(), 30);
        payer.node().receiptSigned(lock.id(), 20);
        payer.restart();
        club.linkAll(club.members);

        club.run(Club.GRACE + 11 * Club.HOUR);

        assertEquals(30, steward.firm().paidMicros(lock.id()));
        assertEquals(Club.GRANT - 30 - Club.FEE, steward.firm().balanceMicros(payer.id));
    }

    @Test
    void higherOutcomesAreToppedUpAtMostOnceADay() {
        Statement lock = payer.lock(payee, 100);
        club.run(Club.GRACE + 11 * Club.HOUR);
        for (long total = 10; total <= 50; total += 10) {
            payee.submit(payee.identity.closing(lock.id(), payer.identity, total));
            club.run(Club.HOUR);
        }
        assertEquals(10, payee.ledger().paidMicros(lock.id()));

        club.run(Millis.DAY);

        assertEquals(50, payee.firm().paidMicros(lock.id()));
        assertEquals(2, Clubs.count(payee, Kind.TOP_UP));
    }

    @Test
    void aWitnessTestifiesAtOnceAndThenOnlyAfterTenMinutes() {
        Hash first = payer.pay(payee, 1);
        club.run(2 * Millis.SECOND);
        assertTrue(payee.firm().counts(first));
        payer.pay(payee, 2);
        Hash third = payer.pay(payee, 3);

        club.run(9 * Millis.MINUTE);
        assertFalse(payee.firm().counts(third));
        club.run(Millis.MINUTE);

        assertTrue(payee.firm().counts(third));
        assertEquals(2 * 4, Clubs.count(payee, Kind.TESTIMONY));
    }

    @Test
    void theStewardSealsOnceADayAndBeforeItChangesTheWitnesses() {
        for (int hour = 0; hour < 30; hour++) {
            payer.pay(payee, 1);
            club.run(Club.HOUR);
        }
        assertEquals(2, Clubs.count(payee, Kind.SEAL));
        assertFalse(payee.slots().unsealed().isEmpty());

        steward.propose(List.of(steward.id), false);
        club.run(Millis.SECOND);

        assertEquals(Set.of(), payee.slots().unsealed());
    }

    @Test
    void aSlotThatSplitsTheWitnessesWaitsUntilTheOwnerForcesATerm() {
        Identity cheat = Clubs.funded(club, true);
        club.members.forEach(club::isolate);
        for (int i = 0; i < 4; i++) {
            club.get(i).tell(cheat.id, List.of(cheat.author.payment(null, payee.id, 1 + i % 2, club.now())));
        }
        club.linkAll(club.members);

        club.run(60 * Millis.DAY);
        steward.propose(List.of(steward.id, payer.id, payee.id, club.get(1).id), false);
        club.run(Millis.DAY);
        assertNull(payee.firm().head(cheat.id));
        assertEquals(
                List.of(new Obstacle(Obstacle.Kind.SPLIT, List.of())),
                List.copyOf(Obstacle.all(payee.history()).values()));

        steward.propose(steward.term().witnesses(), true);
        club.run(2 * Millis.SECOND);

        assertNotNull(payee.firm().head(cheat.id));
    }

    @Test
    void aStewardThatWasAwayWithASplitSealsTheQuorumThatItHasMissed() {
        Identity cheat = Clubs.funded(club, true);
        club.members.forEach(club::isolate);
        List<Statement> rivals = IntStream.of(1, 2)
                .mapToObj(amount -> cheat.author.payment(null, payee.id, amount, club.now()))
                .sorted(Comparator.comparing(Statement::id))
                .toList();
        for (int i = 0; i < 4; i++) {
            club.get(i).tell(cheat.id, List.of(rivals.get(i % 2)));
        }
        club.linkAll(club.members);
        club.run(Club.HOUR);
        club.isolate(steward);
        // The tie would go to the first rival, but a witness of that one completes a quorum for the second.
        Hash second = rivals.get(1).id();
        club.get(2).submit(club.get(2).identity.author.testimony(null, List.of(second)));
        club.run(4 * Millis.DAY);
        assertTrue(payee.firm().counts(second));

        club.linkAll(club.members);
        club.run(Millis.DAY);

        assertEquals(Set.of(), payee.slots().unsealed());
        assertTrue(payee.firm().counts(second));
    }

    @Test
    void anAppointedStewardKeepsTheGrantsAndTheFormerOneCreatesNoMore() {
        club.isolate(steward);
        Hash term = payer.appoint(List.of(payer.id), false);
        club.members.stream().filter(member -> !member.equals(payer)).forEach(member -> member.follow(term));
        club.run(Millis.MINUTE);
        steward.admit(club.identity().id);

        club.linkAll(club.members);
        club.run(Millis.MINUTE);

        for (Member member : club.members) {
            assertEquals(
                    BigInteger.valueOf(6 * Club.GRANT),
                    Audit.of(member.ledger(), LedgerTerms.STANDARD).grantsMicros());
        }
    }

    @Test
    void onlyTheStewardAdmitsRemovesAndProposesAndAGrantNeverFalls() {
        assertThrows(IllegalStateException.class, () -> payer.admit(payee.id));
        assertThrows(IllegalStateException.class, () -> payer.remove(payee.id, false));
        assertThrows(IllegalStateException.class, () -> payer.propose(List.of(payer.id), true));

        steward.run(node -> node.office().admit(List.of(payee.id), Club.GRANT - 1, club.now()));
        club.run(Millis.MINUTE);
        assertEquals(Club.GRANT, payee.firm().balanceMicros(payee.id));
    }

    @Test
    void anIdThatIsPaidAgainAfterARestoreCostsOnlyFees() {
        Hash invoice = Hash.ofWords(7, 0, 0, 0);
        Member.Backup backup = payer.backup();
        Hash first = payer.call(node -> node.pay(payee.id, 7, invoice, club.now()));
        club.run(Club.HOUR);
        payer.restore(backup);
        Hash second = payer.call(node -> node.pay(payee.id, 7, invoice, club.now()));
        club.get(3).call(node -> node.pay(payee.id, 100, invoice, club.now()));
        club.linkAll(club.members);
        club.run(Club.HOUR);

        assertEquals(Club.GRANT + 107, steward.firm().balanceMicros(payee.id), "another account's ids are its own");
        assertEquals(Club.GRANT - 7 - 2 * Club.FEE, steward.firm().balanceMicros(payer.id));
        assertEquals(first, payer.ledger().paymentFor(payer.id, invoice));
        assertEquals(0, payer.firm().paidMicros(second));
    }

    @Test
    void aWitnessThatSignsForTwoRivalsIsShownWithTheProof() {
        Identity cheat = Clubs.funded(club, true);
        Author liar = club.get(3).identity.author;
        club.isolate(club.get(3));
        Statement one = cheat.author.payment(null, payee.id, 1, club.now());
        Statement other = cheat.author.payment(null, payee.id, 2, club.now());
        Statement forOne = liar.testimony(null, List.of(one.id()));
        Statement forOther = liar.testimony(null, List.of(other.id()));

        payee.tell(cheat.id, List.of(one, other, forOne, forOther));
        club.run(Millis.MINUTE);

        assertEquals(
                Map.of(liar.id(), new Slots.DoubleTestimony(forOne.id(), one.id(), forOther.id(), other.id())),
                payer.slots().doubleTestimonies());
    }

    @Test
    void aWitnessIsSilentOnlyAfterFourteenDaysInWhichItOwedATestimony() {
        club.isolate(club.get(3));
        club.run(20 * Millis.DAY);
        payer.pay(payee, 1);
        club.run(13 * Millis.DAY);
        assertEquals(List.of(), steward.node().office().silentWitnesses(club.now()));

        club.run(2 * Millis.DAY);

        assertEquals(List.of(club.get(3).id), steward.node().office().silentWitnesses(club.now()));
    }

    @Test
    void noWitnessOwesTestimonyInASealedSlot() {
        Statement lock = payer.lock(payee, 100);
        payee.submit(payee.identity.closing(lock.id(), payer.identity, 50));
        club.run(2 * Millis.DAY);

        payee.submit(payee.identity.closing(lock.id(), payer.identity, 20));
        club.run(15 * Millis.DAY);

        assertEquals(List.of(), steward.node().office().silentWitnesses(club.now()));
    }

    @Test
    void aNodeThatWasAwayDoesNotCallWitnessesSilentWhoseTestimonyWasSealedMeanwhile() {
        club.isolate(payee);
        payer.pay(payee, 1);
        club.run(2 * Millis.DAY);

        club.link(payee, payer);
        club.run(15 * Millis.DAY);

        assertEquals(List.of(), payee.node().office().silentWitnesses(club.now()));
    }

    @Test
    void placesAreFilledToOneFourOrSevenAndNobodyIsRemoved() {
        List<PeerId> peers = Stream.generate(() -> club.identity().id).limit(9).toList();

        assertEquals(
                List.of(1, 1, 1, 4, 4, 4, 7, 7, 7),
                IntStream.rangeClosed(1, 9)
                        .mapToObj(count -> WitnessChoice.fill(peers.subList(0, 1), peers.subList(0, count))
                                .size())
                        .toList());
        assertEquals(peers.subList(0, 5), WitnessChoice.fill(peers.subList(0, 5), peers.subList(0, 6)));
    }

    @Test
    void anAdditionDoesNotFollowAHeadThatIsDatedFarAhead() {
        Identity ids = new Club(1, LedgerTerms.STANDARD).identity();
        Base base = new Base(List.of(new Base.Opening(ids.id, Hash.ofWords(1, 2, 3, 4), Club.GRANT, 0)), List.of());
        Club moved = new Club(1, LedgerTerms.STANDARD.on(base));
        Identity identity = moved.identity();
        Member founder = moved.join(identity, identity.id);
        founder.submit(identity.firstList(List.of(), List.of(founder.id)));
        Statement ahead = identity.author.payment(null, founder.id, 1, moved.now() + 9_000 * Millis.DAY);
        founder.call(node -> node.submit(ahead.struct(), founder.now()));
        moved.run(2 * Millis.DAY);
        assertEquals(1, founder.node().history().heads(founder.id).size());

        Hash addition = founder.node().office().add(founder.id, 5, founder.now());

        assertTrue(founder.node().archive().rank(addition) * Millis.MINUTE <= founder.now());
        assertEquals(5, founder.node().history().addedMicros(founder.id));
    }
}
