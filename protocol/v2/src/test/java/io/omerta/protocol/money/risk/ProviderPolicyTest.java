package io.omerta.protocol.money.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.Beginning;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.Decision;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.journal.RiskEntry;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An hour costs 2 cr, a lock holds 10 cr, and the allowance is 4 cr. */
class ProviderPolicyTest {
    private static final long CREDIT = 1_000_000;
    private static final long HOUR = MoneyTerms.HOUR;
    private static final long ALLOWANCE = 4 * CREDIT;
    private static final PeerId PROVIDER = peer(1);
    private static final PeerId STRANGER = peer(2);
    private static final PeerId FRIEND = peer(3);
    private static final PeerId MULE = peer(4);
    private static final MoneyTerms TERMS =
            MoneyTerms.of(new TreeMap<>(Map.of(STRANGER, 100 * CREDIT, FRIEND, 100 * CREDIT)));

    private record View(
            MoneyLock lock,
            Books books,
            long nowSeconds,
            long receivedSeconds,
            Settled settled,
            Map<PeerId, Boolean> votes,
            boolean wasOffline,
            long earnedMicros)
            implements LockView {}

    private final Books books = new Books(TERMS);
    private final Belief trust = initialTrust();
    private final List<RiskEntry> changes = new ArrayList<>();
    private final ProviderPolicy policy = new ProviderPolicy(trust, changes::add);
    private final Map<PeerId, Boolean> votes = new TreeMap<>();
    private boolean wasOffline;
    private long earnedMicros;
    private long now;
    private int locks;

    ProviderPolicyTest() {
        books.awakeFrom(0);
    }

    @AfterEach
    void theReportedChangesRestoreTrustAndRisk() {
        Belief restored = initialTrust();
        ProviderPolicy replay = new ProviderPolicy(restored, change -> {});
        for (RiskEntry change : changes) {
            if (change instanceof RiskEntry.Risked risk) {
                replay.apply(risk, false);
            } else {
                replay.apply(change);
            }
        }
        assertEquals(trust.leftMicros(now), restored.leftMicros(now));
        for (PeerId peer : List.of(STRANGER, FRIEND, MULE)) {
            assertEquals(trust.spareMicros(peer, now), restored.spareMicros(peer, now));
        }
    }

    @Test
    void strangersShareTheAllowanceUntilTheirLocksAreFirm() {
        assertEquals(Beginning.SOON, offer(STRANGER, null).beginning());
        MoneyLock first = serve(STRANGER, null);
        MoneyLock second = serve(STRANGER, first);
        assertEquals(Beginning.LATER, offer(STRANGER, second).beginning());
        assertEquals(Beginning.AT_ONCE, offer(FRIEND, null).beginning());

        advance(2 * HOUR - 1);
        policy.release(first.id(), books, now);
        assertEquals(0, trust.leftMicros(now));
        advance(1);
        policy.release(first.id(), books, now);
        policy.begin(view(first));
        assertEquals(2 * CREDIT, trust.leftMicros(now));
        assertEquals(new Decision(Beginning.AT_ONCE, true, null), policy.decide(view(first)));
    }

    @Test
    void anAccountWithAnEarlierConflictIsNeverServed() {
        MoneyLock first = receive(STRANGER, null, MULE);
        advance(3 * HOUR);
        receive(STRANGER, null, MULE);
        assertEquals(Decline.CONFLICT, offer(STRANGER, null).refusal());
        assertEquals(Decline.EARLIER_CONFLICT, offer(STRANGER, first).refusal());

        MoneyLock sale = receive(STRANGER, first, PROVIDER);
        advance(3 * HOUR);
        assertEquals(Decline.EARLIER_CONFLICT, policy.decide(view(sale)).refusal());
    }

    @Test
    void aConflictStopsTheVmAndAllServiceStaysAtRisk() {
        MoneyLock sale = serve(STRANGER, null);
        advance(3 * HOUR / 2);
        receive(STRANGER, null, MULE);
        assertEquals(Decline.CONFLICT, policy.decide(view(sale)).refusal());
        policy.served(view(sale), 3 * CREDIT);
        advance(5 * HOUR);
        policy.release(sale.id(), books, now);
        assertEquals(CREDIT, trust.leftMicros(now));
    }

    @Test
    void aShortSessionKeepsOnlyItsPriceAtRisk() {
        MoneyLock sale = serve(STRANGER, null);
        policy.begin(view(sale));
        policy.served(view(sale), CREDIT);
        policy.served(view(sale), CREDIT);
        assertEquals(3 * CREDIT, trust.leftMicros(now));
        assertEquals(2, changes.size());
    }

    @Test
    void serviceOnAFirmLockRaisesNoRisk() {
        MoneyLock sale = serve(STRANGER, null);
        advance(3 * HOUR);
        policy.served(view(sale), 6 * CREDIT);
        assertEquals(2 * CREDIT, trust.leftMicros(now));
    }

    @Test
    void aProviderThatConfirmsNothingRisksEachHourUntilItsAllowanceIsUsedUp() {
        MoneyLock sale = serve(STRANGER, null);
        books.asleepFrom(10);
        advance(ProviderPolicy.untilNextHourSeconds(0) - 1);
        assertFalse(policy.decide(view(sale)).isRefused());
        assertEquals(2 * CREDIT, trust.leftMicros(now));
        advance(1);
        assertFalse(policy.decide(view(sale)).isRefused());
        assertEquals(0, trust.leftMicros(now));
        advance(HOUR);
        assertEquals(Decline.NO_TRUST_LEFT, policy.decide(view(sale)).refusal());
    }

    @ParameterizedTest
    @CsvSource({"0, 3661", "3660, 1", "3661, 3600", "7300, 3561"})
    void theNextHourIsDueAMinuteAfterItBegins(long ageSeconds, long waitSeconds) {
        assertEquals(waitSeconds, ProviderPolicy.untilNextHourSeconds(ageSeconds));
    }

    @Test
    void aPaymentAddsTrustOnceAndTwoHoursAfterItsLock() {
        MoneyLock sale = serve(STRANGER, null);
        books.hear(new Claim(sale.id(), CREDIT, true), now);
        policy.claimSeen(sale, TERMS, now);
        advance(2 * HOUR - 1);
        assertEquals(0, policy.paid(view(sale)));
        advance(1);
        earnedMicros = policy.paid(view(sale));
        assertEquals(0, policy.paid(view(sale)));
        assertEquals(CREDIT, trust.believedMicros(STRANGER, now));
    }

    @Test
    void moneyThatIsNotFirmAddsTrustOnlyIfTheJuryConfirmsIt() {
        MoneyLock sale = serveOnContestedMoney();
        books.hear(new Claim(sale.id(), CREDIT, true), now);
        advance(3 * HOUR);
        votes.put(FRIEND, false);
        assertEquals(0, policy.paid(view(sale)));
        votes.put(FRIEND, true);
        assertEquals(CREDIT, policy.paid(view(sale)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jurorsCarryALockThatTheyConfirmUnlessTheProviderWasOffline(boolean offline) {
        wasOffline = offline;
        MoneyLock sale = serveOnContestedMoney();
        advance(95 * 60);
        assertFalse(policy.needsAnswers(view(sale)));
        advance(1);
        assertTrue(policy.needsAnswers(view(sale)));

        advance(HOUR);
        votes.putAll(Map.of(FRIEND, true, STRANGER, false));
        assertTrue(policy.decide(view(sale)).isRelied());
        assertFalse(policy.needsAnswers(view(sale)));
        assertEquals(
                List.of(offline ? MULE : FRIEND),
                trust.riskOf(sale.id()).orElseThrow().names());
    }

    @Test
    void aDoubleSpendConvictsTheTrustedPeersThatSignedTwice() {
        List<PeerId> guilty =
                ProviderPolicy.doubleSigners(STRANGER, List.of(FRIEND, MULE), Stream.of(PROVIDER, FRIEND));
        assertEquals(List.of(STRANGER, FRIEND), guilty);
        guilty.forEach(peer -> policy.convict(peer, now));
        assertEquals(List.of(FRIEND), trust.excluded());
        assertEquals(Decline.CONVICTED, offer(FRIEND, null).refusal());
    }

    @Test
    void theRisksOfConsumerAndProviderAreReleasedSeparately() {
        MoneyLock sale = serve(STRANGER, null);
        MoneyLock purchase = receive(FRIEND, null, MULE);
        trust.pay(purchase.id(), CREDIT, MULE, now);
        advance(3 * HOUR);
        policy.release(purchase.id(), books, now);
        trust.settleAdvance(sale.id(), 0);
        assertEquals(List.of(sale.id(), purchase.id()), trust.risked());
        trust.settleAdvance(purchase.id(), 0);
        assertEquals(List.of(sale.id()), trust.risked());
    }

    /** The mule's income is confirmed here, but a conflict in its second hour keeps it from becoming firm. */
    private MoneyLock serveOnContestedMoney() {
        MoneyLock gift = receive(STRANGER, null, MULE);
        books.hear(new Claim(gift.id(), gift.amountMicros(), true), now);
        advance(3 * HOUR / 2);
        receive(STRANGER, null, FRIEND);
        return serve(MULE, null);
    }

    private Decision offer(PeerId account, MoneyLock before) {
        return policy.offer(draft(account, before, PROVIDER), books, books.own());
    }

    private MoneyLock serve(PeerId account, MoneyLock before) {
        MoneyLock lock = receive(account, before, PROVIDER);
        policy.begin(view(lock));
        return lock;
    }

    private MoneyLock receive(PeerId account, MoneyLock before, PeerId payee) {
        MoneyLock lock = draft(account, before, payee);
        books.hear(lock, List.of(), now);
        return lock;
    }

    private MoneyLock draft(PeerId account, MoneyLock before, PeerId payee) {
        long micros = (payee.equals(PROVIDER) ? 10 : 20) * CREDIT;
        return new MoneyLock(
                Hash.ofWords(++locks, 0, 0, 0),
                account,
                before == null ? null : before.id(),
                payee,
                micros,
                2 * CREDIT,
                now,
                now + 9 * HOUR,
                List.of(),
                0,
                List.of());
    }

    private View view(MoneyLock lock) {
        return new View(lock, books, now, lock.startSeconds(), books.own(), votes, wasOffline, earnedMicros);
    }

    private void advance(long seconds) {
        now += seconds;
        books.advance(now);
    }

    private static Belief initialTrust() {
        Belief trust = new Belief(TERMS, ALLOWANCE);
        trust.deal(FRIEND, 20 * CREDIT, 0);
        return trust;
    }

    private static PeerId peer(int number) {
        byte[] bytes = new byte[PeerId.BYTES];
        bytes[0] = (byte) number;
        return PeerId.of(bytes);
    }
}
