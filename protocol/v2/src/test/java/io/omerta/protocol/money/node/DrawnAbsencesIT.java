package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Honest members trade through absences, partitions and restarts, and one joins late. {@code -Domerta.money.absences=N} draws more
 * histories.
 */
class DrawnAbsencesIT {
    private static final int GRACE_DAYS = 3;
    private static final int[] ABSENCE_HOURS = {1, 3, 16, 40};

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("omerta.money.absences", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void ledgersEndTrueAndOnlyANewcomersIsEverAboveTheSupply(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = random.nextInt(3, 7);
        MoneyMesh mesh = MoneyMesh.ofLiveNodes(seed, size, random.nextInt(1, 3), GRACE_DAYS);
        HonestPayments payments = new HonestPayments(mesh);
        int joins = random.nextInt(3);
        int[] excessMinutes = new int[size];
        countExcess(mesh, payments, excessMinutes);
        for (int round = 0; round < 3; round++) {
            List<MoneyMesh.Node> members = mesh.nodes.subList(0, round > joins ? size : size - 1);
            mesh.nodes.get(size - 1).isAsleep = round <= joins;
            trade(mesh, members, payments, random);
            mesh.nodes.get(size - 1).isAsleep = round < joins;
            mesh.runMinutes(115);
            int waiting =
                    members.stream().mapToInt(node -> node.money.waiting()).sum();
            // A lock that still waits for its money is the third step of a chain, which takes another hour.
            mesh.runMinutes(waiting == 0 ? 65 : 125);
            assertEquals(List.of(), payments.errors(), "round " + round);
        }
        assertTrue(payments.count() >= 5, payments.count() + " payments");
        assertTrue(excessMinutes[size - 1] < 60, excessMinutes[size - 1] + " minutes at the newcomer");
        assertEquals(
                0,
                Arrays.stream(excessMinutes, 0, size - 1).sum(),
                () -> "minutes with too much money: " + Arrays.toString(excessMinutes));
    }

    private static void trade(
            MoneyMesh mesh, List<MoneyMesh.Node> members, HonestPayments payments, SplittableRandom random) {
        int[] backAt = new int[members.size()];
        for (int hour = 0; hour < 60; hour++) {
            if (hour % 6 == 0) {
                int sides = random.nextInt(4) == 0 ? 2 : 1;
                members.forEach(node -> node.side = random.nextInt(sides));
            }
            for (MoneyMesh.Node node : members) {
                if (node.isAsleep && hour >= backAt[node.place]) {
                    node.isAsleep = false;
                    if (random.nextBoolean()) {
                        node.restartFromCheckpoint();
                    }
                } else if (!node.isAsleep && hour > 3 && random.nextInt(20) == 0) {
                    node.isAsleep = true;
                    backAt[node.place] = hour + ABSENCE_HOURS[random.nextInt(ABSENCE_HOURS.length)];
                }
            }
            for (int half = 0; half < 2; half++) {
                mesh.runMinutes(28);
                payments.payAtRandom(random, GRACE_DAYS);
            }
        }
        members.forEach(node -> {
            node.isAsleep = false;
            node.side = 0;
        });
    }

    private static void countExcess(MoneyMesh mesh, HonestPayments payments, int[] minutes) {
        for (MoneyMesh.Node node : mesh.nodes) {
            long excess = payments.totalMicros(node) - MoneyMesh.FUNDS;
            assertTrue(excess <= payments.paidMicros(), "no payment is counted more than twice");
            minutes[node.place] += excess > 0 ? 1 : 0;
        }
        mesh.after(60_000, () -> countExcess(mesh, payments, minutes));
    }
}
