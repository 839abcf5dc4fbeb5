package io.omerta.protocol.money.ledger;

import static io.omerta.protocol.money.MoneyTerms.DAY;
import static io.omerta.protocol.money.MoneyTerms.HOUR;
import static io.omerta.protocol.money.ledger.LedgerFixture.CR;
import static io.omerta.protocol.money.ledger.LedgerFixture.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.statement.Statement;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wrong value in any field of any statement keeps it out of the ledger. The fields are found by walking the structs, so a new one is tested too. */
class StatementFieldsTest {
    private static final int OWNER = 0;
    private static final int PROVIDER = 1;

    private record Altered(String path, Value value) {}

    private final LedgerFixture at = LedgerFixture.online(9);
    private final Struct first = metered(at.lock(OWNER, null, PROVIDER, 10 * CR, 2, 3, 4, 5, 6));

    /** Between the same peers, so that only a signature tells its claims from those on the first. */
    private final Struct second =
            at.witnessed(metered(at.lock(OWNER, first, PROVIDER, 10 * CR, 2, 3, 4, 5, 6)), 2, 3, 4, 5);

    private final Struct third =
            at.witnessed(metered(at.lock(OWNER, second, PROVIDER, 20 * CR, 2, 3, 4, 5, 6)), 2, 3, 4, 5);
    private final Hash id = at.id(first);
    private final Struct receipt = at.writer(OWNER).receipt(id, CR);
    private final Struct count = at.writer(PROVIDER).count(id, HOUR);
    private final Struct byMeters = byMeters(OWNER, count, 2, 3, 4);

    @BeforeEach
    void receiveTwoLocks() {
        assertEquals(2, at.receive(first, second).size());
    }

    private Struct metered(Struct lock) {
        return at.amended(OWNER, lock, "meters", ValueList.of(at.peers(2, 3, 4, 5, 6)));
    }

    private Struct byMeters(int consumer, Struct answer, int... meters) {
        return StatementWriter.metered(
                at.writer(consumer).away(id, 5 * CR, at.seconds() + HOUR, 60, 30),
                IntStream.of(meters)
                        .mapToObj(meter -> at.writer(meter).meterTotal(id, CR, answer))
                        .toList());
    }

    private void assertRefused(StatementRefusal reason, Struct statement) {
        assertEquals(Outcome.REFUSED, at.ledger.receive(statement));
        assertTrue(at.ledger.takeEvents().contains(new LedgerEvent.Refused(reason)));
        assertEquals(2, at.ledger.held().size());
        assertEquals(0, at.ledger.waiting().size());
        at.ledger.held().all().forEach(held -> assertEquals(0, held.claimCount()));
    }

    private List<Struct> genuine() {
        return List.of(
                third,
                receipt,
                byMeters,
                at.writer(PROVIDER).closing(id, CR, receipt),
                at.writer(PROVIDER).closing(id, CR, byMeters),
                at.writer(PROVIDER).closing(id, 0, null));
    }

    /** Copies of a value in which one leaf is replaced. */
    private static List<Altered> alterations(String path, Value value, Function<Altered, Value> wrong) {
        List<Altered> all = new ArrayList<>();
        if (value instanceof Struct struct) {
            for (String field : struct.shape().fields()) {
                for (Altered inner : alterations(path + "." + field, struct.get(field), wrong)) {
                    all.add(new Altered(inner.path, with(struct, field, inner.value)));
                }
            }
        } else if (value instanceof ValueList list) {
            for (int i = 0; i < list.size(); i++) {
                for (Altered inner :
                        alterations(path + "[" + i + "]", list.elements().get(i), wrong)) {
                    List<Value> elements = new ArrayList<>(list.elements());
                    elements.set(i, inner.value);
                    all.add(new Altered(inner.path, ValueList.of(elements)));
                }
            }
        } else {
            all.add(new Altered(path, wrong.apply(new Altered(path, value))));
        }
        return all;
    }

    private Stream<DynamicTest> forEachField(Function<Altered, Value> wrong, Consumer<Struct> check) {
        return genuine().stream()
                .flatMap(statement -> alterations(statement.shape().name(), statement, wrong).stream())
                .map(altered -> DynamicTest.dynamicTest(altered.path, () -> check.accept((Struct) altered.value)));
    }

    /** As near to the truth as possible: a known lock, an appointed peer, a real signature. */
    private Value plausible(Altered leaf) {
        Value value = leaf.value;
        if (value instanceof Value.Int number) {
            return new Value.Int(number.value() + 1);
        } else if (value instanceof Value.Timestamp time) {
            return new Value.Timestamp(time.millis() + 1);
        } else if (value instanceof Hash) {
            return value.equals(id) ? at.id(second) : id;
        } else if (value instanceof PeerId) {
            return at.peer(value.equals(at.peer(6)) ? 7 : 6);
        } else if (value instanceof Signature) {
            return first.get("signature");
        }
        assertEquals(Value.Absent.INSTANCE, value, "add a wrong value for the type of " + leaf.path);
        return leaf.path.endsWith("receipt") ? receipt : byMeters;
    }

    @Test
    void theUnalteredStatementsAreAccepted() {
        for (Struct statement : genuine()) {
            LedgerFixture other = LedgerFixture.online(9);
            other.receive(first, second);
            assertEquals(Outcome.NEW, other.ledger.receive(other.statement(statement)));
        }
    }

    @TestFactory
    Stream<DynamicTest> aFieldThatIsAlteredAfterSigningIsRefused() {
        return forEachField(this::plausible, statement -> assertRefused(StatementRefusal.FALSE, statement));
    }

    @TestFactory
    Stream<DynamicTest> aFieldOfAnotherTypeIsMalformed() {
        return forEachField(leaf -> new Text("1"), this::assertMalformed);
    }

    private void assertMalformed(Struct statement) {
        assertEquals(Optional.empty(), at.ledger.reader().parse(StatementReader.encode(statement)));
    }

    private Struct signedWith(String field, Value value) {
        return at.witnessed(at.amended(OWNER, third, field, value), 2, 3, 4, 5);
    }

    @Test
    void aSignedNegativeAmountIsMalformed() {
        assertMalformed(signedWith("amount", new Value.Int(-1)));
        assertMalformed(signedWith("rate", new Value.Int(-1)));
        assertMalformed(at.writer(OWNER).receipt(id, -1));
        assertMalformed(at.writer(PROVIDER).closing(id, -1, null));
        assertMalformed(with(byMeters, "away", at.writer(OWNER).away(id, -1, 0, 0, 0)));
        assertMalformed(with(byMeters, "totals", ValueList.of(at.writer(2).meterTotal(id, -1, count))));
    }

    @TestFactory
    Stream<DynamicTest> aSignedLockOutsideTheLimitsIsRefused() {
        return Stream.of(
                        new Altered("amount", new Value.Int(MoneyTerms.AMOUNT_MAX + 1)),
                        new Altered("rate", new Value.Int(MoneyTerms.RATE_MAX + 1)),
                        new Altered("start", new Value.Timestamp(1_000 * (at.seconds() + HOUR))),
                        new Altered("serve_until", new Value.Timestamp(1_000 * (at.seconds() + DAY + 1))),
                        new Altered("alone_from", new Value.Timestamp(1_000 * (MoneyTerms.TIME_MAX + 1))),
                        new Altered("witnesses", ValueList.of(at.peers(2, 3, 4, 5))),
                        new Altered("witnesses", ValueList.of(at.peers(2, 3, 4, 5, 5))),
                        new Altered("meters", ValueList.of(at.peers(2, 3, 4, 5, 6, 7))),
                        new Altered("meters", ValueList.of(at.peers(2, 2, 4, 5, 6))))
                .map(field -> DynamicTest.dynamicTest(
                        field.path,
                        () -> assertRefused(StatementRefusal.OUT_OF_RANGE, signedWith(field.path, field.value))));
    }

    @Test
    void aLockNeedsItsOwnAccountAndFourOfItsWitnesses() {
        Stream.of(
                        signedWith("account", at.peer(7)),
                        at.witnessed(at.lock(7, second, PROVIDER, 0), 2, 3, 4, 5),
                        at.witnessed(third, 2, 3, 4),
                        at.witnessed(third, 2, 3, 4, 7),
                        at.witnessed(third, 2, 3, 4, 5, 5),
                        at.witnessed(third, 2, 3, 4, 5, 6, 7),
                        at.witnessed(third, OWNER))
                .forEach(lock -> assertRefused(StatementRefusal.FALSE, lock));
        assertEquals(Outcome.NEW, at.ledger.receive(at.witnessed(third, 2, 3, 4, 5, 6)));
    }

    @Test
    void eachPartOfAClaimIsSignedByItsOwnRole() {
        Stream.of(
                        at.writer(PROVIDER).receipt(id, CR),
                        at.writer(OWNER).closing(id, CR, receipt),
                        byMeters(PROVIDER, count, 2, 3, 4),
                        byMeters(OWNER, at.writer(2).count(id, HOUR), 2, 3, 4),
                        byMeters(OWNER, at.writer(PROVIDER).count(at.id(second), HOUR), 2, 3, 4),
                        byMeters(OWNER, count, 2, 3, 7),
                        byMeters(OWNER, count, 2, 3, 3))
                .forEach(claim -> assertRefused(StatementRefusal.FALSE, claim));
        assertEquals(Outcome.NEW, at.ledger.receive(byMeters(OWNER, count, 2, 3, 4, 5, 6)));
    }

    @Test
    void aClosingClaimsExactlyWhatItProves() {
        StatementWriter provider = at.writer(PROVIDER);
        Stream.of(
                        provider.closing(id, CR + 1, receipt),
                        provider.closing(id, CR - 1, receipt),
                        provider.closing(id, 1, null),
                        provider.closing(id, CR, at.writer(OWNER).receipt(at.id(second), CR)),
                        provider.closing(id, CR, byMeters(OWNER, count, 2, 3)))
                .forEach(closing -> assertRefused(StatementRefusal.FALSE, closing));
    }

    @ParameterizedTest
    @CsvSource({"1680, 1000000", "1679, 0"})
    void aMetersTotalIsVoidIfItIsOverTwoMinutesAheadOfTheVm(long ranSeconds, long worth) {
        Struct claim = byMeters(OWNER, at.writer(PROVIDER).count(id, ranSeconds), 2, 3, 4);
        assertEquals(worth, at.statement(claim).claim(at.fields(first)).totalMicros());
        assertEquals(
                worth == 0,
                at.ledger.reader().isConvicting(StatementReader.totals(claim).get(0), at.fields(first)));
    }

    @Test
    void timesTravelInMilliseconds() {
        Struct away = (Struct) byMeters.get("away");
        assertEquals(
                List.of(new Value.Int(60_000), new Value.Int(30_000)), List.of(away.get("served"), away.get("ahead")));
        assertEquals(1_000 * (at.seconds() + HOUR), StatementReader.endMillis((Struct)
                new LedgerFixture(9, 14).lock(0, null, 1, CR).get(0)));
    }

    @Test
    void aClaimIsNotReadWithAnotherLock() {
        Statement claim = at.statement(receipt);
        MoneyLock other = at.fields(second);
        claim.mark(at.fields(first));
        assertThrows(IllegalArgumentException.class, () -> claim.claim(other));
        assertThrows(IllegalArgumentException.class, () -> claim.isGenuine(other));
        assertThrows(IllegalArgumentException.class, () -> claim.mark(other));
    }
}
