package io.omerta.protocol.peer.v3;

import static io.omerta.protocol.peer.v3.Town.CREDIT;
import static io.omerta.protocol.peer.v3.Town.DAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Floods, the largest amounts and the latest times on whole peers of protocol v3. */
class BadInputOnV3Test {
    private static PeerId stranger(Town town, int number) {
        return town.identities.signer(1_000 + number).peerId();
    }

    private static Struct lock(Town town, Resident consumer, Resident provider, long start) {
        return new StatementWriter(consumer.identity.signer(), town.hasher)
                .lock(
                        consumer.author().before(null),
                        provider.id,
                        CREDIT,
                        Town.RATE,
                        start,
                        start + 8L * DAY,
                        List.of(),
                        start,
                        List.of(),
                        Hash.ofWords(1, 1, 1, 1));
    }

    private static void sendGarbage(Town town, Resident victim, int identities) {
        for (int i = 0; i < identities; i++) {
            victim.ledger()
                    .receive(
                            stranger(town, i),
                            new Parcel.Bytes(new byte[] {MessageCodec.VERSION, 2, 3}),
                            town.nowMillis);
        }
    }

    @Test
    void garbageFromFreeIdentitiesLeavesNoLinksBehindOnAnIdlePeer() {
        Town town = Town.founded(4, 1);
        Resident victim = town.get(1);
        Statement payment = town.get(2).author().payment(null, victim.id, CREDIT, 0);
        town.run(3 * DAY);

        sendGarbage(town, victim, 1_000);
        PeerId first = stranger(town, 0);
        Message.News news = new Message.News(List.of(payment), List.of());
        victim.node().links().receive(first, new Message(new Place(0, first, 0), false, news), town.nowMillis);

        assertEquals(1_000, victim.node().refusals().get(Refusal.MALFORMED));
        assertFalse(victim.node().archive().holds(payment.id()), "a message without a link is ignored");
    }

    @Test
    void freeIdentitiesDoNotEndTheExchangeWithAMemberThatIsNoNeighbour() {
        Town town = Town.founded(6, 1);
        Resident payer = town.get(1);
        payer.pay(town.get(4), CREDIT);

        sendGarbage(town, payer, 1_000);
        payer.node().wake(town.nowMillis);

        assertTrue(payer.node().links().isReconcilingWith(town.get(4).id));
    }

    @Test
    void aStrangersRequestsDoNotTakeThePlacesOfOthersThatWaitForAnExchange() {
        Town town = new Town(5, LedgerTerms.STANDARD).found(4, 1, setup -> setup);
        Resident stranger = town.get(4);
        Resident provider = town.get(2);
        List<Parcel> requests = new ArrayList<>();
        town.isLost = (from, frame) -> from.equals(stranger) && (!Town.isOfSession(frame) || requests.add(frame));
        stranger.rent(provider, CREDIT);
        town.run(4);
        provider.pay(stranger, 1);
        town.run(4);

        for (int i = 0; i < 1_000; i++) {
            provider.take(new Input.MessageReceived(stranger.index, requests.get(0)));
        }
        provider.pay(town.get(0), CREDIT);

        assertEquals(1, provider.payments.size(), "the second payment waits for its payee's statements");
        town.run(1);
        assertEquals(2, provider.payments.size());
    }

    @Test
    void aPaymentToAPayeeThatIsAwayIsSignedAtOnceWhileAnotherWaits() {
        Town town = new Town(5, LedgerTerms.STANDARD).found(4, 1, setup -> setup);
        Resident payer = town.get(2);
        Resident payee = town.get(3);
        town.isLost = (from, frame) -> from.equals(payee);

        payer.pay(payee, 1);
        assertEquals(0, payer.payments.size());
        payer.take(new LedgerCommand.Pay(payee.id, 1, null, true).toInput());

        assertEquals(1, payer.payments.size());
    }

    @Test
    void aLineOfForgedLocksCostsOneSignatureCheck() {
        Town town = Town.founded(3, 1);
        Resident provider = town.get(2);
        StatementWriter forger = new StatementWriter(town.identities.signer(1_000), town.hasher);
        List<Struct> line = LongStream.range(0, 8)
                .mapToObj(start -> forger.signed(lock(town, town.get(1), provider, start), List.of()))
                .toList();

        provider.ledger().natives().hearLine(ValueList.of(line));

        assertEquals(Map.of(Refusal.INVALID, 1L), provider.node().refusals());
    }

    @Test
    void aReleaseThatIsDueInCenturiesOverflowsNoTimer() {
        Town town = Town.founded(3, 1);
        Resident cheat = town.get(1);
        long start = town.nowMillis / 1_000 + 400L * 365 * DAY;
        StatementWriter writer = new StatementWriter(cheat.identity.signer(), town.hasher);
        Struct terms = lock(town, cheat, town.get(2), start);
        Statement lock =
                town.reader.read(writer.signed(terms, List.of()), refusal -> {}).orElseThrow();

        cheat.order(LedgerCommand.Send.of(
                town.get(0).id, List.of(lock, cheat.author().release(lock.id(), 0))));
        town.run(4 * DAY);
        long events = town.events;
        town.run(100L * DAY);

        assertEquals(1, town.get(0).node().waitingStatements());
        assertEquals(events, town.events);
    }

    @Test
    void theLargestPaymentsAreNeverReadAsCovered() {
        Town town = Town.founded(3, 1);
        Resident cheat = town.get(1);
        Hash previous = null;
        for (int i = 0; i < 4; i++) {
            Statement payment = cheat.author().payment(previous, town.get(2).id, Long.MAX_VALUE, i);
            cheat.order(LedgerCommand.Publish.of(payment));
            town.run(1);
            previous = payment.id();

            assertTrue(town.get(2).ledger().counted().freeAfterMicros(payment.id()) < 0, "payment " + i);
        }
        town.assertAgreement();
    }
}
