package io.omerta.sim.network;

import static io.omerta.sim.network.TestNetwork.nodes;
import static io.omerta.sim.network.TestNetworks.MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.sim.kernel.PrimitiveKernel;
import io.omerta.sim.kernel.QueueKind;
import io.omerta.sim.network.disk.DiskFault;
import io.omerta.sim.network.disk.Unflushed;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.observe.NodeSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What flushes promise, and what a crash does to the other writes. */
final class DisksTest {
    private static final long FLUSH = 10 * MILLIS;

    private static TestNetwork crashing(long seed, Unflushed rule, long atNanos) {
        return new TestNetwork(new PrimitiveKernel(QueueKind.HEAP), TestNetworks.fast(2), NetworkOptions.DEFAULT, seed)
                .faults(
                        new DiskFault(0, Fault.FOREVER, nodes(0), rule, FLUSH),
                        new Fault.Crash(atNanos, MILLIS, nodes(0), false, Fault.InFlight.DELIVER));
    }

    /** All that 200 crashes leave of the flushed value and record "old" and what is written after them. */
    private static Set<String> outcomes(Unflushed rule, Function<Disks, Runnable> writes, Function<Disks, ?> read) {
        Set<String> outcomes = new TreeSet<>();
        for (int seed = 0; seed < 200; seed++) {
            TestNetwork network = crashing(seed, rule, 2 * FLUSH);
            Disks disks = network.network().disks();
            network.at(1, () -> {
                disks.write(0, "key", "old", 0);
                disks.append(0, "log", "old", 0);
                disks.flush(0, writes.apply(disks));
            });
            network.run();
            outcomes.add(String.valueOf(read.apply(disks)));
        }
        return outcomes;
    }

    private static Set<String> logs(Unflushed rule) {
        return outcomes(
                rule,
                disks -> () -> List.of("a", "b").forEach(record -> disks.append(0, "log", record, 0)),
                disks -> disks.records(0, "log"));
    }

    @Test
    void eachRuleLeavesExactlyItsLogs() {
        assertEquals(Set.of("[old]"), logs(Unflushed.LOSE));
        assertEquals(Set.of("[old, a, b]"), logs(Unflushed.KEEP));
        assertEquals(Set.of("[old]", "[old, a]", "[old, a, b]"), logs(Unflushed.PREFIX));
        assertEquals(Set.of("[old]", "[old, a]", "[old, a, b]", "[old, TORN, b]"), logs(Unflushed.REORDER));
        assertEquals(Set.of("[old, TORN]", "[old, a, TORN]"), logs(Unflushed.TEAR));
        assertEquals(6, logs(Unflushed.ANY).size());
    }

    @Test
    void onlyAWriteInPlaceCanDestroyTheOldValue() {
        assertEquals(
                Set.of("old", "new"),
                outcomes(Unflushed.ANY, disks -> () -> disks.write(0, "key", "new", 0), disks -> disks.read(0, "key")));
        assertEquals(
                Set.of("old", "new", "TORN"),
                outcomes(
                        Unflushed.ANY,
                        disks -> () -> disks.overwrite(0, "key", "new", 0),
                        disks -> disks.read(0, "key")));
    }

    @Test
    void deletingAndTruncatingNeedAFlushToo() {
        assertEquals(
                Set.of("[key, log]", "[key]", "[log]", "[]"),
                outcomes(
                        Unflushed.REORDER,
                        disks -> () -> {
                            disks.delete(0, "key");
                            disks.truncate(0, "log", 0);
                        },
                        disks -> disks.keys(0)));
    }

    @Test
    void whatFollowsABlockingFlushWaitsAndIsLostInAnEarlierCrash() {
        for (long crashNanos : List.of(FLUSH / 2, 3 * FLUSH / 2)) {
            TestNetwork test = crashing(1, Unflushed.LOSE, crashNanos);
            Network network = test.network();
            List<Long> timers = new ArrayList<>();
            NodeTimer timer =
                    network.timer("next", node -> timers.add(network.kernel().now()));
            test.at(1, () -> {
                timer.start(0, 1);
                network.disks().write(0, "before", "x", 0);
                network.disks().sync(0);
                network.disks().write(0, "after", "x", 0);
            });
            test.run();

            assertEquals(
                    crashNanos < FLUSH ? List.of() : List.of("before"),
                    network.disks().keys(0));
            assertEquals(crashNanos < FLUSH ? List.of() : List.of(1 + FLUSH), timers);
        }
    }

    @Test
    void aFlushCoversOnlyEarlierWritesAndACrashSaysWhatItLost() {
        TestNetwork network = crashing(1, Unflushed.LOSE, FLUSH + 3 * MILLIS);
        Disks disks = network.network().disks();
        List<String> story = new ArrayList<>();
        NodeSteps steps = NodeSteps.observe(network.network(), step -> story.add(step.cause() + step.notes()));
        List<Long> flushed = new ArrayList<>();
        network.at(MILLIS, () -> {
            disks.write(0, "first", 1, 200_000);
            disks.flush(0, () -> flushed.add(network.kernel().now()));
            disks.write(0, "second", 2, 1_000_000);
            disks.flush(0, () -> flushed.add(network.kernel().now()));
        });
        network.run();
        steps.flush();
        assertEquals(List.of(MILLIS + FLUSH + MILLIS), flushed);
        assertEquals(List.of("first"), disks.keys(0));
        assertEquals(200_165, disks.sizeBytes());
        assertEquals(
                List.of(
                        "local event[write: first, flush, write: second, flush]",
                        "timer flush[flushed]",
                        "crash[lost: second]"),
                story);
    }

    @Test
    void aWriteAfterUnfinishedWorkHasNotHappened() {
        TestNetwork network = crashing(1, Unflushed.KEEP, 5 * MILLIS);
        Disks disks = network.network().disks();
        network.at(1, () -> {
            disks.write(0, "before", 1, 0);
            network.network().busy(0, MILLIS);
            disks.write(0, "between", 1, 0);
            network.network().busy(0, 10 * MILLIS);
            disks.write(0, "after", 1, 0);
        });
        network.run();
        assertEquals(List.of("before", "between"), disks.keys(0));
    }

    @Test
    void smallRecordsCountWithTheirOverheadUntilTheyAreRemoved() {
        TestNetwork network = crashing(1, Unflushed.REORDER, MILLIS);
        Disks disks = network.network().disks();
        for (int i = 0; i < 1_000; i++) {
            disks.append(0, "log", i, 1);
        }
        disks.write(0, "log", 1, 1);
        assertTrue(disks.sizeBytes() > 100_000);
        network.run();
        assertTrue(disks.records(0, "log").contains(Disks.TORN));
        disks.delete(0, "log");
        disks.flush(0, () -> {});
        network.run();
        assertEquals(0, disks.sizeBytes());
    }

    @Test
    void aLostDiskIsEmpty() {
        TestNetwork network = TestNetwork.plain(TestNetworks.fast(1))
                .faults(new Fault.Crash(20 * MILLIS, MILLIS, nodes(0), true, Fault.InFlight.DELIVER));
        Disks disks = network.network().disks();
        disks.write(0, "key", 1, 8);
        disks.flush(0, () -> {});
        network.kernel().runUntil(19 * MILLIS);
        assertTrue(disks.unflushed(0) == 0 && disks.readDurable(0, "key") != null);
        network.run();
        assertNull(disks.read(0, "key"));
        assertEquals(0, disks.sizeBytes());
    }
}
