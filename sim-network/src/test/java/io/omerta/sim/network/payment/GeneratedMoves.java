package io.omerta.sim.network.payment;

import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.List;

/**
 * A random world and list of moves that both {@code payments} and a plan can state: rentals, gifts, double spends and
 * double closings, with or without trusted witnesses. Moves are multiples of 25 minutes apart,
 * which keeps them five minutes from the hours in which locks are confirmed and become firm.
 *
 * <p>A plan never publishes a lock that got no offer, while {@code payments} does. So no gift follows a lock that may be refused.
 */
final class GeneratedMoves {
    static final int NODES = 3;
    static final long CREDIT = 1_000_000;
    static final long RATE = 6 * CREDIT;
    static final long MINUTE = 60;
    static final long HOUR = 60 * MINUTE;
    static final long GRACE = 14 * 24 * HOUR;
    static final long HORIZON = 10 * HOUR;

    private static final long SLOT = 25 * MINUTE;
    private static final List<String> ALL = List.of("node_0", "node_1", "node_2");
    private static final String SINK = "sink";

    /** An identity of the attacker, and the last lock that it has signed. */
    private static final class Payer {
        final String name;
        final boolean isFunded;
        AttackSpec.Lock last;
        String gift;
        boolean hasSpentTwice;

        Payer(String name, boolean isFunded) {
            this.name = name;
            this.isFunded = isFunded;
        }
    }

    final long allowanceMicros;
    final List<AttackSpec.Account> accounts = new ArrayList<>();
    final List<AttackSpec.Move> moves = new ArrayList<>();

    private final RandomStream random;
    private final List<Payer> payers = new ArrayList<>();
    private final List<String> witnesses = new ArrayList<>();
    private final long[] busyUntil = new long[NODES];

    GeneratedMoves(long seed) {
        random = new RandomStreams(seed).stream("moves");
        allowanceMicros = pick(0, RATE, RATE, 2 * RATE);
        accounts.add(new AttackSpec.Account(SINK, 0, 0, 1));
        for (long i = pick(0, 5); i > 0; i--) {
            witnesses.add("witness-" + i);
            accounts.add(new AttackSpec.Account("witness-" + i, 0, 3 * CREDIT, 1));
        }
        for (int i = 0; i < 3; i++) {
            addPayer(500 * CREDIT);
        }
        for (long at = SLOT; at < HORIZON; at += SLOT) {
            move(payers.get(random.nextInt(payers.size())), at);
        }
    }

    static boolean isRental(AttackSpec.Move move) {
        return move instanceof AttackSpec.Lock lock && lock.to().get(0).startsWith("node_");
    }

    private Payer addPayer(long moneyMicros) {
        Payer payer = new Payer("payer-" + accounts.size(), moneyMicros > 0);
        accounts.add(new AttackSpec.Account(payer.name, moneyMicros, pick(0, 0, 4 * CREDIT, 10 * CREDIT), 1));
        payers.add(payer);
        return payer;
    }

    private void move(Payer payer, long at) {
        int kind = random.nextInt(10);
        int node = random.nextInt(NODES);
        if (kind < 2 && payer.last != null && !payer.hasSpentTwice) {
            lock(payer, payer.last.after(), SINK, CREDIT, at, HOUR + GRACE);
            payer.hasSpentTwice = true;
        } else if (kind < 4 && payer.isFunded && !payer.hasSpentTwice) {
            Payer mule = addPayer(0);
            payer.last = lock(payer, after(payer), mule.name, 20 * CREDIT, at, HOUR + GRACE);
            mule.gift = payer.last.label();
            moves.add(new AttackSpec.Claim(at + 20, payer.last.label(), 20 * CREDIT, true, ALL));
        } else if (kind < 3 && payer.gift != null) {
            moves.add(new AttackSpec.Claim(at, payer.gift, CREDIT, true, ALL));
        } else if (busyUntil[node] < at) {
            rent(payer, node, at);
        }
    }

    private void rent(Payer payer, int node, long at) {
        long seconds = pick(55, 55, 155, 205) * MINUTE;
        long grace = random.nextInt(10) == 0 ? 0 : GRACE;
        busyUntil[node] = at + seconds;
        payer.last = lock(payer, after(payer), "node_" + node, pick(3, 8, 18) * CREDIT, at, seconds + grace);
        if (!payer.isFunded) {
            payers.remove(payer);
        }
    }

    private static String after(Payer payer) {
        return payer.last == null ? "" : payer.last.label();
    }

    private AttackSpec.Lock lock(Payer payer, String after, String to, long micros, long at, long seconds) {
        AttackSpec.Lock lock = new AttackSpec.Lock(
                at,
                "lock-" + moves.size(),
                payer.name,
                after,
                List.of(to),
                micros,
                seconds,
                0,
                witnesses,
                24 * HOUR,
                ALL,
                true);
        moves.add(lock);
        return lock;
    }

    private long pick(long... values) {
        return values[random.nextInt(values.length)];
    }
}
