package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.exchange.Range;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Seal;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Domerta.v3.nodes=1000} measures the messages and CPU time of a larger network. */
class ExchangeTest {
    private static final int NODES = Integer.getInteger("omerta.v3.nodes", 20);

    /** A ring with random chords, so that a node has about eight neighbours. */
    static Club mesh(int size, int witnesses) {
        Club club = Clubs.unlinked(1, LedgerTerms.STANDARD, size, witnesses);
        for (int i = 0; i < size; i++) {
            club.link(club.get(i), club.get((i + 1) % size));
            for (int chord = 0; chord < 3; chord++) {
                club.link(club.get(i), club.draws.any(club.members));
            }
        }
        club.run(Club.HOUR);
        return club;
    }

    private static long statements(Member member) {
        return PlainSums.facts(member.node().history()).size();
    }

    private static long duplicates(Club club) {
        return club.members.stream()
                .mapToLong(member -> Clubs.refused(member, Refusal.REPLAYED))
                .sum();
    }

    private static void assertAllHold(List<Member> members, Hash id) {
        assertEquals(
                members.size(),
                members.stream().filter(member -> member.holds(id)).count());
    }

    /** Rentals of an hour between random members, followed by silence. */
    private static double messagesForEachStatementAndNode(Club club, int rentals, long pauseMillis) {
        long before = statements(club.get(0));
        club.resetMessages();
        long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < rentals; i++) {
            Member consumer = club.draws.any(club.members);
            Member provider = club.draws.any(club.members);
            Statement lock = consumer.lock(provider, 1_000);
            club.at(
                    club.now() + Club.HOUR,
                    () -> provider.submit(provider.identity.closing(lock.id(), consumer.identity, 500)));
            club.run(1 + club.draws.below(2 * pauseMillis));
        }
        club.run(3 * Millis.DAY);
        assertEquals(
                1,
                club.members.stream()
                        .map(member -> member.node().archive().digest())
                        .distinct()
                        .count());
        cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpuNanos;
        double copies = (double) (statements(club.get(0)) - before) * club.members.size();
        double ratio = club.messages() / copies;
        System.out.printf(
                Locale.ROOT,
                "%d nodes, a rental every %d s: %.2f messages and %.1f us for each statement and node%n",
                club.members.size(),
                pauseMillis / 1000,
                ratio,
                cpuNanos / copies / 1e3);
        return ratio;
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 600})
    void aStatementCostsANodeAtMostTwoMessages(long pauseSeconds) {
        assertTrue(messagesForEachStatementAndNode(mesh(NODES, 7), Math.max(60, NODES / 5), pauseSeconds * 1000) <= 2);
    }

    @Test
    void soItDoesInAClubWithAFewRentalsADay() {
        assertTrue(messagesForEachStatementAndNode(Clubs.of(7, 7), 32, 6 * Club.HOUR) <= 2);
    }

    @Test
    void anIdleNetworkIsSilent() {
        Club club = Clubs.of(5, 4);
        club.get(1).pay(club.get(2), 1);
        club.run(3 * Millis.DAY);
        assertTrue(club.isAtRest());
        club.resetMessages();

        club.run(365 * Millis.DAY);

        assertEquals(0, club.messages());
    }

    @Test
    void theTreeStaysWholeAndHasNoCycleWhileNodesComeAndGo() {
        Club club = mesh(16, 1);
        for (Member leaving : club.members.subList(1, 16)) {
            List<Member> neighbours = List.copyOf(leaving.neighbours());
            club.isolate(leaving);
            // Long enough for the tree's repair, and for grafts to end.
            club.run(Club.HOUR);
            long duplicates = duplicates(club);
            Hash payment = club.get(0).pay(leaving, 1);
            club.run(3 * Millis.SECOND);

            assertAllHold(
                    club.members.stream()
                            .filter(member -> !member.equals(leaving))
                            .toList(),
                    payment);
            assertEquals(duplicates, duplicates(club));
            neighbours.forEach(neighbour -> club.link(leaving, neighbour));
            club.run(Millis.MINUTE);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 7, 8, 12})
    void aMemberThatDrawsTheTreeToItselfAndPassesNothingOnIsBypassed(int size) {
        Club club = Clubs.of(size, 1);
        Identity sink = Clubs.funded(club, true);
        club.members.forEach(member ->
                member.tell(sink.id, new Message(new Place(99, sink.id, 0), false, new Message.Want(List.of()))));
        club.run(Club.HOUR);

        Hash payment = club.get(1).pay(club.get(2), 1);
        club.run(5 * Millis.SECOND);
        assertFalse(club.get(2).holds(payment));
        club.run(5 * Millis.MINUTE);

        assertAllHold(club.members, payment);
    }

    @Test
    void soIsItWhenItHasTheNextTurnForAnAnnouncement() {
        Club club = Clubs.of(4, 1);
        Identity sink = Clubs.funded(club, true);
        club.members.forEach(club::isolate);
        // Of neighbours that have waited equally long, the oldest has its turn.
        club.members.forEach(member ->
                member.tell(sink.id, new Message(new Place(99, sink.id, 0), false, new Message.Want(List.of()))));
        club.linkAll(club.members);
        club.run(Club.HOUR);

        for (int turn = 0; turn < 8; turn++) {
            Hash payment = club.get(1).pay(club.get(2), 1);
            club.run(5 * Millis.MINUTE);

            assertAllHold(club.members, payment);
            club.run(Club.HOUR);
        }
    }

    @Test
    void theTreeComesToRestAfterAMemberHasNamedTheLastGenerationAndLeft() {
        Club club = Clubs.of(4, 1);
        Identity member = Clubs.funded(club, true);
        PeerId root = Stream.generate(() -> club.identity().id)
                .limit(100)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        club.get(1)
                .tell(member.id, new Message(new Place(Long.MAX_VALUE, root, 0), false, new Message.Want(List.of())));
        club.run(Millis.MINUTE);

        club.get(1).dropOutsiders();
        club.run(Millis.MINUTE);
        club.resetMessages();
        club.run(Millis.MINUTE);

        assertEquals(0, club.messages());
    }

    @Test
    void testimonyThatANewTermMakesCountSpreadsWithoutAnotherStatement() {
        Club club = Clubs.of(2, 1);
        Member steward = club.get(0);
        Identity witness = Clubs.funded(club, true);
        Statement term = steward.identity.author.term(
                steward.term().id(), List.of(steward.id, witness.id), false, null, List.of(), Fact.Needs.NONE);
        Statement testimony = witness.author.testimony(term.id(), List.of(Hash.ofWords(1, 2, 3, 4)));
        club.isolate(steward);
        club.get(1).tell(witness.id, List.of(testimony));
        club.get(1).dropOutsiders();
        club.linkAll(club.members);
        club.run(2 * Millis.DAY);
        assertFalse(steward.holds(testimony.id()));

        steward.submit(term);
        club.run(2 * Millis.DAY);

        assertTrue(steward.holds(testimony.id()));
    }

    @Test
    void anUnlistedNeighboursRequestsAreAnsweredAtALimitedRateAndDelayNobodyElse() {
        Club club = Clubs.of(2, 1);
        Member node = club.get(1);
        PeerId member = Clubs.funded(club, true).id;
        PeerId greedy = club.identity().id;
        PeerId modest = club.identity().id;
        List<Hash> many = Collections.nCopies(1_000, node.pay(club.get(0), 1));
        List<Message.Body> requests = List.of(new Message.Want(many), new Message.Ask(1, null, many, List.of()));
        club.run(Millis.MINUTE);
        ToLongFunction<PeerId> answersAtOnce = from -> {
            node.toOutsiders().clear();
            for (int i = 0; i < 100; i++) {
                node.tell(from, new Message(new Place(0, from, 0), false, requests.get(i % 2)));
            }
            return answers(node);
        };

        assertEquals(1, answersAtOnce.applyAsLong(greedy));
        club.run(10 * Millis.SECOND);
        assertEquals(1 + 8, answers(node), "those that found room are answered later");
        assertEquals(1, answersAtOnce.applyAsLong(greedy));
        assertEquals(1, answersAtOnce.applyAsLong(modest));
        assertEquals(100, answersAtOnce.applyAsLong(member));
    }

    @Test
    void theHostHearsOfEachReconciliationThatFails() {
        Club club = Clubs.of(1, 1);
        Member node = club.get(0);
        List<PeerId> peers = Stream.generate(() -> club.identity().id).limit(4).toList();

        node.run(own -> own.links().reconcile(peers.get(0), club.now()));
        node.tell(peers.get(1), List.of());
        node.dropOutsiders();
        node.tell(peers.get(2), List.of());
        answer(node, peers.get(2), List.of());
        node.tell(peers.get(3), List.of());
        club.run(149 * Millis.SECOND);
        assertEquals(peers.subList(0, 3), node.failures(), "no link, a lost link, and an answer that does not fit");
        club.run(Millis.SECOND);

        assertEquals(peers, node.failures());
    }

    @Test
    void aStrangerThatListsStatementsAndSendsNoneIsAskedAtALimitedRateAndThenGivenUp() {
        Club club = Clubs.of(1, 1);
        Member node = club.get(0);
        PeerId stranger = club.identity().id;
        node.tell(stranger, List.of());
        List<Hash> ids =
                IntStream.range(0, 16).mapToObj(i -> Hash.ofWords(i, 1, 1, 1)).toList();
        answer(node, stranger, List.of(new Message.Description(new Range(0, 0, 0), false, ids)));
        for (int round = 0; round < 2; round++) {
            answer(
                    node,
                    stranger,
                    lastAsk(node).ranges().stream()
                            .map(range -> new Message.Description(range, true, ids))
                            .toList());
        }
        long start = lastAsk(node).number();

        for (int i = 0; i < 5; i++) {
            answer(node, stranger, List.of());
        }
        assertEquals(start, lastAsk(node).number());
        for (int round = 0; round < 260 && node.failures().isEmpty(); round++) {
            club.run(100);
            answer(node, stranger, List.of());
        }

        assertEquals(List.of(stranger), node.failures());
        assertTrue(lastAsk(node).number() > start + 200);
    }

    private static Message.Ask lastAsk(Member node) {
        return node.toOutsiders().stream()
                .flatMap(message -> message.body() instanceof Message.Ask ask ? Stream.of(ask) : Stream.empty())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static void answer(Member node, PeerId from, List<Message.Description> descriptions) {
        Message.Answer answer = new Message.Answer(lastAsk(node).number(), 0, List.of(), descriptions);
        node.tell(from, new Message(new Place(0, from, 0), false, answer));
    }

    @Test
    void aPaymentThatIsDatedFarAheadIsSealedAndLeavesANewcomerLittleThatIsUnsealed() {
        Club club = Clubs.of(3, 1);
        Identity early = Clubs.funded(club, true);
        Hash ahead = null;
        for (int day = 0; day < 30; day++) {
            Statement payment = early.author.payment(ahead, early.id, 1, club.now() + 9_000 * Millis.DAY);
            ahead = payment.id();
            club.get(1).tell(early.id, List.of(payment));
            for (int i = 0; i < 20; i++) {
                club.get(1).pay(club.get(2), 1);
            }
            club.run(Millis.DAY);
        }
        club.run(2 * Millis.DAY);
        Member old = club.get(1);
        assertEquals(Set.of(), old.slots().unsealed());
        assertEquals(
                2,
                old.history().heads(club.get(0).id).stream()
                        .filter(head -> old.history().fact(head) instanceof Seal)
                        .count());
        Member newcomer = club.join(club.identity(), club.get(0).id);
        newcomer.submit(Clubs.list(old));
        List<Statement> inOrderOfFetching = new ArrayList<>();
        old.node().archive().forEach(inOrderOfFetching::add);
        inOrderOfFetching.sort(
                Comparator.comparingInt(statement -> old.node().archive().rank(statement.id())));

        for (Statement statement : inOrderOfFetching) {
            newcomer.tell(early.id, List.of(statement));
            assertTrue(newcomer.slots().unsealed().size() <= 60);
        }

        assertEquals(PlainSums.balances(old.firm()), PlainSums.balances(newcomer.firm()));
    }

    private static long answers(Member node) {
        return node.toOutsiders().stream()
                .filter(message -> !message.body().statements().isEmpty())
                .count();
    }

    @Test
    void anUnlistedNeighbourCannotDrawTheTreeToItself() {
        Club club = Clubs.of(6, 1);
        PeerId sink = club.identity().id;
        club.members.forEach(
                member -> member.tell(sink, new Message(new Place(99, sink, 0), false, new Message.Want(List.of()))));

        Hash payment = club.get(1).pay(club.get(2), 1);
        club.run(Millis.SECOND);

        assertAllHold(club.members, payment);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void theSafetyNetBringsWhatEveryOtherMeansHasLost(int outageHours) {
        Club club = Clubs.of(2, 1);
        club.run(2 * Millis.DAY);
        club.setLossRate(1);
        Hash payment = club.get(1).pay(club.get(0), 1);
        club.run(outageHours * Club.HOUR);
        club.setLossRate(0);
        assertFalse(club.get(0).holds(payment));

        club.run(Millis.DAY);

        assertTrue(club.get(0).holds(payment));
    }

    @Test
    void aNewcomerTakesALongHistoryWithoutItsWaitingRoomAndWithoutSealedTestimony() {
        Club club = Clubs.of(3, 1);
        for (int i = 0; i < 1_200; i++) {
            club.draws.any(club.members).pay(club.draws.any(club.members), 1 + i);
            club.run(Millis.MINUTE);
        }
        club.run(2 * Millis.DAY);
        Member newcomer = club.join(club.identity(), club.get(0).id);
        club.setEncodes(true);
        club.resetMessages();

        club.link(newcomer, club.get(1));
        for (int tenth = 0; tenth < 200; tenth++) {
            club.run(100);
            assertEquals(0, newcomer.node().waitingStatements());
        }

        assertEquals(PlainSums.balances(club.get(1).firm()), PlainSums.balances(newcomer.firm()));
        assertEquals(0, Clubs.count(newcomer, Kind.TESTIMONY));
        assertTrue(club.messages() < 100, club.messages() + " messages");
    }

    @Test
    void aNodeThatLearnsLateWhoIsListedFetchesWhatItHasRefused() {
        Club club = Clubs.of(2, 1);
        Identity free = club.identity();
        List<Statement> unfunded = IntStream.range(0, 200)
                .mapToObj(i -> free.author.payment(null, free.id, i, 0))
                .toList();
        club.get(0).tell(Clubs.funded(club, true).id, unfunded);
        Member newcomer = club.join(club.identity(), club.get(0).id);
        club.get(0).remove(club.get(1).id, false);
        club.run(Millis.MINUTE);
        newcomer.run(node -> node.links()
                .receive(
                        club.get(0).id,
                        Memberships.statementsOf(
                                club.get(0).node().memberships().notice()),
                        club.now()));
        club.link(newcomer, club.get(1));
        club.run(Millis.MINUTE);
        assertEquals(Intake.UNLISTED_DAILY_MAX, Clubs.count(newcomer, Kind.PAYMENT));

        club.get(0).admit(club.get(1).id);
        club.run(5 * Millis.SECOND);

        assertEquals(200, Clubs.count(newcomer, Kind.PAYMENT));
    }

    @Test
    void aStrangersPaymentIsFetchedAgainOnceItsFundingHasArrived() {
        Club club = Clubs.of(2, 1);
        Member node = club.get(1);
        Identity rich = Clubs.funded(club, false);
        Member stranger = club.join(club.identity(), club.get(0).id);
        club.meet(stranger, node);
        Identity free = club.identity();
        node.tell(
                free.id,
                IntStream.range(0, 64)
                        .mapToObj(i -> free.author.payment(null, node.id, i, 0))
                        .toList());
        Statement first = stranger.submit(rich.author.payment(null, node.id, 1, club.now()));
        stranger.submit(rich.author.payment(first.id(), stranger.id, 50 * Club.FEE, club.now()));
        Hash payment = stranger.pay(node, 9);

        club.meet(stranger, node);

        assertEquals(9, node.ledger().paidMicros(payment));
    }
}
