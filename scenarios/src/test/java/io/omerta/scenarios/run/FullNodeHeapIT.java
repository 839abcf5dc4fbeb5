package io.omerta.scenarios.run;

import static io.omerta.scenarios.run.RetainedHeap.idle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.model.Scenario;
import io.omerta.scenarios.run.execute.HeapEstimate;
import io.omerta.scenarios.run.execute.HeapEstimateTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The heap that simulated full nodes retain. */
@Isolated
class FullNodeHeapIT {
    private static void assertEstimated(Scenario scenario, RetainedHeap cost) {
        double estimate = HeapEstimate.of(scenario).orElseThrow().bytes();
        assertTrue(
                estimate < cost.heapBytes() && cost.heapBytes() < 3 * estimate,
                estimate + " against " + cost.heapBytes());
    }

    @Test
    void anIdleNodeTakesLittleHeapForEachAccountAndNoMoreMessages() throws Exception {
        RetainedHeap few = RetainedHeap.of(idle(300));
        RetainedHeap many = RetainedHeap.of(idle(1_200));

        double accountBytes = (many.heapBytes() / 1_200 - few.heapBytes() / 300) / 900;
        assertTrue(accountBytes < 200, accountBytes + " bytes for each account at each node");
        assertEstimated(idle(1_200), many);
        assertEquals(4, many.metrics().get("network.sent") / few.metrics().get("network.sent"), 0.3);
    }

    @Test
    void theEstimateIsBelowWhatBusyNodesTake() throws Exception {
        Scenario busy = HeapEstimateTest.benchmark(
                "network.nodes=150",
                "duration=25 min",
                "workload={type: sessions, sessions: 100, interval: 1 s, amount: 1 cr, session_duration: 30 s}");
        assertEstimated(busy, RetainedHeap.of(busy));
    }

    private static Scenario trading(int days) {
        return HeapEstimateTest.benchmark(
                "network.nodes=2",
                "network.overlay={type: complete}",
                "duration=" + days + " d",
                "workload={type: sessions, sessions: " + 48 * days
                        + ", interval: 30 min, amount: 0.1 cr, balance: 1000 cr, session_duration: 30 s}");
    }

    /** In a JVM of its own: 200 kB that other tests take or release meanwhile would exceed the margin. */
    @Test
    void expiredSessionsAreFreedButStillCounted(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output.txt");
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-ea",
                        "-Xss4m",
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FullNodeHeapIT.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(child.waitFor(10, TimeUnit.MINUTES), "the measurement did not end");
            assertEquals(0, child.exitValue(), Files.readString(output));
        } finally {
            child.destroyForcibly();
        }
    }

    /** Measures what expired sessions leave on the heap. A failed assertion gives exit status 1. */
    public static void main(String[] arguments) throws Exception {
        RetainedHeap.of(trading(1)); // fills static caches
        RetainedHeap early = RetainedHeap.of(trading(3));
        RetainedHeap late = RetainedHeap.of(trading(7));
        double sessions = late.metrics().get("sessions.paid") - early.metrics().get("sessions.paid");

        assertEquals(4 * 48, sessions, 20);
        for (String type : List.of("Block", "MeteringMarks$Metered")) {
            long more = late.instances(type) - early.instances(type);
            assertTrue(more < sessions / 10, more + " more of " + type);
        }
        for (String metric : List.of("sessions.served", "sessions.ended.done", "metering.ended")) {
            assertEquals(sessions, late.metrics().get(metric) - early.metrics().get(metric), 3, metric);
        }
        // History is never pruned, and so short a run is still filling the bounded tables against replay.
        double bytesEach = (late.heapBytes() - early.heapBytes()) / sessions;
        assertTrue(bytesEach < 9_000, bytesEach + " bytes for each session");
    }
}
