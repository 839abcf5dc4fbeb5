package io.omerta.protocol.money.node;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.FUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.ledger.LedgerFixture;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers that a node gives the state machines of its sessions. */
class MoneyNativesTest {
    private static final Value YES = Value.Bool.TRUE;
    private static final Value NO = Value.Bool.FALSE;
    private static final Value NONE = Value.Absent.INSTANCE;

    private final LoneNode consumer = new LoneNode(0);
    private final LoneNode provider = new LoneNode(1);
    private final LedgerFixture at = consumer.at;
    private final Struct lock =
            at.amended(0, at.lock(0, null, 1, 10 * CR), "meters", ValueList.of(at.peers(2, 3, 4, 5, 6)));
    private final Hash id = at.id(lock);
    private final Struct receipt = at.writer(0).receipt(id, CR);
    private final Struct forged = at.writer(2).signed((Struct) lock.get(0), List.of());

    private static Value number(long value) {
        return new Value.Int(value);
    }

    private static Struct proven(Value signed, Value byConsumer, Value byMeters) {
        return Struct.of(MoneyForms.PROVEN_CLAIM.shape(), signed, byConsumer, byMeters);
    }

    private Struct total(int meter, long ranSeconds) {
        return at.writer(meter).meterTotal(id, 2 * CR, at.writer(1).count(id, ranSeconds));
    }

    private Struct metered(int signer) {
        return StatementWriter.metered(
                at.writer(signer).away(id, 5 * CR, 0, 0, 0), List.of(total(2, HOUR), total(3, HOUR), total(4, HOUR)));
    }

    @Test
    void aKeeperTakesOneGenuineProofAndReturnsTheHighest() {
        for (Struct wrong : List.of(
                proven(forged, NONE, NONE), proven(lock, receipt, metered(0)), proven(lock, NONE, metered(1)))) {
            assertEquals(NO, provider.call("keep_claim", wrong));
        }
        assertEquals(NO, provider.call("show_claim", id));
        for (Struct right :
                List.of(proven(lock, NONE, NONE), proven(lock, receipt, NONE), proven(lock, NONE, metered(0)))) {
            assertEquals(YES, provider.call("keep_claim", right));
            assertEquals(right, provider.call("newest_claim", id));
        }
        assertEquals(YES, provider.call("keep_metered", metered(0)));
        assertEquals(YES, provider.call("show_claim", id));
        assertTrue(provider.observed.contains(metered(0)));
    }

    @Test
    void aClosingEndsServiceAndLeavesItsPriceAtRisk() {
        assertEquals(NO, provider.call("book_risk", id));
        provider.money.trust(at.peer(0), 5 * CR);
        assertEquals(new Value.EnumMember("AT_ONCE"), provider.call("would_begin", lock.get(0)));
        provider.receive(lock);
        provider.runMinutes(1);
        assertEquals(new Value.EnumMember("AT_ONCE"), provider.call("begins", id));
        assertEquals(YES, provider.call("book_risk", id));
        assertEquals(YES, provider.call("keep_receipt", receipt));
        Struct closing = (Struct) provider.call("own_closing", id, number(0));
        assertEquals(new Value.EnumMember("NEVER"), provider.call("begins", id));
        provider.receive(closing);
        provider.restart();
        assertEquals(closing, provider.call("known_closing", id));
        assertEquals(CR, provider.money.belief().riskOf(id).orElseThrow().knownMicros());
        assertFalse(provider.money.risk().provider().relies(id));
        provider.runMinutes(121);
        assertTrue(provider.money.risk().provider().relies(id));
        assertEquals(Optional.empty(), provider.money.belief().riskOf(id));
    }

    @Test
    void aRefusedOfferIsReportedAndItsAccountComparedWithTheJury() {
        provider.skipSeconds(2 * HOUR);
        provider.runMinutes(80);
        assertEquals(
                new Value.EnumMember("NEVER"),
                provider.call("would_begin", provider.at.lock(5, null, 1, CR).get(0)));
        assertInstanceOf(Decline.class, provider.observed.get(1));
        List<PeerId> asked = new ArrayList<>();
        for (int minute = 0; minute < 15; minute++) {
            provider.runMinutes(1);
            provider.money.question().ifPresent(question -> asked.addAll(question.accounts()));
        }
        assertTrue(asked.contains(at.peer(5)));
    }

    @Test
    void anAuditConvictsAMeterByItsTotal() {
        ValueList empty = ValueList.EMPTY;
        ValueList overstated = ValueList.of(total(2, 1));
        ValueList closings = ValueList.of(at.closing(0, lock, 1, CR));
        assertEquals(YES, provider.call("hear_held", empty, empty, empty));
        assertEquals(NO, provider.call("hear_held", ValueList.of(forged), empty, overstated));
        assertEquals(YES, provider.call("hear_held", ValueList.of(lock), closings, empty));
        assertEquals(NO, provider.call("hear_held", empty, empty, ValueList.of(total(2, HOUR))));
        assertEquals(YES, provider.call("hear_held", empty, empty, overstated));
        assertEquals(ValueList.of(at.peer(2)), provider.call("convicted_meters", id, overstated));
        assertEquals(overstated, provider.call("held_totals", at.peer(2), number(5)));
        assertEquals(ValueList.of(lock), provider.call("held_locks", at.peer(0), number(5)));
        assertEquals(closings, provider.call("held_closings", at.peer(0), number(5)));
        assertEquals(1, ((ValueList) provider.call("contradictions", at.peer(2))).size());
    }

    @Test
    void anEarlierLockMustBeAcceptedUnlessItHasExpired() {
        ValueList unconnected = ValueList.of(at.lock(0, lock, 1, CR));
        provider.skipSeconds(at.fields(lock).keptUntilSeconds() - at.seconds());
        assertEquals(NO, provider.call("hear_line", unconnected));
        provider.skipSeconds(1);
        assertEquals(YES, provider.call("hear_line", unconnected));
    }

    @Test
    void theNextLockComesWithTheLastEightThatAreNotFirm() {
        assertEquals(at.ledger.reader().beginning(at.peer(0)), consumer.call("last_lock", at.peer(0)));
        List<Struct> chain = new ArrayList<>(List.of(lock));
        IntStream.range(0, 9).forEach(i -> chain.add(at.lock(0, chain.get(i), 1, CR)));
        chain.forEach(consumer::receive);
        Struct next = (Struct) consumer.call("next_lock");
        assertEquals(ValueList.of(chain.subList(2, 10)), next.get("line"));
        assertEquals(number(81 * CR - 111_000), next.get("free"));
        assertEquals(ValueList.of(chain.subList(1, 3)), consumer.call("line_after", at.peer(0), id, number(2)));
        consumer.runMinutes(121);
        assertEquals(ValueList.EMPTY, ((Struct) consumer.call("next_lock")).get("line"));
    }

    @Test
    void afterADayFiveNeighboursAreAppointedAndTheirFeesSetAside() {
        for (int period = 0; period < DAY / 300; period++) {
            consumer.greetedBy(2, 3, 4, 5, 6);
            assertEquals(List.of(), consumer.money.witnesses());
            consumer.skipSeconds(300);
        }
        assertEquals(5, consumer.money.witnesses().size());
        assertEquals(number(FUNDS - 11_000), ((Struct) consumer.call("next_lock")).get("free"));
        assertEquals(11_000, consumer.money.wallet().lockMicros());
    }

    @Test
    void keepersAreTheMostTrustedPeersThatMayAnswer() {
        IntStream.range(0, 6).forEach(peer -> provider.money.trust(at.peer(peer), (9 - peer) * CR));
        provider.money.join(at.peer(2), provider.nowMillis());
        assertEquals(ValueList.of(at.peers(9, 2, 3, 4, 5)), provider.call("believed_peers", at.peer(0)));
        assertEquals(ValueList.of(at.peers(9, 3, 4)), provider.call("receipt_keepers", at.peer(0)));
    }

    @Test
    void anAdvanceThatWasNotServedStaysAtRiskAcrossARestart() {
        assertEquals(NO, consumer.call("risk_ahead", id, number(CR)));
        consumer.receive(lock);
        assertEquals(YES, consumer.call("pays_ahead", at.peer(1), number(2 * CR), number(60_000)));
        assertEquals(YES, consumer.call("risk_ahead", id, number(CR)));
        consumer.restart();
        assertEquals(NO, consumer.call("pays_ahead", at.peer(1), number(2 * CR), number(60_000)));
        assertEquals(number(7), consumer.call("settle_ahead", id, number(7)));
        consumer.restart();
        assertEquals(number(7), consumer.call("settle_ahead", id, number(CR)));
    }

    @ParameterizedTest
    @CsvSource({"false, 1000000", "true, 0"})
    void aPaymentAddsTrustUnlessItIsExempt(boolean isExempt, long trust) {
        consumer.money.exemptFromTrust(any -> isExempt);
        consumer.receive(lock, at.closing(0, lock, 1, CR));
        consumer.runMinutes(62);
        consumer.restart();
        assertEquals(trust, consumer.money.weightMicros(at.peer(1)));
    }

    @Test
    void aLockAndItsClosingAreTakenOnlyInTheirFirstSession() {
        Struct closing = at.closing(0, lock, 1, CR);
        for (LoneNode party : List.of(consumer, provider)) {
            assertEquals(NO, party.call("hear_lock", forged));
            assertEquals(YES, party.call("hear_lock", lock));
            assertEquals(YES, party.call("hear_closing", closing));
            party.session = id;
            party.acrossRestarts(() -> assertEquals(
                    List.of(NO, NO), List.of(party.call("hear_lock", lock), party.call("hear_closing", closing))));
        }
        LoneNode meter = new LoneNode(2);
        assertEquals(NO, meter.call("hear_lock", forged));
        assertEquals(YES, meter.call("hear_lock", lock));
        meter.session = id;
        assertEquals(YES, meter.call("hear_lock", lock));
    }

    @Test
    void oneValidOwnLockCanWaitForItsWitnesses() {
        Struct first = at.lock(0, null, 1, CR, 1, 2, 3, 4, 5);
        Struct next = at.lock(0, first, 1, CR);
        consumer.receive(first);
        provider.receive(first);
        assertEquals(NO, consumer.call("hear_lock", at.lock(0, first, 1, CR, 2)));
        assertEquals(YES, consumer.call("hear_lock", next));
        consumer.session = id;
        assertEquals(NO, consumer.call("hear_lock", at.lock(0, first, 2, CR)));
        assertEquals(at.writer(1).witnessed(at.id(next)).get("signature"), provider.call("witness_lock", next.get(0)));
        assertEquals(1, provider.money.signedBy(at.peer(0)).size());
    }

    @ParameterizedTest
    @CsvSource({"0, 120000000, 0", "0, 120000060, 60000", "9, 1200000000, 0", "9, 1200000060, 60000"})
    void aProviderAsksForAMinuteThatNeitherAllowanceNorTrustCovers(int peer, long rate, long aheadMillis) {
        provider.runMinutes(0);
        assertEquals(number(aheadMillis), provider.call("ahead_asked", at.peer(peer), number(rate)));
    }

    @Test
    void sessionsReadTheSettingsAndReportHealthChecks() {
        assertEquals(number(2 * CR), provider.call("hourly_rate"));
        assertEquals(number(10), provider.call("forgiven_percent"));
        assertEquals(number(0), provider.call("lock_grace", at.peer(2), number(CR), new Value.Timestamp(0)));
        ValueList silent = ValueList.of(at.peer(2));
        assertEquals(silent, provider.call("note_health", ValueList.EMPTY, silent, number(1)));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void anAnswerAboveTheLargestAmountIsRefused(long excess, boolean isTaken) {
        Struct word = Struct.of(MoneyForms.WORD.shape(), id, number(0), number(MoneyTerms.AMOUNT_MAX + excess), NONE);
        assertEquals(isTaken ? YES : NO, provider.call("hear_word", at.peer(9), ValueList.of(word), ValueList.EMPTY));
    }

    @Test
    void aRefusalNamesItsFirstReason() {
        provider.money.trust(at.peer(0), CR);
        Struct next = at.lock(0, lock, 1, CR);
        Struct conflicting = at.lock(0, null, 2, CR);
        Struct postdated = at.amended(0, next, "start", new Value.Timestamp(provider.nowMillis() + 600_000));
        provider.call("would_begin", next.get(0));
        provider.receive(lock);
        provider.call("would_begin", at.lock(0, lock, 1, FUNDS).get(0));
        provider.call("would_begin", conflicting.get(0));
        provider.receive(postdated);
        provider.call("begins", at.id(postdated));
        provider.receive(conflicting);
        provider.call("begins", id);
        provider.call("begins", at.id(postdated));
        provider.call("would_begin", at.lock(0, postdated, 1, CR).get(0));
        assertEquals(
                List.of(
                        Decline.NO_PREVIOUS_LOCK,
                        Decline.NO_MONEY,
                        Decline.CONFLICT,
                        Decline.NOT_STARTED,
                        Decline.CONFLICT,
                        Decline.CONVICTED,
                        Decline.CONVICTED),
                provider.observed.stream().filter(Decline.class::isInstance).toList());
    }

    @Test
    void unpaidServiceStaysAtRiskWithItsConsumer() {
        provider.money.trust(at.peer(0), 8 * CR);
        provider.receive(lock);
        provider.call("book_risk", id);
        provider.skipSeconds(31L * DAY);
        provider.acrossRestarts(() ->
                assertEquals(2 * CR, provider.money.wallet().trusted().get(1).lostMicros()));
    }

    @Test
    void aRestoredSessionPassesOnNoReceiptAboveItsClosing() {
        provider.receive(lock);
        provider.runMinutes(10);
        provider.journal.addAll(RestoredAccount.journal(provider.nowMillis(), provider.nowMillis(), true, at.peers(9)));
        provider.restart();
        provider.receive(at.closing(0, lock, 1, CR / 2));

        assertEquals(YES, provider.call("keep_claim", proven(lock, receipt, NONE)));
        assertEquals(NO, provider.call("show_claim", id));
        assertEquals(proven(lock, NONE, NONE), provider.call("newest_claim", id));
    }
}
