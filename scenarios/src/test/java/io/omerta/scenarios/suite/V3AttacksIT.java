package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The attack suite of protocol v3, and the page whose rows it tests. */
class V3AttacksIT {
    private static final List<Entry> ATTACKS = AttackFolder.load(Path.of("attacks-v3"), List.of(), List.of());

    @TestFactory
    Stream<DynamicTest> eachAttackIsResistedAndWinsWithoutItsDefence() {
        return ATTACKS.stream()
                .map(entry -> DynamicTest.dynamicTest(entry.attack().id(), () -> assertHolds(entry)));
    }

    /** The suite takes any failed claim for a control's success, but a loss outside the guarantees is no win. */
    private static void assertHolds(Entry entry) {
        RunOutcome outcome = Runs.run(entry.scenario());
        Map<String, Double> metrics = Runs.metrics(outcome);

        assertEquals(
                Outcome.HELD, outcome.result().outcome(), () -> outcome.result().verdicts() + " " + metrics);
        entry.attack().controls().forEach(control -> {
            boolean isFlood = control.without().contains(Flaw.UNLISTED_LIMIT.word());
            double excess =
                    metrics.getOrDefault(control.variant() + (isFlood ? "/plan.payment_delay" : "/plan.score"), 0.0);
            assertTrue(excess > (isFlood ? 0.5 : 0), () -> control + " " + metrics);
        });
    }

    @Test
    void eachControlIsADefendedPlanWithoutTheDefenceThatItNames() {
        for (Entry entry : ATTACKS) {
            List<PlanSpec> all = entry.scenario().variants().stream()
                    .map(variant -> (PlanSpec) variant.scenario().mesh().workload())
                    .toList();
            entry.attack().controls().forEach(control -> {
                PlanSpec flawed = (PlanSpec)
                        entry.scenario().variant(control.variant()).mesh().workload();
                assertEquals(3, flawed.challenge().protocolVersion());
                assertEquals(
                        control.without(),
                        flawed.challenge().planted().stream().map(Flaw::word).toList());
                assertTrue(
                        all.stream()
                                .anyMatch(twin -> twin.challenge().planted().isEmpty()
                                        && twin.plan().equals(flawed.plan())),
                        control::toString);
            });
        }
    }

    @Test
    void theRowsOfTheGuaranteesAreTheControlsAndCoverEveryDefenceOfTheLedger() throws IOException {
        Set<String> rows = new TreeSet<>();
        Files.readAllLines(Path.of("docs", "guarantees.md")).stream()
                .dropWhile(line -> !line.startsWith("| you are"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .forEach(row -> {
                    Matcher named =
                            Pattern.compile("(L[0-9]+) without `([a-z-]+)`").matcher(row);
                    assertTrue(named.find(), row);
                    rows.add(named.group(1) + " " + named.group(2));
                });
        Set<String> controls = new TreeSet<>();
        ATTACKS.forEach(entry -> entry.attack()
                .controls()
                .forEach(control -> controls.add(
                        entry.attack().id() + " " + control.without().get(0))));

        assertEquals(controls, rows);
        Flaw.of(3).stream()
                .filter(flaw -> flaw.patch().isEmpty())
                .forEach(flaw -> assertTrue(
                        controls.stream().anyMatch(control -> control.endsWith(" " + flaw.word())), flaw.word()));
    }
}
