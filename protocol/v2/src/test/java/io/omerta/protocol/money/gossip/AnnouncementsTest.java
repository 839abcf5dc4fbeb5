package io.omerta.protocol.money.gossip;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trusting;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who is told of a statement when, and how often sets are compared. Peer 1 has eight lazy neighbours. */
class AnnouncementsTest {
    private record Sent(PeerId to, StatementMessage message) {}

    private final LedgerFixture at = LedgerFixture.online(1);
    private final Risk risk = new Risk(at.ledger, Trusting.anchors(at), at, at.disk.journal, at);
    private final List<Sent> sent = new ArrayList<>();
    private final Gossip gossip = new Gossip(
            at.ledger,
            risk.trust(),
            new SeededSampling(Hash.ofWords(1, 2, 3, 4)),
            at,
            (to, parcel) -> sent.add(
                    new Sent(to, ((Parsed.Read<StatementMessage>) StatementMessage.CODEC.parse(parcel)).record())));
    private final Struct lock = at.lock(0, null, 9, 64 * CR);
    private final List<Mark> marks = List.of(Mark.of(at.id(lock)));

    @BeforeEach
    void joinAll() {
        IntStream.range(2, 10).forEach(peer -> {
            join(peer);
            gossip.announceLazilyTo(at.peer(peer));
        });
    }

    private long now() {
        return 1_000 * at.seconds();
    }

    private void join(int peer) {
        gossip.join(risk.presence().joined(at.peer(peer), at.seconds()), now());
    }

    private List<Sent> sentBy(Runnable action) {
        sent.clear();
        action.run();
        return List.copyOf(sent);
    }

    private Arrival.Delivery receive(int from, StatementMessage message) {
        return (Arrival.Delivery) gossip.receive(at.peer(from), StatementMessage.CODEC.parcel(message), now());
    }

    private List<Sent> reply(int from, StatementMessage message) {
        return sentBy(() -> gossip.answer(receive(from, message)));
    }

    private List<Sent> announces(int from, List<Mark> news) {
        return reply(from, StatementMessage.announcement(news, List.of(), now()));
    }

    private List<PeerId> toldAtOnce(Struct statement) {
        gossip.spread(at.receive(statement).get(0).added());
        boolean hasWork = gossip.hasAnnouncements();
        List<PeerId> told =
                sentBy(() -> gossip.announce(now())).stream().map(Sent::to).toList();
        assertEquals(!told.isEmpty(), hasWork);
        assertFalse(gossip.hasAnnouncements());
        return told;
    }

    private Struct receipt(long credits) {
        return at.writer(0).receipt(at.id(lock), credits * CR);
    }

    private long greetedWithMarks() {
        return sentBy(() -> gossip.greet(now(), true)).stream()
                .filter(one -> !one.message.news().isEmpty())
                .count();
    }

    private long ticksWithComparison(int ticks) {
        return IntStream.range(0, ticks)
                .filter(tick -> sentBy(() -> gossip.greet(now(), true)).stream()
                        .anyMatch(one -> !one.message.probes().isEmpty()))
                .count();
    }

    @Test
    void aClaimWaitsForTheGreetingUnlessItIsLateOrExceedsAClosing() {
        at.receive(lock);
        at.passSeconds(HOUR);
        assertEquals(List.of(), toldAtOnce(receipt(1)));
        assertEquals(8, greetedWithMarks());
        assertEquals(0, greetedWithMarks());
        assertEquals(List.of(), toldAtOnce(at.closing(0, lock, 9, CR)));
        assertEquals(8, toldAtOnce(receipt(2)).size());
        Struct next = at.lock(0, lock, 9, CR);
        at.passSeconds(HOUR + 1);
        assertEquals(8, toldAtOnce(next).size());
    }

    @Test
    void ownTradesGoToAllAndAreRepeatedOnceToThoseThatDoNotReact() {
        Struct own = at.lock(0, null, 1, CR);
        List<Mark> mark = List.of(Mark.of(at.id(own)));
        assertEquals(8, toldAtOnce(own).size());
        assertEquals(List.of(), announces(2, mark));
        reply(3, StatementMessage.request(mark, now()));
        assertEquals(6, greetedWithMarks());
        assertEquals(0, greetedWithMarks());
    }

    @Test
    void withFourNeighboursNothingWaits() {
        at.receive(lock);
        at.peers(2, 3, 4).forEach(gossip::leave);
        assertEquals(List.of(), toldAtOnce(receipt(1)));
        gossip.leave(at.peer(5));
        assertEquals(4, toldAtOnce(receipt(2)).size());
        assertEquals(20, ticksWithComparison(20));
    }

    @Test
    void aNeighbourThatJoinsAgainIsNoLongerLazy() {
        at.receive(lock);
        join(4);
        assertEquals(at.peers(4), toldAtOnce(receipt(1)));
        assertEquals(20, ticksWithComparison(20));
    }

    @Test
    void aLockSkipsSilentNeighboursAndItsAnnouncers() {
        at.passSeconds(91);
        announces(2, marks);
        announces(3, marks);
        announces(4, List.of());
        assertTrue(gossip.hasAnnouncements());
        assertEquals(at.peers(4), toldAtOnce(lock));
        assertEquals(6, greetedWithMarks());
    }

    @Test
    void aNeighbourThatLacksALockAfterTenSecondsIsToldEverything() {
        assertEquals(6, toldAtOnce(lock).size());
        at.passSeconds(10);
        reply(2, StatementMessage.request(marks, now()));
        at.passSeconds(1);
        reply(3, StatementMessage.request(marks, now()));
        assertEquals(at.peers(3), toldAtOnce(receipt(1)));
    }

    @Test
    void setsAreComparedEveryTenthTickAndThreeTimesAfterASignOfLoss() {
        assertEquals(10, ticksWithComparison(10));
        assertEquals(0, ticksWithComparison(9));
        assertEquals(1, ticksWithComparison(1));
        announces(2, marks);
        at.passSeconds(6);
        assertEquals(3, ticksWithComparison(9));
        assertEquals(1, ticksWithComparison(1));
        at.passSeconds(90 - 6);
        announces(2, List.of());
        assertEquals(1, ticksWithComparison(10));
        at.passSeconds(91);
        announces(2, List.of());
        assertEquals(3, ticksWithComparison(9));
        at.receive(receipt(1));
        assertEquals(5, ticksWithComparison(5));
    }

    @Test
    void aMarkIsRequestedAgainAfterFiveSeconds() {
        assertEquals(1, announces(2, marks).size());
        at.passSeconds(5);
        assertEquals(List.of(), announces(3, marks));
        gossip.leave(at.peer(3));
        assertFalse(gossip.hasAnnouncements());
        at.passSeconds(1);
        assertEquals(1, announces(4, marks).size());
    }

    @Test
    void anEagerSecondAnnouncerIsAskedOnceAtTheNextTick() {
        join(3);
        announces(2, marks);
        announces(3, marks);
        assertFalse(gossip.hasAnnouncements());
        at.passSeconds(6);
        assertEquals(List.of(), sentBy(() -> gossip.announce(now())));
        Sent request = new Sent(at.peer(3), StatementMessage.request(marks, now()));
        assertTrue(sentBy(() -> gossip.greet(now(), true)).contains(request));
        assertFalse(sentBy(() -> gossip.greet(now(), true)).contains(request));
    }

    @Test
    void aClaimIsServedForAnHourAndItsMarkRememberedForDays() {
        at.receive(lock);
        toldAtOnce(receipt(1));
        Statement claim = at.statement(receipt(1));
        List<Mark> mark = List.of(claim.mark(at.fields(lock)));
        at.passSeconds(HOUR - 1);
        gossip.greet(now(), true);
        assertEquals(
                List.of(claim.bytes()),
                reply(2, StatementMessage.request(mark, now())).get(0).message.statements());
        at.passSeconds(1);
        gossip.greet(now(), true);
        assertEquals(List.of(), reply(2, StatementMessage.request(mark, now())));
        assertEquals(1, reply(2, StatementMessage.request(marks, now())).size());
        for (int generation = 0; generation < 2; generation++) {
            assertEquals(List.of(), announces(2, mark));
            at.passSeconds(4 * DAY);
            gossip.greet(now(), true);
        }
        assertEquals(1, announces(2, mark).size());
    }

    @Test
    void proofsAndRequestsGoToAllInTheOrderOfTheirIds() {
        List<PeerId> all = at.peers(2, 3, 4, 5, 6, 7, 8, 9).stream().sorted().toList();
        List<ByteString> proof = List.of(at.statement(lock).bytes());
        assertEquals(all.stream().map(to -> new Sent(to, carrying(proof))).toList(), sentBy(() -> gossip.warn(proof)));
        assertEquals(
                all.stream()
                        .map(to -> new Sent(to, StatementMessage.request(marks, now())))
                        .toList(),
                sentBy(() -> gossip.request(List.of(at.id(lock)))));
        assertEquals(List.of(), sentBy(() -> gossip.request(List.of())));
    }

    private StatementMessage carrying(List<ByteString> statements) {
        return new StatementMessage(now(), List.of(), List.of(), List.of(), List.of(), statements);
    }

    @ParameterizedTest
    @CsvSource({"15, 0", "16, 1"})
    void aDeliveryOfManyLocksContinuesTheComparison(int count, int replies) {
        at.receive(lock);
        Arrival.Delivery delivery = receive(2, carrying(List.of(ByteString.EMPTY)));
        IntStream.range(0, count).forEach(i -> at.receive(at.lock(5, null, 9, i)));
        assertEquals(replies, sentBy(() -> gossip.answer(delivery)).size());
    }

    @Test
    void anAnswerEndsAtItsSizeLimit() {
        Struct large = at.lock(0, null, 9, CR, 2, 3, 4, 5, 6);
        at.receive(large);
        StatementMessage request =
                StatementMessage.request(Collections.nCopies(StatementMessage.MARKS_MAX, Mark.of(at.id(large))), now());
        assertEquals(
                1
                        + (StatementMessage.STATEMENT_BYTES - 1)
                                / at.statement(large).bytes().length(),
                reply(2, request).get(0).message.statements().size());
    }

    @Test
    void refusedStatementsUseUpTheSendersRate() {
        Arrival.Delivery delivery = receive(2, carrying(List.of()));
        assertTrue(delivery.isEmpty());
        assertTrue(delivery.takeToken());
        IntStream.range(0, 200).forEach(i -> delivery.penalize());
        assertFalse(delivery.takeToken());
    }

    @Test
    void aSendersClockIsSkewedBeyondTheLimit() {
        long limit = now() + GossipNode.CLOCK_SKEW_MILLIS;
        assertFalse(receive(2, StatementMessage.request(marks, limit)).isClockSkewed());
        assertTrue(receive(2, StatementMessage.request(marks, limit + 1)).isClockSkewed());
    }

    @ParameterizedTest
    @CsvSource({"127, false, 127, 127", "128, true, 128, 128", "129, true, 129, 0", "1025, true, 1024, 0"})
    void aLinksQueueIsBoundedAndOverflowLeavesAGap(int queued, boolean isDue, int announced, int repeated) {
        Neighbour link = new Neighbour(risk.presence().joined(at.peer(2), 0), 0);
        link.isLazy = true;
        link.hasGap = false;
        IntStream.range(0, queued).forEach(i -> link.queue(new Mark(i, 0), false, 0));
        link.knows(marks.get(0));
        assertEquals(isDue, link.isDue);
        assertEquals(announced, link.takeAnnouncement().size());
        assertEquals(repeated, link.takeGreeting().size());
        assertEquals(repeated == 0, link.hasGap);
    }

    @Test
    void everyDrawIncludesTrustedNeighbours() {
        List<Neighbour> all = IntStream.range(0, 10)
                .mapToObj(peer -> new Neighbour(risk.presence().joined(at.peer(peer), 0), 0))
                .toList();
        List<Neighbour> trusted = all.subList(4, 7);
        NeighbourDraws draws = new NeighbourDraws(
                new SeededSampling(Hash.ofWords(5, 6, 7, 8)),
                peer -> at.peers(4, 5, 6).contains(peer) ? 1 : 0);
        for (int i = 0; i < 30; i++) {
            List<Neighbour> eager = draws.eager(all);
            assertEquals(6, Set.copyOf(eager).size());
            assertTrue(eager.containsAll(trusted));
            assertEquals(
                    1, draws.partners(all).stream().filter(trusted::contains).count());
        }
    }
}
