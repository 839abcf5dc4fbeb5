package io.omerta.sim.network.club;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.transaction.ChangedTransactions;
import io.omerta.sim.network.workload.SessionProtocol;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClubPlanTest {
    private static ClubPlan plan(long seed, int nodes, int days, double chance) {
        return plan(seed, nodes, days, chance, ClubSpec.Hardships.NONE);
    }

    private static ClubPlan plan(long seed, int nodes, int days, double chance, ClubSpec.Hardships hardships) {
        return new ClubPlan(
                new ClubSpec(
                        2,
                        days,
                        180,
                        1.5,
                        new ClubSpec.Mishaps(chance, chance / 10, chance, chance, chance, chance, chance),
                        false,
                        ClubSpec.FormerKeys.LISTED,
                        14,
                        List.of(),
                        new SessionProtocol(List.of(), 0, ChangedTransactions.NONE),
                        hardships,
                        new ClubSpec.Ledger(0, RuleSet.STANDARD, List.of()),
                        List.of()),
                nodes,
                new RandomStreams(seed),
                0);
    }

    @Test
    void theOverlapIsTheNumberOfCommonMinutes() {
        RandomStream random = new RandomStreams(1).stream("habits");
        for (int i = 0; i < 300; i++) {
            List<Habit> pair = List.of(Habit.drawn(random), Habit.drawn(random));
            long common = IntStream.range(0, Habit.DAY)
                    .filter(minute -> pair.stream()
                            .allMatch(habit -> Math.floorMod(minute - habit.start(0), Habit.DAY) < habit.length()))
                    .count();

            assertEquals(common, pair.get(0).overlap(pair.get(1)), pair::toString);
        }
    }

    @Test
    void membersStayLinkedAndHaveThreeCalmDaysWhateverHappens() {
        for (long seed = 1; seed <= 300; seed++) {
            ClubPlan plan = plan(seed, seed % 30 == 0 ? ClubSpec.MEMBERS_MAX : 7, 4, seed % 3 / 2.0);
            int calm = plan.auditMinute() - 3 * Habit.DAY;

            assertTrue(plan.staying().cardinality() >= 2 && plan.areLinked(plan.staying()), "seed " + seed);
            assertTrue(plan.events().stream().allMatch(event -> event.minute() <= calm), "seed " + seed);
            assertTrue(plan.wishes().stream().allMatch(wish -> wish.minute() + wish.length() <= calm), "seed " + seed);
        }
    }

    @Test
    void hardshipsEndBeforeTheCalmDaysAndASeparationLastsFifteenToSixtyDays() {
        for (long seed = 1; seed <= 60; seed++) {
            ClubPlan plan = plan(seed, 7, 4, 0, new ClubSpec.Hardships(1, 1, 1, 1));
            List<ClubPlan.Event> apart = plan.events().stream()
                    .filter(event -> event.kind() == ClubPlan.Kind.IS_CUT_OFF || event.kind() == ClubPlan.Kind.HOLIDAY)
                    .toList();
            int days = (apart.get(0).until() - apart.get(0).minute()) / Habit.DAY;

            assertTrue(days >= 15 && days < 60 && 2 * apart.size() <= plan.size(), "seed " + seed);
            assertTrue(plan.staying().cardinality() >= 2 && plan.areLinked(plan.staying()), "seed " + seed);
            assertTrue(
                    plan.events().stream()
                            .allMatch(event ->
                                    event.kind() == ClubPlan.Kind.LEAVES || event.until() <= plan.calmMinute()),
                    "seed " + seed);
        }
    }

    @Test
    void clubsHaveEveryMishapAndManyAreNeverOnlineTogether() {
        List<ClubPlan> plans = LongStream.rangeClosed(1, 50)
                .mapToObj(seed -> plan(seed, 7, 8, 0.2, new ClubSpec.Hardships(0.2, 0.2, 0.2, 0.2)))
                .toList();
        long apart = plans.stream()
                .filter(plan -> IntStream.range(plan.auditMinute() - 3 * Habit.DAY, plan.auditMinute())
                        .noneMatch(minute -> plan.staying().stream().allMatch(member -> plan.isOnline(member, minute))))
                .count();

        assertEquals(
                EnumSet.complementOf(EnumSet.of(ClubPlan.Kind.IS_APPOINTED, ClubPlan.Kind.IS_REPLACED_AS_WITNESS)),
                plans.stream()
                        .flatMap(plan -> Stream.concat(plan.events().stream(), plan.intentions().stream()))
                        .map(ClubPlan.Event::kind)
                        .collect(Collectors.toSet()));
        assertTrue(apart >= 10, apart + " of 50");
    }
}
