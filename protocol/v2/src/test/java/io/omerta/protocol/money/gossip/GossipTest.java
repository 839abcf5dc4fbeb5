package io.omerta.protocol.money.gossip;

import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.SeededSampling;
import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.risk.Risk;
import io.omerta.protocol.money.risk.Trusting;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GossipTest {
    private record Sent(PeerId to, StatementMessage message) {}

    private final LedgerFixture at = LedgerFixture.online(1);
    private final Risk risk = new Risk(at.ledger, Trusting.anchors(at, 2), at, at.disk.journal, at);
    private final List<Sent> sent = new ArrayList<>();
    private final Gossip gossip = new Gossip(
            at.ledger,
            risk.trust(),
            new SeededSampling(Hash.ofWords(1, 2, 3, 4)),
            at,
            (to, parcel) -> sent.add(
                    new Sent(to, ((Parsed.Read<StatementMessage>) StatementMessage.CODEC.parse(parcel)).record())));
    private final long now = 1000 * at.seconds();
    private final Struct lock = at.lock(0, null, 9, CR);
    private final List<Mark> marks = List.of(Mark.of(at.id(lock)));

    @BeforeEach
    void joinEightLazyNeighbours() {
        for (int peer = 2; peer < 10; peer++) {
            gossip.join(risk.presence().joined(at.peer(peer), at.seconds()), now);
            gossip.announceLazilyTo(at.peer(peer));
        }
    }

    private Arrival.Delivery deliver(int from, StatementMessage message) {
        return (Arrival.Delivery) gossip.receive(at.peer(from), StatementMessage.CODEC.parcel(message), now);
    }

    @Test
    void aLockIsAnnouncedToSixAtOnceAndToAllWithTheGreeting() {
        gossip.spread(at.receive(lock).get(0).added());
        gossip.announce(now);
        assertEquals(6, sent.size());
        assertTrue(sent.stream().anyMatch(one -> one.to.equals(at.peer(2))), "the trusted neighbour is among them");

        sent.clear();
        gossip.greet(now, true);
        assertEquals(
                Collections.nCopies(8, marks),
                sent.stream().map(one -> one.message.news()).toList());
    }

    @Test
    void aSecondAnnouncerIsAskedOnlyAfterFiveSeconds() {
        gossip.answer(deliver(2, StatementMessage.announcement(marks, List.of(), now)));
        gossip.answer(deliver(3, StatementMessage.announcement(marks, List.of(), now)));
        gossip.announce(now + 5_000);
        gossip.announce(now + 5_001);

        assertEquals(
                List.of(
                        new Sent(at.peer(2), StatementMessage.request(marks, now)),
                        new Sent(at.peer(3), StatementMessage.request(marks, now + 5_001))),
                sent);
    }

    @Test
    void theSenderOfAWaitingLockIsAskedForItsPredecessorWhichIsDroppedIfExpired() {
        Statement second = at.statement(at.lock(0, lock, 9, CR));
        Arrival.Delivery delivery = deliver(
                4, new StatementMessage(now, List.of(), List.of(), List.of(), List.of(), List.of(second.bytes())));
        gossip.waits(second.lock());
        gossip.answer(delivery);
        assertEquals(List.of(new Sent(at.peer(4), StatementMessage.request(marks, now))), sent);

        at.passMinutes(30 * 60);
        assertFalse(gossip.dropsExpired(second));
        assertTrue(gossip.dropsExpired(at.statement(lock)));
    }

    @Test
    void malformedMessagesUseUpOnlyTheirSendersRate() {
        Parcel noise = new Parcel.Bytes(new byte[] {1});
        for (int i = 0; i < 200; i++) {
            gossip.receive(at.peer(2), noise, now);
        }
        assertEquals(new Arrival.Rejected(StatementRefusal.OVER_RATE), gossip.receive(at.peer(2), noise, now));
        assertEquals(new Arrival.Rejected(StatementRefusal.MALFORMED), gossip.receive(at.peer(3), noise, now));
    }
}
