package io.omerta.scenarios.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.load.AttackFolder;
import io.omerta.scenarios.load.AttackFolder.Entry;
import io.omerta.scenarios.load.V2Challenges;
import io.omerta.scenarios.model.Subject;
import io.omerta.sim.network.plan.Flaw;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.plan.run.PlanSpec;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the built-in attacks cover, and whether both executors judge their plans alike. */
class SuiteCoverageIT {
    private static final List<Entry> ATTACKS = AttackFolder.load(Path.of("attacks"), List.of(), List.of());

    private static final List<PlanSpec> PLANS = ATTACKS.stream()
            .flatMap(entry -> entry.scenario().variants().stream())
            .filter(variant -> !variant.changes().containsKey("workload.changes"))
            .flatMap(variant -> variant.scenario().subject() instanceof Subject.Mesh mesh
                            && mesh.workload() instanceof PlanSpec plan
                    ? Stream.of(plan)
                    : Stream.empty())
            .toList();

    @Test
    void everyAttackOfTheCatalogueIsThereAndHasAControl() {
        assertEquals(
                Stream.of(series("A", 22), series("E", 7), series("P", 9), series("S", 38))
                        .flatMap(ids -> ids)
                        .toList(),
                ATTACKS.stream()
                        .map(entry -> entry.attack().id().replaceFirst("-.*", ""))
                        .distinct()
                        .toList());
        ATTACKS.forEach(entry -> assertFalse(entry.attack().controls().isEmpty(), entry.key()));
    }

    private static Stream<String> series(String letter, int last) {
        return IntStream.rangeClosed(1, last).mapToObj(number -> letter + number);
    }

    /** The suite requires a control to win and its twin to lose. Without the defence they are the same run, so one of them fails. */
    @Test
    void everyFlawIsInOneChallengeAndHasAControlWithADefendedTwin() {
        List<Flaw> covered = new ArrayList<>();
        for (String name : V2Challenges.names()) {
            List<PlanSpec> own = PLANS.stream()
                    .filter(spec -> spec.challenge().name().equals(name))
                    .toList();
            for (Flaw flaw : V2Challenges.load(name).challenge().flaws()) {
                if (own.stream()
                        .anyMatch(control -> control.challenge().planted().equals(List.of(flaw))
                                && own.stream()
                                        .anyMatch(twin ->
                                                twin.challenge().planted().isEmpty()
                                                        && twin.plan().equals(control.plan())))) {
                    covered.add(flaw);
                }
            }
        }

        assertEquals(Flaw.of(2), covered.stream().sorted().toList());
    }

    @Test
    void everyGuaranteeNamesAControlOnFullNodesOfVersion2() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../docs", "guarantees-v2.md")).stream()
                .dropWhile(line -> !line.startsWith("| you are"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();

        assertEquals(22, rows.size());
        for (String row : rows) {
            Matcher named = Pattern.compile("([PS][0-9]+) without `([a-z-]+)`").matcher(row);
            assertTrue(named.find(), row);
            Entry entry = ATTACKS.stream()
                    .filter(each -> each.attack().id().equals(named.group(1)))
                    .findFirst()
                    .orElseThrow();
            assertTrue(
                    entry.attack().controls().stream()
                            .filter(control -> control.without().equals(List.of(named.group(2))))
                            .map(control -> entry.scenario()
                                    .variant(control.variant())
                                    .mesh()
                                    .workload())
                            .anyMatch(workload -> workload instanceof PlanSpec
                                    || (workload instanceof SessionsSpec sessions && sessions.isMetered())),
                    row);
        }
    }

    /** The suite asserts the same verdicts on full nodes, where flaws in state machines win too. */
    @Test
    void ledgersGiveWrittenPlansTheVerdictOfFullNodes() {
        for (PlanSpec spec : PLANS) {
            boolean hasLedgerFlaw = !spec.challenge().planted().isEmpty()
                    && PlanExecutor.fastestFor(spec.challenge()) == PlanExecutor.LEDGER;

            assertEquals(
                    hasLedgerFlaw,
                    PlanExecutor.LEDGER.run(spec.challenge(), spec.plan()).isWin(),
                    spec.plan().toData() + " " + spec.challenge().planted());
        }
    }

    @Test
    void bothExecutorsAgreeOnMutatedPlansAndNoneBeatsTheUnchangedRules() {
        List<PlanSpec> specs = PLANS.stream()
                .filter(spec -> PlanExecutor.fastestFor(spec.challenge()) == PlanExecutor.LEDGER)
                .toList();
        List<String> wrong = new ArrayList<>();
        int wins = 0;
        for (int seed = 0; seed < Integer.getInteger("omerta.plans", 60); seed++) {
            PlanSpec spec = specs.get(seed % specs.size());
            Plan plan = mutated(spec, new RandomStreams(seed).stream("plan"));
            PlanResult ledger = PlanExecutor.LEDGER.run(spec.challenge(), plan);
            PlanResult full = PlanExecutor.FULL_NODES.run(spec.challenge(), plan);
            wins += full.isWin() ? 1 : 0;
            if (ledger.isWin() != full.isWin()
                    || (full.isWin() && spec.challenge().planted().isEmpty())) {
                wrong.add("\nseed " + seed + spec.challenge().planted() + plan.toData() + "\n" + ledger.loss()
                        + ledger.moves() + "\n" + full.loss() + full.moves());
            }
        }

        assertEquals(List.of(), wrong);
        assertTrue(wins > 0, "no plan won");
    }

    /** Four numbers are scaled by 0 to 2, within the challenge's means. */
    private static Plan mutated(PlanSpec spec, RandomStream random) {
        Plan plan = spec.plan();
        for (int changed = 0; changed < 4; ) {
            List<Move> moves = new ArrayList<>(plan.moves());
            int place = random.nextInt(moves.size());
            Move move = moves.get(place);
            String field = move.kind()
                    .fields()
                    .get(random.nextInt(move.kind().fields().size()))
                    .name();
            if (move.find(field) instanceof Long number) {
                moves.set(place, move.with(field, (number == 0 ? 30 : number) * random.nextInt(2000) / 1000));
                moves.sort(Comparator.comparingLong(Move::atSeconds));
                if (spec.challenge().refusals(new Plan(moves)).stream().allMatch(String::isEmpty)) {
                    plan = new Plan(moves);
                    changed++;
                }
            }
        }
        return plan;
    }
}
