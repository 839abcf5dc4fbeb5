package io.omerta.sim.network.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.session.Engine;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.region.NetworkPreset;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.region.Presets;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** More random networks: {@code -Domerta.payments.networks=2000}. */
final class SharedLedgerTest {
    private static final long CREDIT = 1_000_000;
    private static final long HOUR = AwakeTimes.HOUR;
    private static final long DAY = AwakeTimes.DAY;
    private static final PaymentsSpec.News QUICK = new PaymentsSpec.News(30, false, 0, 0);

    private static final class Run {
        final EventKernel kernel = new PrimitiveKernel(QueueKind.HEAP);
        final RandomStreams streams;
        final NodePopulation nodes;
        final PaymentsWorkload workload;

        Run(PaymentsSpec spec, int peers, long seed) {
            streams = new RandomStreams(seed);
            nodes = NodePopulation.of(Presets.twoRegions(NetworkPreset.Assignment.QUOTA), peers, streams);
            workload = new PaymentsWorkload(spec, kernel, nodes, streams, AttackSearch.NONE);
        }

        Run finish() {
            workload.start();
            kernel.runUntil(EventKernel.MAX_TIME_NANOS);
            return this;
        }

        Ledgers ledgers() {
            return workload.society().ledgers();
        }

        Check comparison() {
            return workload.checks().stream()
                    .filter(check -> check.id().equals("engines-agree"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static PaymentsSpec trade(int days, int awakeHours, PaymentsSpec.News news, long stampMicros) {
        return new PaymentsSpec(
                days,
                new PaymentsSpec.Peers(
                        10_000 * CREDIT,
                        2 * CREDIT,
                        20,
                        20 * CREDIT,
                        2 * CREDIT,
                        false,
                        new PaymentsSpec.Naps(awakeHours, 0.2, 0)),
                news,
                new PaymentsSpec.Purchases(1, 2, 0),
                AttackSpec.NONE,
                stampMicros,
                Set.of());
    }

    private static int any(RandomStream stream, int... values) {
        return values[stream.nextInt(values.length)];
    }

    private static PaymentsSpec drawn(RandomStream stream) {
        boolean isLong = stream.nextInt(6) == 0;
        AttackSpec attack = new AttackSpec(
                List.of(
                        new AttackSpec.Account("thief", 20 * CREDIT, 0, 1),
                        new AttackSpec.Account("liar", 0, 9 * CREDIT, 1)),
                List.of(),
                7,
                1);
        MoneyRule[] rules = MoneyRule.values();
        return new PaymentsSpec(
                isLong ? 40 : 3,
                new PaymentsSpec.Peers(
                        any(stream, 5, 9, 20, 1000) * CREDIT,
                        2 * CREDIT,
                        any(stream, 1, 3, 6),
                        any(stream, 0, 3, 20) * CREDIT,
                        any(stream, 0, 2) * CREDIT,
                        stream.nextInt(4) == 0,
                        new PaymentsSpec.Naps(any(stream, 24, 24, 8), 0.5, any(stream, 0, 0, 3) / 10.0)),
                new PaymentsSpec.News(
                        any(stream, 0, 30, 30, 1740, 1740, 5000),
                        stream.nextBoolean(),
                        stream.nextInt(48) * HOUR,
                        any(stream, 0, 0, 1200, 30_000)),
                new PaymentsSpec.Purchases(
                        isLong ? any(stream, 1, 20) / 20.0 : any(stream, 1, 3, 8), any(stream, 1, 2, 4), 0.05),
                stream.nextBoolean() ? attack : AttackSpec.NONE,
                any(stream, 0, 10_000, 300_000),
                stream.nextInt(8) == 0,
                stream.nextInt(3) == 0 ? Set.of(rules[stream.nextInt(rules.length)]) : Set.of(),
                any(stream, 0, 0, 1, 14) * DAY,
                Engine.COMPARED);
    }

    @Test
    void enginesAgreeWithScarceMoneyPartitionsLaptopsAndAttackers() {
        int networks = Integer.getInteger("omerta.payments.networks", 40);
        long shared = 0;
        for (int seed = 0; seed < networks; seed++) {
            PaymentsSpec spec = drawn(new RandomStreams(seed).stream("network"));
            Run run = new Run(spec, 7, seed).finish();
            assertTrue(
                    run.comparison().held(),
                    "seed " + seed + ": " + run.comparison().measured() + "\n" + spec);
            shared += run.ledgers().sharedLocks();
        }
        assertTrue(shared > 15L * networks, "only " + shared + " locks were shared");
    }

    @Test
    void peersCanChangeToPrivateLedgersAtAnyTime() {
        for (int seed = 0; seed < Integer.getInteger("omerta.payments.networks", 40) / 3; seed++) {
            RandomStream stream = new RandomStreams(seed).stream("change");
            PaymentsSpec spec = drawn(stream);
            Run run = new Run(spec, 7, seed);
            long seconds = stream.nextInt((int) (spec.days() * DAY));
            run.workload.start();
            run.kernel.runUntil(TimeUnit.SECONDS.toNanos(seconds + 1) - 1);
            run.workload.advance(seconds + 1);
            run.ledgers().stopSharing(seconds, "the test says so");
            run.kernel.runUntil(EventKernel.MAX_TIME_NANOS);
            assertTrue(
                    run.comparison().held(),
                    "seed " + seed + ": " + run.comparison().measured() + "\n" + spec);
        }
    }

    @Test
    void theComparisonFindsOneMicroCreditAndSlowerGossip() {
        for (PaymentsSpec other :
                List.of(trade(2, 24, QUICK, 10_001), trade(2, 24, new PaymentsSpec.News(1740, false, 0, 0), 10_000))) {
            Run run = new Run(trade(2, 24, QUICK, 10_000), 20, 1);
            run.workload.compareWith(other, run.nodes, run.streams);
            Check check = run.finish().comparison();
            assertFalse(check.held());
            assertTrue(check.measured().contains(" in the ledger of peer "), check.measured());
        }
    }

    @Test
    void workForALockDoesNotGrowWithThePeers() {
        for (int peers : new int[] {50, 500}) {
            Run run = new Run(trade(2, 24, QUICK, 10_000), peers, 1).finish();
            long locks = run.workload.society().forgottenLocks();
            assertTrue(locks > peers, locks + " locks");
            assertEquals(locks, run.ledgers().sharedLocks());
            assertTrue(run.kernel.executed() < 12 * locks, run.kernel.executed() + " events");
            assertTrue(
                    run.ledgers().replayedStatements() < 20 * locks,
                    run.ledgers().replayedStatements() + " replayed");
        }
    }

    /** 20 peers sign 20 locks a day. A ledger also keeps the last lock of each account. */
    @ParameterizedTest
    @CsvSource({"FAST, 24", "FAST, 8", "REFERENCE, 24"})
    void onlyTheLocksOfTheLastDaysAreHeld(Engine engine, int awakeHours) {
        Run run = new Run(trade(20, awakeHours, QUICK, 10_000).with(engine), 20, 1);
        Society society = run.workload.society();
        PaymentPeer peer = society.peers().get(0);
        Set<MoneyLock> all = new LinkedHashSet<>();
        run.workload.start();
        for (long seconds = DAY; seconds <= 20 * DAY; seconds += DAY) {
            run.kernel.runUntil(TimeUnit.SECONDS.toNanos(seconds) - 1);
            run.workload.advance(seconds);
            all.addAll(society.locks());
            Books books = peer.books(seconds - 1);
            long held = all.stream()
                    .filter(lock -> society.isTrade(lock)
                            || books.isKnown(lock.id())
                            || run.ledgers().isShared(peer, lock))
                    .count();
            assertTrue(held < 80, held + " locks after " + seconds / DAY + " days");
        }
        assertTrue(all.size() > 300, all.size() + " locks");
    }
}
