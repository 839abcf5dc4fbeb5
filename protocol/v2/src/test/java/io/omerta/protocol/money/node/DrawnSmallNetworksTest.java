package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One founder that is always on, perhaps another server, and a few laptops pay each other: nothing is lost, and all agree. */
class DrawnSmallNetworksTest {
    private static final int STEPS_A_DAY = 144;
    private static final int STEPS_AWAKE = STEPS_A_DAY / 3;
    private static final int DAYS_OF_DEALING = 6;
    private static final int DAYS = DAYS_OF_DEALING + 3;
    private static final long GIFT = 8_000_000;

    private final Map<Integer, Hash> lastLocks = new HashMap<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("omerta.money.networks", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyBalanceIsWhatWasPaid(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int servers = random.nextInt(1, 3);
        int size = servers + random.nextInt(2, 5);
        MoneyMesh mesh = MoneyMesh.ofFounders(seed, size, 1);
        // No two lids close together, which a lone founder cannot tell from a failure of its own line.
        int[] mornings = random.ints(0, STEPS_AWAKE).distinct().limit(size).toArray();
        long[] balances = new long[size];
        balances[0] = MoneyMesh.FUNDS;
        int payments = 0;
        for (int step = 0; step < DAYS * STEPS_A_DAY; step++) {
            for (int laptop = servers; laptop < size; laptop++) {
                mesh.nodes.get(laptop).isAsleep = Math.floorMod(step - mornings[laptop], STEPS_A_DAY) >= STEPS_AWAKE;
            }
            mesh.runMinutes(8);
            int to = random.nextInt(size);
            boolean isGift = balances[to] == 0;
            int from = isGift ? 0 : random.nextInt(size);
            long micros = isGift ? GIFT : random.nextLong(100_000, 1_000_000);
            if (step < DAYS_OF_DEALING * STEPS_A_DAY
                    && (isGift || random.nextInt(4) == 0)
                    && canPay(mesh.nodes.get(from), mesh.nodes.get(to), micros)) {
                pay(mesh, mesh.nodes.get(from), mesh.nodes.get(to), micros);
                balances[from] -= micros + mesh.terms.stampMicros();
                balances[to] += micros;
                payments++;
            } else {
                mesh.runMinutes(2);
            }
        }

        assertTrue(payments >= 20, payments + " payments");
        for (MoneyMesh.Node node : mesh.nodes) {
            for (int account = 0; account < size; account++) {
                assertEquals(
                        balances[account],
                        node.money.books().own().freeMicros(mesh.peer(account)),
                        "account " + account + " at " + node.place);
            }
        }
    }

    private static boolean canPay(MoneyMesh.Node from, MoneyMesh.Node to, long micros) {
        return from != to
                && !from.isAsleep
                && !to.isAsleep
                && from.money.wallet().spendableMicros() >= micros;
    }

    private void pay(MoneyMesh mesh, MoneyMesh.Node from, MoneyMesh.Node to, long micros) {
        Struct lock = from.lock(lastLocks.get(from.place), to.place, micros);
        Hash id = mesh.id(lock);
        lastLocks.put(from.place, id);
        from.hear(lock);
        mesh.runMinutes(1);
        Struct closing = to.writer().closing(id, micros, from.writer().receipt(id, micros));
        to.hear(closing);
        from.hear(closing);
        mesh.runMinutes(1);
    }
}
