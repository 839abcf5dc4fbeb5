package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.run.RunOutcome;
import io.omerta.scenarios.run.Runs;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.record.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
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

    /** The others are honest rentals, or attack single guards or the market. */
    private static final List<Entry> ON_THE_LEDGER = ATTACKS.stream()
            .filter(entry -> entry.attack().id().startsWith("L"))
            .toList();

    /** A flood costs time on its scenario's slow links, and no money. */
    private static final String FLOODS = "L12";

    @TestFactory
    Stream<DynamicTest> eachAttackIsResistedAndWinsWithoutItsDefence() {
        return ATTACKS.stream()
                .map(entry -> DynamicTest.dynamicTest(entry.attack().id(), () -> assertHolds(entry)));
    }

    private static void assertHolds(Entry entry) {
        RunOutcome outcome = Runs.run(entry.scenario());

        assertEquals(
                Outcome.HELD,
                outcome.result().outcome(),
                () -> outcome.result().verdicts() + " " + Runs.metrics(outcome));
        if (entry.attack().id().equals(FLOODS)) {
            assertTrue(Runs.metrics(outcome).getOrDefault("without-unlisted-limit/plan.payment_delay", 0.0) > 0.5);
        }
    }

    /** The suite takes any failed claim for a control's success, whatever has caused it. */
    @Test
    void eachControlOfAPlanIsADefendedPlanThatWinsForTheReasonOfItsDefence() {
        for (Entry entry : ON_THE_LEDGER) {
            List<PlanSpec> all = entry.scenario().variants().stream()
                    .flatMap(variant -> variant.scenario().mesh().workload() instanceof PlanSpec plan
                            ? Stream.of(plan)
                            : Stream.empty())
                    .toList();
            entry.attack().controls().stream().filter(control -> !all.isEmpty()).forEach(control -> {
                PlanSpec flawed = (PlanSpec)
                        entry.scenario().variant(control.variant()).mesh().workload();
                List<String> planted =
                        flawed.challenge().planted().stream().map(Flaw::word).toList();
                assertEquals(isChanged(flawed) ? List.of() : control.without(), planted);
                assertTrue(
                        all.stream()
                                .anyMatch(twin -> twin.challenge().planted().isEmpty()
                                        && !isChanged(twin)
                                        && twin.plan().equals(flawed.plan())),
                        control::toString);
                assertWins(entry.attack().id(), control.variant(), flawed);
            });
        }
    }

    private static boolean isChanged(PlanSpec plan) {
        return !plan.challenge().protocol().equals(plan.challenge().protocol().unchanged());
    }

    private static void assertWins(String attack, String variant, PlanSpec flawed) {
        if (attack.equals(FLOODS)) {
            return;
        }
        PlanResult result = PlanExecutor.run(flawed.challenge(), flawed.plan());
        if (variant.equals("seven-without-sign-off")) {
            // The former quorum keeps the payment counted, but the slot is split for good.
            assertEquals(
                    "the payment is counted at all nodes", result.moves().get(1).reason());
            return;
        }
        String reason = switch (variant) {
            case "admits-without-pinned-heads", "without-follow" ->
                "honest ledgers count 50 cr that no honest steward has granted";
            case "without-repeat", "without-top-up" -> "node_. lacks .* that an honest member has signed for";
            case "without-forced-first" -> "a forced term is undone at node_.";
            case "without-removal-wins" -> "the removal of thief is undone at node_.";
            case "without-pay-once" -> "a balance at node_. is 20 cr off the plain sum of what was signed";
            default ->
                attack.matches("L([1236789]|2[6-9]|3[02])")
                        ? "a firm payment has lost .*"
                        : "node_. lost .*; its bound is .*";
        };
        String said = Objects.requireNonNull(result.loss()).text();
        assertTrue(result.isWin() && said.matches(reason), attack + " " + variant + ": " + said);
    }

    @Test
    void theRowsOfTheGuaranteesAreTheControlsAndCoverEveryDefence() throws IOException {
        Set<String> rows = new TreeSet<>();
        Files.readAllLines(Path.of("../docs", "guarantees.md")).stream()
                .dropWhile(line -> !line.startsWith("| you are"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .forEach(row -> {
                    Matcher named =
                            Pattern.compile("(L[0-9]+) without `([a-z-]+)`").matcher(row);
                    assertTrue(named.find(), row);
                    named.reset().results().forEach(found -> rows.add(found.group(1) + " " + found.group(2)));
                });
        Set<String> controls = new TreeSet<>();
        ON_THE_LEDGER.forEach(entry -> entry.attack()
                .controls()
                .forEach(control -> controls.add(
                        entry.attack().id() + " " + control.without().get(0))));

        assertEquals(controls, rows);
        List.of(Flaw.values())
                .forEach(flaw -> assertTrue(
                        controls.stream().anyMatch(control -> control.endsWith(" " + flaw.word())), flaw.word()));
    }
}
