package io.omerta.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.sim.record.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Honest members lose no money. More histories: {@code -Domerta.histories=1000}, from {@code -Domerta.histories.first} on. */
class HonestHistoriesIT {
    private static final long FIRST = Long.getLong("omerta.histories.first", 1);
    private static final long COUNT = Long.getLong("omerta.histories", 20);

    @TestFactory
    Stream<DynamicTest> noMoneyIsLostAndAllLedgersAreEqual() {
        return LongStream.range(FIRST, FIRST + COUNT)
                .mapToObj(seed -> DynamicTest.dynamicTest("history " + seed, () -> {
                    String history = HonestHistory.of(seed);
                    assertEquals(List.of(), failures(Runs.run(Runs.scenario(history))), history);
                }));
    }

    static List<String> failures(RunOutcome run) {
        Map<String, Double> metrics = Runs.metrics(run);
        return Stream.concat(
                        run.result().verdicts().stream()
                                .filter(verdict -> verdict.outcome() != Outcome.HELD)
                                .map(verdict -> verdict.id() + ": " + verdict.measured()),
                        Stream.of("books.unpaid", "books.differing")
                                .filter(name -> metrics.getOrDefault(name, Double.NaN) != 0)
                                .map(name -> name + " is " + metrics.get(name)))
                .toList();
    }
}
