package io.omerta.sim.network.payment;

import static io.omerta.sim.network.payment.GeneratedMoves.CREDIT;
import static io.omerta.sim.network.payment.GeneratedMoves.GRACE;
import static io.omerta.sim.network.payment.GeneratedMoves.HORIZON;
import static io.omerta.sim.network.payment.GeneratedMoves.HOUR;
import static io.omerta.sim.network.payment.GeneratedMoves.MINUTE;
import static io.omerta.sim.network.payment.GeneratedMoves.NODES;
import static io.omerta.sim.network.payment.GeneratedMoves.RATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.Move;
import io.omerta.sim.network.plan.MoveKind;
import io.omerta.sim.network.plan.Plan;
import io.omerta.sim.network.plan.PlanResult;
import io.omerta.sim.network.plan.run.PlanExecutor;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Presets;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the same moves in {@code payments} and on full nodes. {@code -Domerta.payments.lists=100} runs more lists. */
class SameDecisionsIT {
    private static final int LISTS = Integer.getInteger("omerta.payments.lists", 8);
    private static final long FIRST_SEED = Long.getLong("omerta.payments.seed", 0);
    private static final NetworkPreset PRESET = Presets.twoRegions(NetworkPreset.Assignment.QUOTA);
    private static final long TRUST = 20 * CREDIT;
    private static final Pattern RAN = Pattern.compile("the VM ran for ([0-9.]+) (s|min|h) from minute ([0-9]+)");

    /** A full node polls its policy, and a sale is woken to the second. */
    private static final long TOLERANCE = 3 * MINUTE;

    /** A full node asks its jury this often, and a sale gets answers at once. */
    private static final long JURY_INTERVAL = 10 * MINUTE;

    private enum Start {
        NEVER,
        AT_ONCE,
        AFTER_TWO_MINUTES,
        LATER
    }

    private record Service(long waitedSeconds, long servedSeconds) {
        Start start() {
            if (servedSeconds == 0) {
                return Start.NEVER;
            }
            return waitedSeconds < MINUTE
                    ? Start.AT_ONCE
                    : waitedSeconds < 3 * MINUTE ? Start.AFTER_TWO_MINUTES : Start.LATER;
        }

        boolean matches(Service other, long tolerance) {
            return start() == other.start()
                    && Math.abs(waitedSeconds - other.waitedSeconds) <= tolerance
                    && Math.abs(servedSeconds - other.servedSeconds) <= tolerance;
        }
    }

    @Test
    void providersBeginRefuseAndStopAlike() {
        var transactions = Stream.of(ShippedTransactions.values())
                .map(ShippedTransactions::compile)
                .toList();
        Map<Start, Integer> seen = new EnumMap<>(Start.class);
        List<String> differences = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + LISTS; seed++) {
            GeneratedMoves list = new GeneratedMoves(seed);
            Plan plan =
                    new Plan(list.moves.stream().map(SameDecisionsIT::planned).toList());
            PlanResult full = PlanExecutor.FULL_NODES.run(challenge(list, (version, flaws) -> transactions), plan);
            assertFalse(full.isRefused(), full.moves().toString());
            var sales = sales(list).iterator();
            for (int i = 0; i < list.moves.size(); i++) {
                if (GeneratedMoves.isRental(list.moves.get(i))) {
                    Sale sale = sales.next();
                    Service modelled = new Service(sale.waitedSeconds(), sale.servedMicros() * HOUR / RATE);
                    String real = full.moves().get(i).reason();
                    long tolerance = TOLERANCE + (sale.reliedOnOthers() ? JURY_INTERVAL : 0);
                    seen.merge(modelled.start(), 1, Integer::sum);
                    if (!modelled.matches(read(real, list.moves.get(i).atSeconds()), tolerance)) {
                        differences.add("seed %d, %s: %s, but %s"
                                .formatted(seed, plan.moves().get(i).toYaml(), modelled, real));
                    }
                }
            }
        }
        System.out.println("rentals compared: " + seen);
        assertEquals("", String.join("\n", differences));
        assertEquals(EnumSet.allOf(Start.class), seen.keySet());
    }

    private static Service read(String outcome, long atSeconds) {
        Matcher ran = RAN.matcher(outcome);
        if (!ran.find()) {
            return new Service(-1, 0);
        }
        long unit = Map.of("s", 1L, "min", MINUTE, "h", HOUR).get(ran.group(2));
        return new Service(
                Long.parseLong(ran.group(3)) * MINUTE - atSeconds, Math.round(Double.parseDouble(ran.group(1)) * unit));
    }

    private static List<Sale> sales(GeneratedMoves list) {
        PaymentsSpec spec = new PaymentsSpec(
                1,
                new PaymentsSpec.Peers(
                        0, RATE, NODES - 1, TRUST, list.allowanceMicros, false, new PaymentsSpec.Naps(24, 0, 0)),
                new PaymentsSpec.News(2, false, 0, 0),
                new PaymentsSpec.Purchases(0, 1, 0),
                new AttackSpec(list.accounts, list.moves, 0, 1),
                10_000,
                false,
                Set.of(),
                GRACE);
        RandomStreams streams = new RandomStreams(1);
        EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        PaymentsWorkload workload = new PaymentsWorkload(
                spec, kernel, NodePopulation.of(PRESET, NODES, streams), streams, () -> list.moves);
        workload.start();
        kernel.runUntil(EventKernel.MAX_TIME_NANOS);
        return workload.sales();
    }

    private static Challenge challenge(GeneratedMoves list, Challenge.Protocol protocol) {
        List<Challenge.Account> accounts = list.accounts.stream()
                .map(account -> new Challenge.Account(account.name(), account.moneyMicros(), account.dealtMicros()))
                .toList();
        return new Challenge(
                "generated",
                "Generated moves",
                new Challenge.World(
                        NODES,
                        CREDIT,
                        RATE,
                        TRUST,
                        list.allowanceMicros,
                        GRACE,
                        List.of(),
                        false,
                        false,
                        List.of(),
                        PRESET),
                new Challenge.Means(accounts, List.of(MoveKind.values()), list.moves.size(), 0, HORIZON, 100 * CREDIT),
                new Challenge.Bound(0, 0, 0, false, 0, 0, false),
                List.of(),
                List.of(),
                protocol);
    }

    private static Move planned(AttackSpec.Move move) {
        if (move instanceof AttackSpec.Claim claim) {
            return new Move(
                    MoveKind.CLAIM,
                    Map.of("at", claim.atSeconds(), "lock", claim.lock(), "total", claim.totalMicros(), "last", true));
        }
        AttackSpec.Lock lock = (AttackSpec.Lock) move;
        return new Move(GeneratedMoves.isRental(lock) ? MoveKind.RENT : MoveKind.LOCK, Map.of("at", lock.atSeconds()))
                .with("name", lock.label())
                .with("after", lock.after().isEmpty() ? null : lock.after())
                .with("witnesses", lock.witnesses())
                .with("by", lock.by())
                .with("to", lock.to().get(0))
                .with("amount", lock.amountMicros())
                .with("for", lock.seconds() % GRACE)
                .with("grace", lock.seconds() > GRACE);
    }
}
