package io.omerta.protocol.transaction;

import static io.omerta.protocol.transaction.MoneyHarness.CONSUMER;
import static io.omerta.protocol.transaction.MoneyHarness.CREDIT;
import static io.omerta.protocol.transaction.MoneyHarness.PROVIDER;
import static io.omerta.protocol.transaction.MoneyHarness.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.language.model.ParameterModel;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The functions of the built-in transactions at their limits. */
class MoneyRulesTest {
    private static final long SECOND = 1_000;
    private static final long HOUR = 3_600 * SECOND;

    private final MoneyHarness harness = MoneyHarness.ofAcquaintances(1);
    private final MoneyForge forge = new MoneyForge(harness);
    private final NodeIdentity stranger = harness.identity(99);

    private FunctionProbe probe(ShippedTransactions shipped, String parameters, String type, String expression) {
        return FunctionProbe.of(
                shipped, harness.peer(0), harness.hasher, harness.keys.verifier(), parameters, type, expression);
    }

    private static long ask(FunctionProbe probe, long... arguments) {
        Value[] numbers = Arrays.stream(arguments).mapToObj(Value.Int::new).toArray(Value[]::new);
        return ((Value.Int) probe.ask(numbers)).value();
    }

    private static Value.Timestamp time(long millis) {
        return new Value.Timestamp(millis);
    }

    private static Map<String, Long> counts(TransactionSpec transaction) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (ParameterModel parameter : transaction.model().parameters()) {
            if (Objects.equals(parameter.unit(), "count") && parameter.value() instanceof Value.Int value) {
                counts.put(parameter.name(), value.value());
            }
        }
        return counts;
    }

    @Test
    void countsAreThoseOfTheDesign() {
        String shared = "CABAL=5, METERS_SIGN=3, ";
        List<String> counts = MoneyHarness.SHIPPED.stream()
                .map(transaction -> counts(transaction).toString())
                .toList();
        assertEquals(
                List.of(
                        "{" + shared + "RETRIES=5, REQUESTS=30}",
                        "{" + shared + "MISSES_MAX=10, AWAY_RETRIES=6, REQUESTS=30}",
                        "{" + shared + "RETRIES=5, REQUESTS=30}",
                        "{" + shared + "RETRIES=5, ENTRIES_MAX=16, STATEMENTS_MAX=512, PAGES_MAX=256, REQUESTS=30}",
                        "{" + shared + "RETRIES=5, STATEMENTS_MAX=6, REQUESTS=10}",
                        "{" + shared + "RETRIES=3, MISSES_MAX=3, REQUESTS=10}"),
                counts);
    }

    @Test
    void onlyWhoWasAskedHasAnsweredAndEachOnce() {
        FunctionProbe once = probe(
                ShippedTransactions.METERING,
                "answered list<peer_id>, asked list<peer_id>",
                "bool",
                "IS_EACH_ONCE(answered, asked)");
        ValueList asked = ValueList.of(harness.peer(1), harness.peer(2));
        assertTrue(once.holds(ValueList.of(harness.peer(2), harness.peer(1)), asked));
        assertFalse(once.holds(ValueList.of(harness.peer(1), harness.peer(1)), asked));
        assertFalse(once.holds(ValueList.of(harness.peer(1), stranger.peerId()), asked));
    }

    @Test
    void theSecondHasAPrice() {
        FunctionProbe price = probe(
                ShippedTransactions.METERING,
                "served duration, rate uint, amount uint",
                "uint",
                "PRICE(served, rate, amount)");
        assertEquals(16_666, ask(price, 30 * SECOND, RATE, 3 * CREDIT));
        assertEquals(33_333, ask(price, 60 * SECOND, RATE, 3 * CREDIT));
        assertEquals(3 * CREDIT, ask(price, 2 * HOUR, RATE, 3 * CREDIT));
        assertEquals(0, ask(price, 999, RATE, 3 * CREDIT));
        assertEquals(1, ask(price, SECOND, 1, 3 * CREDIT));
        assertEquals(0, ask(price, HOUR, 0, 3 * CREDIT));
        assertEquals(0, ask(price, -HOUR, RATE, 3 * CREDIT));
    }

    @Test
    void moneyPaysForWholeSeconds() {
        FunctionProbe paid = probe(
                ShippedTransactions.METERING,
                "total uint, rate uint, amount uint",
                "duration",
                "PAID_TIME(total, rate, amount)");
        assertEquals(29 * SECOND, ask(paid, 16_665, RATE, 3 * CREDIT));
        assertEquals(30 * SECOND, ask(paid, 16_666, RATE, 3 * CREDIT));
        assertEquals(0, ask(paid, 0, RATE, 3 * CREDIT));
        assertEquals(HOUR * 3 / 2, ask(paid, 3 * CREDIT, RATE, 3 * CREDIT));
        assertEquals(HOUR * 3 / 2, ask(paid, Long.MAX_VALUE, RATE, 3 * CREDIT));
        assertEquals(24 * HOUR, ask(paid, 0, 0, 3 * CREDIT));
        assertEquals(24 * HOUR, ask(paid, 1_999_999_999_999_999L, 1, 2_000_000_000_000_000L));
        FunctionProbe most = probe(
                ShippedTransactions.METERING,
                "total uint, rate uint, amount uint, ahead duration",
                "duration",
                "MOST_SERVED(total, rate, amount, ahead)");
        assertEquals(90 * SECOND, ask(most, 33_333, RATE, 3 * CREDIT, 30 * SECOND));
        assertEquals(HOUR / 2 + 59 * SECOND, ask(most, CREDIT - 1, RATE, CREDIT, 0));
        assertEquals(HOUR / 2, ask(most, CREDIT, RATE, CREDIT, 0));
        assertEquals(HOUR / 2, ask(most, CREDIT, RATE, CREDIT, 30 * SECOND));
    }

    @Test
    void theThirdHighestTotalCounts() {
        FunctionProbe metered =
                probe(ShippedTransactions.METERING, "totals list<uint>, most uint", "uint", "METERED(totals, most)");
        assertEquals(new Value.Int(7), metered.ask(numbers(5, 9, 7, 100), new Value.Int(50)));
        assertEquals(new Value.Int(50), metered.ask(numbers(60, 70, 80), new Value.Int(50)));
        assertEquals(new Value.Int(0), metered.ask(numbers(60, 70), new Value.Int(50)));
    }

    private static ValueList numbers(long... numbers) {
        return ValueList.of(Arrays.stream(numbers).mapToObj(Value.Int::new).toList());
    }

    @Test
    void aCountStopsWhileTheMachineRests() {
        FunctionProbe served = probe(
                ShippedTransactions.METERING,
                "count duration, since timestamp, running bool, now timestamp",
                "duration",
                "SERVED(count, since, running, now, SLEPT)");
        Value count = new Value.Int(5);
        assertEquals(new Value.Int(12), served.ask(count, time(3), Value.Bool.TRUE, time(10)));
        assertEquals(count, served.ask(count, time(3), Value.Bool.FALSE, time(10)));
        assertEquals(new Value.Int(60_005), served.ask(count, time(3), Value.Bool.TRUE, time(60_003)));
        assertEquals(count, served.ask(count, time(3), Value.Bool.TRUE, time(60_004)), "it has slept");
    }

    @Test
    void aMomentHasComeWhenItIsThere() {
        FunctionProbe hasCome =
                probe(ShippedTransactions.METERING, "moment timestamp, now timestamp", "bool", "HAS_COME(moment, now)");
        assertTrue(hasCome.holds(time(10), time(10)));
        assertFalse(hasCome.holds(time(10), time(9)));
        FunctionProbe hasSlept = probe(
                ShippedTransactions.METERING, "looked timestamp, now timestamp", "bool", "HAS_SLEPT(looked, now)");
        assertFalse(hasSlept.holds(time(3), time(60_003)));
        assertTrue(hasSlept.holds(time(3), time(60_004)));
    }

    @Test
    void aReceiptRaisesATotalUpToTheLock() {
        Hash session = harness.lock(CREDIT, 1, false);
        harness.runSeconds(10);
        Value lock = harness.variable(CONSUMER, "00", session, "Consumer", "lock");
        Value id = harness.variable(CONSUMER, "00", session, "Consumer", "lock_hash");
        Value signature = forge.sign(stranger, "x");
        FunctionProbe isMore = probe(
                ShippedTransactions.METERING,
                "of hash, sum uint, total uint, lock MoneyLock, lock_hash hash, signature signature",
                "bool",
                "IS_MORE({ lock of, total sum, signature signature }, total, lock, lock_hash)");
        Value seven = new Value.Int(7);
        assertTrue(isMore.holds(id, new Value.Int(8), seven, lock, id, signature));
        assertFalse(isMore.holds(id, seven, seven, lock, id, signature));
        assertTrue(isMore.holds(id, new Value.Int(CREDIT), seven, lock, id, signature));
        assertFalse(isMore.holds(id, new Value.Int(CREDIT + 1), seven, lock, id, signature));
        assertFalse(isMore.holds(forge.hash(), new Value.Int(8), seven, lock, id, signature));
        FunctionProbe isBehind = probe(
                ShippedTransactions.METERING,
                "sum uint, lock MoneyLock, count duration, of hash, signature signature",
                "bool",
                "IS_BEHIND({ lock of, total sum, signature signature }, lock, count)");
        Value minute = new Value.Int(33_333);
        assertFalse(isBehind.holds(minute, lock, new Value.Int(180 * SECOND), id, signature));
        assertTrue(isBehind.holds(minute, lock, new Value.Int(180 * SECOND + 1), id, signature));
        FunctionProbe isTold = probe(
                ShippedTransactions.METERING,
                "total uint, lock MoneyLock, ahead duration, count duration",
                "bool",
                "IS_TOLD(total, lock, ahead, count)");
        Value ahead = new Value.Int(60 * SECOND);
        assertFalse(isTold.holds(minute, lock, ahead, ahead));
        assertTrue(isTold.holds(new Value.Int(33_334), lock, ahead, ahead));
        assertTrue(isTold.holds(minute, lock, ahead, new Value.Int(60 * SECOND + 1)));
    }

    @Test
    void aConsumerReckonsWithNoMoreThanAProviderServesUnpaid() {
        FunctionProbe reckoned = probe(
                ShippedTransactions.METERING,
                "count duration, since timestamp, running bool, now timestamp, most duration",
                "duration",
                "RECKONED(count, since, running, now, most)");
        Value count = new Value.Int(5);
        Value most = new Value.Int(20);
        assertEquals(new Value.Int(12), reckoned.ask(count, time(3), Value.Bool.TRUE, time(10), most));
        assertEquals(most, reckoned.ask(count, time(3), Value.Bool.TRUE, time(99), most));
        assertEquals(count, reckoned.ask(count, time(3), Value.Bool.FALSE, time(99), most));
        assertEquals(count, reckoned.ask(count, time(3), Value.Bool.TRUE, time(99), new Value.Int(2)));
    }

    @Test
    void aTotalAboveWhatTheMachineHasRunIsWorthNothing() {
        FunctionProbe worth = probe(
                ShippedTransactions.METERING,
                "total uint, count duration, rate uint, amount uint, id hash, meter peer_id, signature signature",
                "uint",
                "METERED_TOTAL({ lock id, meter meter, total total, answered { lock id, count count, signature signature },"
                        + " signature signature }, rate, amount)");
        Value rate = new Value.Int(HOUR / 1_000);
        Value amount = new Value.Int(10_000);
        Value[] rest = {forge.hash(), harness.peer(2), forge.sign(stranger, "x")};
        Value run = new Value.Int(60 * SECOND);
        assertEquals(new Value.Int(180), worth.ask(new Value.Int(180), run, rate, amount, rest[0], rest[1], rest[2]));
        assertEquals(new Value.Int(0), worth.ask(new Value.Int(181), run, rate, amount, rest[0], rest[1], rest[2]));
    }

    /** Another value of the same kind. */
    private Value other(Value value) {
        if (value instanceof Value.Int number) {
            return new Value.Int(number.value() + 1);
        } else if (value instanceof Value.Timestamp time) {
            return time(time.millis() + 1);
        } else if (value instanceof PeerId) {
            return stranger.peerId();
        } else if (value instanceof Hash) {
            return forge.hash();
        } else if (value instanceof Signature) {
            return forge.sign(stranger, "x");
        } else if (value instanceof ValueList) {
            return ValueList.of(List.of(stranger.peerId()));
        } else if (value instanceof Struct struct) {
            String first = struct.shape().fields().get(0);
            return Forge.changed(struct, first, other(Forge.field(struct, first)));
        }
        throw new AssertionError(value);
    }

    /** The fields of a struct that cannot be changed without a condition becoming false. */
    private List<String> bound(Struct struct, Predicate<Struct> holds) {
        assertTrue(holds.test(struct), struct::toString);
        List<String> bound = new ArrayList<>();
        for (String field : struct.shape().fields()) {
            if (!(Forge.field(struct, field) instanceof Value.EnumMember)
                    && !holds.test(Forge.changed(struct, field, other(Forge.field(struct, field))))) {
                bound.add(field);
            }
        }
        return bound;
    }

    @Test
    void anOfferIsWhatWasAskedForAndALockIsWhatWasOffered() {
        Hash session = harness.lock(CREDIT, 1, true);
        harness.runSeconds(10);
        Struct offer = (Struct) harness.variable(CONSUMER, "00", session, "Consumer", "offer");
        Struct lock = (Struct) harness.variable(CONSUMER, "00", session, "Consumer", "lock");
        NodeIdentity provider = harness.provider().identity;
        FunctionProbe isOffer = probe(
                ShippedTransactions.MONEY_LOCK,
                "offer Offer, signature signature, asked Offer",
                "bool",
                "IS_OFFER({ offer offer, signature signature }, asked.consumer, asked.provider, asked.before,"
                        + " asked.amount, asked.serve_until, asked.meters)");
        assertEquals(
                List.of("provider", "consumer", "before", "amount", "serve_until", "meters"),
                bound(
                        offer,
                        changed -> isOffer.holds(changed, forge.sign(provider, "offer", forge.hash(changed)), offer)));
        Struct shorter = Forge.changed(offer, "serve_until", time(harness.nowMillis()));
        assertTrue(isOffer.holds(shorter, forge.sign(provider, "offer", forge.hash(shorter)), offer));
        assertFalse(isOffer.holds(offer, forge.sign(stranger, "offer", forge.hash(offer)), offer));
        FunctionProbe follows =
                probe(ShippedTransactions.MONEY_LOCK, "lock MoneyLock, offer Offer", "bool", "FOLLOWS(lock, offer)");
        assertEquals(
                List.of("account", "before", "provider", "amount", "rate", "serve_until", "meters", "offer"),
                bound(lock, changed -> follows.holds(changed, offer)));
    }

    @Test
    void metersSignForTheirConsumerWhileItIsAway() {
        Hash session = harness.lock(CREDIT, 1, true);
        harness.runSeconds(20);
        harness.trigger(
                CONSUMER,
                MoneyScripts.key("01@2", session, "Consumer"),
                "leave",
                new Value.Int(CREDIT),
                time(harness.nowMillis() + HOUR / 2));
        harness.runSeconds(20);
        Struct lock = (Struct) harness.variable(PROVIDER, "01", session, "Provider", "lock");
        Hash id = forge.hash(lock);
        Struct away = (Struct) harness.variable(PROVIDER, "01", session, "Provider", "away");
        FunctionProbe isAway = probe(
                ShippedTransactions.METERING,
                "away Away, lock MoneyLock, lock_hash hash, now timestamp",
                "bool",
                "IS_AWAY(away, lock, lock_hash, now)");
        Value until = Forge.field(away, "until");
        assertEquals(
                List.of("lock", "limit", "until", "served", "ahead", "signature"),
                bound(away, changed -> isAway.holds(changed, lock, id, until)));
        assertFalse(isAway.holds(away, lock, id, other(until)));
        Struct total = (Struct) ((ValueList) harness.variable(PROVIDER, "01", session, "Provider", "totals")).get(0);
        FunctionProbe isTotal = probe(
                ShippedTransactions.METERING,
                "total MeterTotal, meters list<peer_id>, provider peer_id, lock_hash hash",
                "bool",
                "IS_TOTAL(total, meters, provider, lock_hash)");
        Value meters = Forge.field(lock, "meters");
        Value provider = harness.peer(PROVIDER);
        assertEquals(
                List.of("lock", "meter", "total", "answered", "signature"),
                bound(total, changed -> isTotal.holds(changed, meters, provider, id)));
        Struct foreign = Forge.changed(
                Forge.changed(total, "meter", stranger.peerId()),
                "signature",
                forge.sign(
                        stranger,
                        "meter",
                        id,
                        Forge.field(total, "total"),
                        forge.hash(Forge.field(total, "answered"))));
        assertFalse(isTotal.holds(foreign, meters, provider, id));
        Struct misled = Forge.changed(
                Forge.changed(away, "lock", forge.hash()),
                "signature",
                forge.sign(
                        harness.consumer().identity,
                        "away",
                        forge.hash(),
                        Forge.field(away, "limit"),
                        until,
                        Forge.field(away, "served"),
                        Forge.field(away, "ahead")));
        assertFalse(isAway.holds(misled, lock, id, until));
        int meter = harness.address((PeerId) Forge.field(total, "meter")).orElseThrow();
        Struct misplaced = Forge.changed(
                Forge.changed(total, "lock", forge.hash()),
                "signature",
                forge.sign(
                        harness.peers.get(meter).identity,
                        "meter",
                        forge.hash(),
                        Forge.field(total, "total"),
                        forge.hash(Forge.field(total, "answered"))));
        assertFalse(isTotal.holds(misplaced, meters, provider, id));
    }

    @Test
    void aTotalRestsOnWhatTheProviderHasSigned() {
        FunctionProbe isTotal = probe(
                ShippedTransactions.METERING,
                "id hash, meter peer_id, provider peer_id, answered signature, signature signature",
                "bool",
                "IS_TOTAL({ lock id, meter meter, total 1, answered { lock id, count DURATION(1), signature answered },"
                        + " signature signature }, [meter], provider, id)");
        Hash lock = forge.hash();
        Value count = new Value.Int(SECOND);
        NodeIdentity meter = harness.peers.get(2).identity;
        NodeIdentity provider = harness.provider().identity;
        for (NodeIdentity author : List.of(provider, stranger)) {
            Signature answered = forge.sign(author, "count", lock, count);
            Struct said = Struct.of(
                    StructShape.of("MachineCount", List.of("lock", "count", "signature")),
                    List.of(lock, count, answered));
            Signature total = forge.sign(meter, "meter", lock, new Value.Int(1), forge.hash(said));
            assertEquals(author == provider, isTotal.holds(lock, meter.peerId(), provider.peerId(), answered, total));
        }
    }

    @Test
    void aProviderSignsHowLongItsMachineHasRun() {
        FunctionProbe isAnswered = probe(
                ShippedTransactions.METERING,
                "of hash, count duration, signature signature, provider peer_id, lock_hash hash",
                "bool",
                "IS_ANSWERED({ lock of, count count, signature signature }, provider, lock_hash)");
        Hash lock = forge.hash();
        Hash other = forge.hash(new Value.Int(1));
        Value count = new Value.Int(60 * SECOND);
        NodeIdentity provider = harness.provider().identity;
        Value signature = forge.sign(provider, "count", lock, count);
        assertTrue(isAnswered.holds(lock, count, signature, provider.peerId(), lock));
        assertFalse(isAnswered.holds(lock, new Value.Int(1), signature, provider.peerId(), lock));
        assertFalse(isAnswered.holds(lock, count, signature, stranger.peerId(), lock));
        assertFalse(
                isAnswered.holds(other, count, forge.sign(provider, "count", other, count), provider.peerId(), lock));
    }

    @Test
    void aConsumerBelievesNoCountThatCannotBe() {
        FunctionProbe isCount = probe(
                ShippedTransactions.METERING,
                "count duration, waited duration, most duration",
                "bool",
                "IS_COUNT(count, waited, most)");
        Value ten = new Value.Int(10 * SECOND);
        Value hour = new Value.Int(HOUR);
        Value within = new Value.Int(15 * SECOND);
        Value above = new Value.Int(15 * SECOND + 1);
        assertTrue(isCount.holds(within, ten, hour));
        assertFalse(isCount.holds(above, ten, hour));
        assertTrue(isCount.holds(within, hour, ten));
        assertFalse(isCount.holds(above, hour, ten));
        assertTrue(isCount.holds(new Value.Int(0), ten, ten));
        assertFalse(isCount.holds(new Value.Int(-1), ten, ten));
    }

    @Test
    void aMinuteIsForgivenAndOneMoreForEachHour() {
        FunctionProbe forgiven = probe(ShippedTransactions.METERING, "count duration", "duration", "FORGIVEN(count)");
        assertEquals(60 * SECOND, ask(forgiven, 0));
        assertEquals(120 * SECOND, ask(forgiven, HOUR));
    }
}
