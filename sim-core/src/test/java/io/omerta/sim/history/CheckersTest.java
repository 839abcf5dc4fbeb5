package io.omerta.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.history.Judgement.Kind;
import io.omerta.sim.history.Operation.Outcome;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckersTest {
    private static final Call READ = Call.of(Call.READ);

    private static Call write(Object value) {
        return Call.of(Call.WRITE, value);
    }

    @Test
    void aStaleReadIsShownWithTheTwoWritesAlone() {
        Histories register = new Histories(Checkers.LINEARIZABLE);
        for (int value = 1; value <= 50; value++) {
            register.ok(write(value % 5), null).ok(READ, value % 5);
        }
        register.ok(write(7), null).ok(write(8), null).ok(READ, 7).ok(READ, 8);

        assertEquals(
                """
                first at 0.206000 s: a read returned 7 after 8 had been written
                  0.201 to 0.202 s  node_0: write(7)
                  0.203 to 0.204 s  node_0: write(8)
                  0.205 to 0.206 s  node_0: read() = 7""",
                register.judged().check().measured());
        assertEquals(
                List.of("write(7)", "write(8)", "read() = 7"),
                HistoryTable.rows(List.of(register.judged().records())).stream()
                        .filter(HistoryTable.Row::conflicts)
                        .map(HistoryTable.Row::text)
                        .toList());
    }

    @Test
    void aWriteOfUnknownOutcomeMayTakeEffectLateButOnlyOnce() {
        Histories register = new Histories(Checkers.LINEARIZABLE);
        register.end(register.call(write(1)), Outcome.UNKNOWN, null);
        register.ok(write(2), null).ok(READ, 2).ok(READ, 1);
        assertEquals(Kind.HOLDS, register.judged().judgement().kind());
        assertFalse(register.ok(READ, 2).judged().check().held());
    }

    @Test
    void aFailedWriteThatTookEffectIsNamed() {
        Histories register = new Histories(Checkers.LINEARIZABLE);
        register.end(register.call(write(1)), Outcome.FAILED, null).ok(READ, 1);
        assertTrue(register.judged().check().measured().contains("write(1), failed"));
    }

    @Test
    void numbersAreEqualWhateverTheirType() {
        Histories register =
                new Histories(Checkers.LINEARIZABLE).ok(write(List.of(1)).at(2.0), null);
        register.ok(READ.at(BigInteger.TWO), List.of(1.0));
        assertEquals(Kind.HOLDS, register.judged().judgement().kind());
    }

    @Test
    void anIdIsTheSameHoweverItIsSpelt() {
        Call generate = Call.of(Call.GENERATE);
        for (List<?> pair : List.of(
                List.of(1e18, 1_000_000_000_000_000_000L),
                List.of(1e21, BigInteger.TEN.pow(21)),
                List.of(2f, new BigDecimal("2.00")),
                List.of(new BigDecimal("0.5"), new BigDecimal("0.50")),
                List.of(new byte[] {1, 2}, new byte[] {1, 2}))) {
            Histories ids = new Histories(Checkers.UNIQUE_IDS).ok(generate, pair.get(0));
            assertFalse(ids.ok(generate, pair.get(1)).judged().check().held(), pair::toString);
        }
        Histories near = new Histories(Checkers.UNIQUE_IDS).ok(generate, 0x1p60);
        assertTrue(near.ok(generate, (1L << 60) + 1).judged().check().held());
    }

    @Test
    void aHistoryWithoutEvidenceIsInconclusive() {
        for (Checker checker : List.of(
                Checkers.LINEARIZABLE, Checkers.SET, Checkers.COUNTER, Checkers.BROADCAST, Checkers.UNIQUE_IDS)) {
            Histories history = new Histories(checker);
            Call change = Call.of(
                    checker.operations().get(Math.min(1, checker.operations().size() - 1)), 1);
            history.end(history.call(change), Outcome.UNKNOWN, null);
            assertEquals("no operation succeeded", history.judged().check().measured());
            assertFalse(history.judged().check().exercised());
            assertFalse(history.ok(change, 1).judged().check().exercised(), "without a read");
        }
    }

    @Test
    void aBroadcastHoldsOnlyIfEveryServerWasRead() {
        Histories broadcast = new Histories(Checkers.BROADCAST).ok(Call.of(Call.BROADCAST, 1), null);
        broadcast.finalRead(0, Outcome.OK, List.of(1)).finalRead(1, Outcome.UNKNOWN, null);
        assertEquals(Kind.IDLE, broadcast.judged().judgement().kind());
        assertEquals(
                Kind.HOLDS,
                broadcast
                        .finalRead(1, Outcome.OK, List.of(1))
                        .judged()
                        .judgement()
                        .kind());
    }

    @Test
    void aSearchThatRunsOutOfStepsIsUndecidedButAViolationAtAnotherKeyCounts() {
        Histories store = new Histories(Checkers.LINEARIZABLE);
        List<Long> open = new ArrayList<>();
        for (int value = 0; value < 12; value++) {
            open.add(store.call(write(value)));
            open.add(store.call(READ));
        }
        open.forEach(id -> store.end(id, Outcome.OK, (id - 1) / 2));
        store.ok(write(0), null).ok(READ, 0).ok(new Call(Call.CAS, null, 1, 0), false);
        store.ok(READ.at("other"), null);

        Check check = store.history.judge(100).check();
        assertTrue(check.isUndecided() && !check.exercised(), check::toString);
        assertFalse(store.judged().check().held());
        assertFalse(store.ok(READ.at("other"), 1).history.judge(100).check().held());
    }

    @Test
    void aCounterWithTooManySumsIsUndecided() {
        Histories counter = new Histories(Checkers.COUNTER).ok(Call.of(Call.ADD, 2), null);
        Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            counter.call(Call.of(Call.ADD, 2 * (random.nextLong() >> 10)));
        }
        assertTrue(counter.finalRead(0, Outcome.OK, 1)
                .history
                .judge(10_000)
                .check()
                .isUndecided());
    }

    @ParameterizedTest
    @CsvSource({
        "20000, 5, 0.05, false",
        "5000, 5, 0.05, true",
        "2000, 20, 0.3, false",
        "2000, 20, 0.1, true",
        "5000, 100, 0.05, false"
    })
    void longHistoriesAreDecidedWithinTheDefaultSteps(int count, int clients, double unknown, boolean cas) {
        for (boolean hasBug : List.of(false, true)) {
            Random random = new Random(count + clients);
            List<Object> values = new ArrayList<>();
            values.add(null);
            int[] reads = {0};
            List<Operation> history = Histories.served(
                    Checkers.LINEARIZABLE,
                    random,
                    count,
                    clients,
                    unknown,
                    Long.MAX_VALUE,
                    id -> random.nextBoolean()
                            ? READ
                            : cas && random.nextBoolean()
                                    ? new Call(Call.CAS, null, id, values.get(values.size() - 1))
                                    : write(id),
                    call -> {
                        Object present = values.get(values.size() - 1);
                        if (call.is(Call.READ)) {
                            boolean isStale = hasBug && ++reads[0] > count / 4 && reads[0] % 10 == 0;
                            return isStale ? values.get(values.size() - 50) : present;
                        }
                        return (call.is(Call.WRITE) || Objects.equals(present, call.expected()))
                                && values.add(call.value());
                    });
            Judgement judgement = Checkers.LINEARIZABLE.judge(history, Checker.STEPS_DEFAULT);
            assertEquals(hasBug ? Kind.VIOLATED : Kind.HOLDS, judgement.kind());
            assertTrue(
                    judgement.witness().size() <= 6, () -> judgement.witness().size() + " operations");
        }
    }

    @Test
    void aResultWithoutACallNamesTheNode() {
        Histories register = new Histories(Checkers.LINEARIZABLE);
        assertEquals(
                "node_2 recorded a result without a call: no operation has the id 7; record the call first",
                assertThrows(IllegalArgumentException.class, () -> register.history.complete(7, 2, Outcome.OK, null))
                        .getMessage());
    }
}
