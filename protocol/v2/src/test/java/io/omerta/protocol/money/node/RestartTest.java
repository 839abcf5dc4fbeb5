package io.omerta.protocol.money.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random histories of a peer that sleeps for hours and for days, while four accounts pay each other in circles. */
class RestartTest {
    private static final int ACCOUNTS = 4;
    private static final int ROUNDS = 4;

    private final MoneyMesh mesh = new MoneyMesh(7, 7);
    private final MoneyMesh.Node sleeper = mesh.nodes.get(6);

    /** In the last four, income that is forgotten would cover a lock together with money that was taken before it came. */
    static LongStream seeds() {
        return LongStream.concat(
                LongStream.rangeClosed(1, Long.getLong("omerta.money.restarts", 6)), LongStream.of(22, 31, 42, 50));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRestartChangesNoBalance(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        mesh.runMinutes(5);
        for (int round = 0; round < ROUNDS; round++) {
            sleeper.isAsleep = true;
            trade(random);
            mesh.runMinutes(60L * (random.nextInt(3) == 0 ? random.nextInt(24, 32) : random.nextInt(8)));
            trade(random);
            sleeper.isAsleep = false;
            trade(random);
            trade(random);
            if (random.nextInt(4) == 0) {
                carry(random.nextLong(MoneyMesh.FUNDS));
            }
            mesh.runMinutes(random.nextInt(200));
            sleeper.money.tick(mesh.nowMillis);
            List<String> before = balances();
            sleeper.start();
            assertEquals(before, balances(), "from the journal, round " + round);
            for (int life = 0; life < 2; life++) {
                sleeper.journal = new ArrayList<>(sleeper.money.checkpoint());
                sleeper.start();
                assertEquals(before, balances(), "from a checkpoint, round " + round);
            }
        }
    }

    private void carry(long micros) {
        mesh.carried = new CarriedBalances(
                mesh.nowMillis / 1000, new TreeMap<>(Map.of(mesh.peer(0), -micros, mesh.peer(1), micros)));
        mesh.nodes.forEach(MoneyMesh.Node::start);
    }

    /** Each account may spend much of what it has. */
    private void trade(SplittableRandom random) {
        for (int from = 0; from < ACCOUNTS; from++) {
            MoneyMesh.Node payer = mesh.nodes.get(from);
            Books books = payer.money.books();
            Hash last = books.lastLock(mesh.peer(from)).map(MoneyLock::id).orElse(null);
            long free = last == null
                    ? books.own().freeMicros(mesh.peer(from))
                    : books.own().freeAfterMicros(last);
            if (free > MoneyMesh.FUNDS / 100 && random.nextInt(3) > 0) {
                int to = (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
                long amount = random.nextLong(free / 2, free - mesh.terms.stampMicros());
                long total = random.nextLong(amount / 2, amount);
                Struct lock = payer.lock(last, to, amount);
                payer.hear(lock);
                Struct receipt = payer.writer().receipt(mesh.id(lock), total);
                payer.hear(
                        random.nextInt(4) == 0
                                ? receipt
                                : mesh.nodes.get(to).writer().closing(mesh.id(lock), total, receipt));
            }
        }
        mesh.runMinutes(random.nextInt(30, 130));
    }

    private List<String> balances() {
        Books books = sleeper.money.books();
        List<String> balances = new ArrayList<>();
        for (int place = 0; place < ACCOUNTS; place++) {
            PeerId account = mesh.peer(place);
            balances.add(
                    books.own().freeMicros(account) + ", firm " + books.firm().freeMicros(account));
        }
        return balances;
    }
}
