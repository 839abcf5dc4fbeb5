package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.record.Outcome;
import io.omerta.sim.study.Coverage;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The series H of the attack suite, which fails when the protocol is merely broken. */
class HonestRentalsIT {
    private static List<Entry> load(String only, String... changes) {
        return AttackFolder.load(Path.of("attacks-v3"), List.of(changes), List.of(only));
    }

    @Test
    void aRentalIsCompletedAndPaidUnderEachKindOfFault() {
        Set<String> kinds = new TreeSet<>();
        Set<String> survived = new TreeSet<>();
        for (Entry entry : load("H")) {
            entry.scenario().variants().stream()
                    .filter(variant -> entry.attack().control(variant.name()) == null)
                    .forEach(variant -> {
                        var outcome = Runs.run(variant.alone());
                        assertEquals(1, Runs.metrics(outcome).get("sessions.completed"), variant.name());
                        assertEquals(Outcome.HELD, outcome.result().outcome(), variant.name());
                        Coverage coverage = outcome.coverage();
                        kinds.addAll(coverage.missed("faults"));
                        survived.addAll(coverage.hit("faults"));
                    });
        }

        assertFalse(kinds.isEmpty());
        kinds.removeAll(survived);
        assertEquals(Set.of(), kinds, "add a variant with each of these faults to the series H");
    }

    @Test
    void receiptsThatComeTooLateFailTheDefendedVariants() {
        Entry broken = load("H1", "workload.parameters.RECEIPT_EVERY=90 s").get(0);

        assertEquals(
                Outcome.VIOLATED,
                Runs.run(broken.scenario().variants().get(0).alone()).result().outcome());
    }
}
