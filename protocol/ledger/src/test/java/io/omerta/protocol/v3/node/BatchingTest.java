package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Thirty nodes run. A large network also lists so many absent members that it has 200. */
class BatchingTest {
    private static final int NODES = 30;
    private static final long AT_ONCE_MILLIS = 3 * Millis.SECOND;
    private static final long BATCH_MILLIS = 2 * Millis.MINUTE + 10 * Millis.SECOND;

    private static Club network(boolean isLarge, int witnesses) {
        Club club = ExchangeTest.mesh(NODES, witnesses);
        club.setVisits(true);
        Member steward = club.get(0);
        List<PeerId> listed = Stream.concat(Club.ids(club.members).stream(), Stream.generate(() -> club.identity().id))
                .limit(isLarge ? 200 : NODES + 1)
                .skip(NODES)
                .toList();
        steward.run(node -> node.office().admit(listed, 0L, club.now()));
        club.run(2 * Millis.DAY);
        return club;
    }

    /** A batch has just left, and the witnesses have begun their pause. */
    private static void beBusy(Club club) {
        club.get(NODES - 1).pay(club.get(NODES - 2), 1);
        club.run(10 * Millis.SECOND);
    }

    private static long holders(Club club, Hash id) {
        return club.members.stream().filter(member -> member.holds(id)).count();
    }

    private static long millisUntil(Club club, BooleanSupplier isReached) {
        long start = club.now();
        while (!isReached.getAsBoolean()) {
            assertTrue(club.now() - start < Club.HOUR, "never reached");
            club.run(100);
        }
        return club.now() - start;
    }

    private static long messagesOfABusyHour(boolean isLarge) {
        Club club = network(isLarge, 1);
        club.resetMessages();
        for (int i = 0; i < 120; i++) {
            club.get(i % NODES).pay(club.get(7 * i % NODES), 1);
            club.run(30 * Millis.SECOND);
        }
        club.run(15 * Millis.MINUTE);
        long messages = club.messages();
        assertEquals(
                1,
                club.members.stream()
                        .map(member -> member.node().archive().digest())
                        .distinct()
                        .count());
        club.run(3 * Millis.DAY);
        assertTrue(club.isAtRest());
        return messages;
    }

    @Test
    void aBusyLargeNetworkSendsLessThanHalfTheMessagesAndComesToRest() {
        long batched = messagesOfABusyHour(true);
        long single = messagesOfABusyHour(false);

        assertTrue(2 * batched < single, batched + " against " + single);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyBystandersOfALargeAndBusyNetworkWait(boolean isLarge) {
        Club club = network(isLarge, 4);
        Hash first = club.get(10).pay(club.get(11), 1);
        club.run(AT_ONCE_MILLIS);
        assertEquals(NODES, holders(club, first));

        for (Member payee : club.get(12).neighbours()) {
            Hash payment = club.get(12).pay(payee, 1);
            club.run(Millis.SECOND);
            assertTrue(payee.holds(payment));
            assertTrue(club.members.subList(0, 4).stream().allMatch(witness -> witness.holds(payment)));
        }
        Hash last = club.get(13).pay(club.get(14), 1);
        club.run(AT_ONCE_MILLIS);
        assertEquals(isLarge, holders(club, last) < NODES);
        club.run(BATCH_MILLIS);
        assertEquals(NODES, holders(club, last));
    }

    @Test
    void aFullBatchDoesNotWait() {
        Club club = network(true, 1);
        beBusy(club);
        Hash first = club.get(10).pay(club.get(11), 1);
        for (int i = 0; i < 64; i++) {
            club.get(10).pay(club.get(11), 1);
        }
        club.run(AT_ONCE_MILLIS);

        assertEquals(NODES, holders(club, first));
    }

    @Test
    void anExpulsionDoesNotWait() {
        Club club = network(true, 1);
        Identity member = Clubs.funded(club, true);
        beBusy(club);
        club.get(0).remove(member.id, true);
        club.run(AT_ONCE_MILLIS);

        assertTrue(club.members.stream().noneMatch(each -> each.lists(member.id)));
    }

    /** Each node on their way up pushes every 100 ms, and has another payment by the time that its next push may leave. */
    @Test
    void aStreamOfPaymentsHoldsBackNoBatchThatIsDue() {
        Club club = network(true, 1);
        Identity member = Clubs.funded(club, true);
        PeerId absent = club.identity().id;
        beBusy(club);
        for (int i = 0; i < 50; i++) {
            club.at(club.now() + 20L * i, () -> club.get(10).run(node -> node.pay(absent, 1, club.now())));
        }
        club.run(300);
        club.get(0).remove(member.id, true);
        club.run(AT_ONCE_MILLIS);

        assertEquals(
                0, club.members.stream().filter(each -> each.lists(member.id)).count());
    }

    private static long millisToFirm(boolean isLarge) {
        Club club = network(isLarge, 4);
        beBusy(club);
        Member provider = club.get(20);
        Statement lock = provider.submit(club.get(10).lock(provider, 1_000));
        // The next batch is not due when the witnesses' pause ends.
        club.at(club.now() + 9 * Millis.MINUTE, () -> club.get(11).pay(club.get(12), 1));
        return millisUntil(club, () -> provider.firm().counts(lock.id()));
    }

    @Test
    void aLockBecomesFirmAsSoonAsInASmallNetwork() {
        assertEquals(millisToFirm(false), millisToFirm(true), Millis.SECOND);
    }

    /** For each of several pairs of providers, how long it takes until both hold both locks of a double spend. */
    private static List<Long> millisUntilRivalsAreKnown(boolean isLarge, boolean holdsTheTree) {
        Club club = network(isLarge, 4);
        Identity thief = Clubs.funded(club, true);
        if (holdsTheTree) {
            club.members.forEach(member ->
                    member.tell(thief.id, new Message(new Place(99, thief.id, 0), false, new Message.Want(List.of()))));
        }
        Hash[] head = {null};
        return Stream.of(5, 8, 11, 14, 17)
                .map(number -> {
                    club.run(Club.HOUR);
                    beBusy(club);
                    Member one = club.get(number);
                    Member other = club.get(number + 10);
                    Statement lock = one.submit(thief.lock(head[0], one.id, 1_000, club.now()));
                    Statement rival = other.submit(thief.lock(head[0], other.id, 1_000, club.now()));
                    head[0] = lock.id();
                    return millisUntil(club, () -> one.holds(rival.id()) && other.holds(lock.id()));
                })
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void providersLearnOfADoubleSpendAsSoonAsInASmallNetwork(boolean thiefHoldsTheTree) {
        List<Long> large = millisUntilRivalsAreKnown(true, thiefHoldsTheTree);
        List<Long> small = millisUntilRivalsAreKnown(false, thiefHoldsTheTree);

        assertTrue(
                large.stream().reduce(0L, Math::max) <= small.stream().reduce(0L, Math::max) + Millis.SECOND,
                large + " against " + small);
    }

    @Test
    void aProviderKnowsAnEarlierRivalOneRoundTripAfterItsOffer() {
        Club club = network(true, 4);
        Identity thief = Clubs.funded(club, true);
        beBusy(club);
        Statement lock = club.get(10).submit(thief.lock(null, club.get(10).id, 1_000, club.now()));
        club.run(20 * Millis.SECOND);
        Member victim = club.members.stream()
                .filter(member -> !member.holds(lock.id()))
                .findFirst()
                .orElseThrow();

        Statement rival = thief.lock(null, victim.id, 1_000, club.now());
        victim.call(node -> node.serving().wouldServe(rival.lock(), 1, club.now()));
        club.run(2 * Club.VISIT_DELAY_MILLIS);

        assertTrue(victim.holds(lock.id()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsForOffersDoNotFloodTheWitnesses(boolean hasMoney) {
        Club club = network(true, 4);
        Identity asker = hasMoney ? Clubs.funded(club, true) : club.identity();
        Member provider = club.get(10);
        Statement draft = asker.lock(null, provider.id, 1_000, club.now());
        club.run(2 * Millis.DAY);
        club.resetMessages();
        for (int i = 0; i < 100; i++) {
            provider.call(node -> node.serving().wouldServe(draft.lock(), 1, club.now()));
            club.run(100);
        }

        // In each of ten seconds, a question and an answer for each witness.
        assertEquals(hasMoney ? 10 * 2 * 4 : 0, club.messages());
    }

    @Test
    void rivalsMeetInTheTreeWhenNoWitnessCanBeReached() {
        Club club = network(true, 1);
        Identity thief = Clubs.funded(club, true);
        club.setVisits(false);
        beBusy(club);
        Statement lock = club.get(10).submit(thief.lock(null, club.get(10).id, 1_000, club.now()));
        club.run(20 * Millis.SECOND);
        assertTrue(holders(club, lock.id()) < NODES);

        Statement rival = club.get(20).submit(thief.lock(null, club.get(20).id, 1_000, club.now()));
        club.run(AT_ONCE_MILLIS);

        assertEquals(NODES, holders(club, lock.id()));
        assertEquals(NODES, holders(club, rival.id()));
    }

    @Test
    void anAbsentWitnessDoesNotMakeAPayeeLookBehind() {
        Club club = network(true, 1);
        Member payee = stranger(club, club.get(0));
        club.setVisits(false);
        club.get(10).pay(payee, 1);
        club.run(10 * Millis.SECOND);

        assertTrue(payee.node().links().isReconcilingWith(club.get(0).id));
        assertFalse(payee.node().links().isReconciling());
    }

    @Test
    void partiesExchangeWhatWaitsInOneRoundTrip() {
        Club club = network(true, 1);
        Member consumer = club.get(10);
        Member provider = stranger(club, consumer);
        beBusy(club);
        PeerId absent = club.identity().id;
        Hash ofConsumer = consumer.call(node -> node.pay(absent, 1, club.now()));
        Hash ofProvider = provider.call(node -> node.pay(absent, 1, club.now()));
        club.run(10 * Millis.SECOND);
        assertFalse(provider.holds(ofConsumer) && consumer.holds(ofProvider));

        meet(consumer, provider);
        club.run(2 * Club.VISIT_DELAY_MILLIS);

        assertTrue(provider.holds(ofConsumer) && consumer.holds(ofProvider));
        assertTrue(consumer.node().links().isInStepWith(provider.id));
        assertFalse(provider.node().links().isReconciling());
    }

    @Test
    void alsoIfTheQuestionOvertakesTheStatements() {
        Club club = network(true, 1);
        Member consumer = club.get(10);
        Member provider = stranger(club, consumer);
        beBusy(club);
        PeerId absent = club.identity().id;
        Hash payment = consumer.call(node -> node.pay(absent, 1, club.now()));
        club.run(10 * Millis.SECOND);
        assertFalse(provider.holds(payment));

        club.delayVisitorsNews(20);
        meet(consumer, provider);
        club.run(2 * Club.VISIT_DELAY_MILLIS + 20);

        assertTrue(provider.holds(payment));
        assertTrue(consumer.node().links().isInStepWith(provider.id));
    }

    @Test
    void partiesThatWereApartStillReconcileInBothDirections() {
        Club club = network(true, 1);
        Member consumer = club.get(10);
        Member provider = stranger(club, consumer);
        club.isolate(consumer);
        PeerId absent = club.identity().id;
        Hash ofConsumer = consumer.call(node -> node.pay(absent, 1, club.now()));
        Hash ofProvider = provider.call(node -> node.pay(absent, 1, club.now()));
        club.run(Club.HOUR);

        meet(consumer, provider);
        club.run(AT_ONCE_MILLIS);

        assertTrue(provider.holds(ofConsumer) && consumer.holds(ofProvider));
    }

    private static Member stranger(Club club, Member member) {
        return club.members.reversed().stream()
                .filter(other -> !member.neighbours().contains(other))
                .findFirst()
                .orElseThrow();
    }

    private static void meet(Member one, Member other) {
        one.run(node -> {
            node.links().visit(other.id, one.now());
            node.links().reconcile(other.id, one.now());
        });
    }

    @Test
    void whatWaitsAtANodeThatLeavesStillReachesAll() {
        Club club = network(true, 1);
        PeerId absent = club.identity().id;
        for (Member leaving : club.members.subList(2, NODES)) {
            List<Member> neighbours = leaving.neighbours();
            beBusy(club);
            Hash payment = club.get(1).call(node -> node.pay(absent, 1, club.now()));
            club.run(AT_ONCE_MILLIS);
            club.isolate(leaving);
            club.run(BATCH_MILLIS);

            assertTrue(club.members.stream().allMatch(member -> member.equals(leaving) || member.holds(payment)));
            neighbours.forEach(neighbour -> club.link(leaving, neighbour));
            club.run(15 * Millis.MINUTE);
        }
    }

    @Test
    void anAnnouncementBringsWhatALostBatchHad() {
        Club club = network(true, 1);
        beBusy(club);
        PeerId absent = club.identity().id;
        Hash payment = club.get(10).call(node -> node.pay(absent, 1, club.now()));
        club.run(AT_ONCE_MILLIS);
        club.setLossRate(1);
        club.run(2 * Millis.MINUTE);
        club.setLossRate(0);
        assertTrue(holders(club, payment) < NODES);

        club.run(11 * Millis.MINUTE);

        assertEquals(NODES, holders(club, payment));
    }
}
