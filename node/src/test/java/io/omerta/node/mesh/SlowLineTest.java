package io.omerta.node.mesh;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.node.mesh.Household.Flow;
import io.omerta.node.mesh.Household.Machine;
import java.nio.ByteBuffer;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All that a machine downloads goes out through its consumer's line, which at home is narrow. */
class SlowLineTest {
    /** As long as a consumer waits for the answer to a question. */
    private static final long ANSWER_MILLIS = 5_000;

    private static final int RECEIPT_BYTES = 600;

    private static void download(Machine machine, int streams) {
        for (int i = 0; i < streams; i++) {
            machine.flow(true);
        }
    }

    /** Over half a minute, the longest that a receipt, a probe or a key that is pressed takes to arrive. */
    private static long slowestWord(Household home, Machine machine, Flow shell) {
        long slowest = 0;
        for (int i = 0; i < 6; i++) {
            int messages = machine.provider.received.size();
            int probes = machine.ears.probes;
            long typed = shell.arrived;
            assertTrue(home.consumer.send(machine.provider, new byte[RECEIPT_BYTES]), "a receipt is refused");
            machine.near.probe(new byte[32], 1);
            shell.from.write(ByteBuffer.allocate(40));
            long took = home.until(() -> machine.provider.received.size() > messages
                    && machine.ears.probes > probes
                    && shell.arrived > typed);
            slowest = Math.max(slowest, took);
            home.run(5);
        }
        return slowest;
    }

    private static void assertUsable(Household home, Machine machine, Flow shell, long bytesPerSecond) {
        long before = home.arrived();
        long began = home.network.now();
        long slowest = slowestWord(home, machine, shell);
        double seconds = (home.network.now() - began) / (double) SimulatedNetwork.SECOND;
        double used = (home.arrived() - before) / seconds / bytesPerSecond;
        assertTrue(slowest < ANSWER_MILLIS, "a word took " + slowest + " ms");
        assertTrue(used > 0.8, "downloads got " + used + " of the line");
    }

    @ParameterizedTest
    @CsvSource({
        "128, 16, 1, 1",
        "256, 32, 1, 6",
        "1000, 64, 1, 6",
        "1000, 2000, 1, 6",
        "1000, 64, 1, 100",
        "2000, 64, 10, 3",
        "2000, 2000, 10, 3",
        "5000, 200, 1, 6"
    })
    void downloadsFillTheLineAndAllElseStillGetsThrough(int kilobits, int queueKilobytes, int providers, int streams) {
        Household home = new Household(providers);
        long rate = home.narrow(kilobits, queueKilobytes);
        Machine machine = home.rent(0);
        Flow shell = machine.flow(false);
        download(machine, streams);
        for (int i = 1; i < providers; i++) {
            download(home.rent(i), streams);
        }
        home.run(20);

        assertUsable(home, machine, shell, rate);
    }

    @ParameterizedTest
    @CsvSource({"1000", "256"})
    void soTheyDoWhenAFastLineBecomesSlow(int kilobits) {
        Household home = new Household(1);
        home.narrow(30_000, 500);
        Machine machine = home.rent(0);
        Flow shell = machine.flow(false);
        download(machine, 6);
        home.run(5);
        long rate = home.narrow(kilobits, 64);
        slowestWord(home, machine, shell);
        home.run(150);

        assertUsable(home, machine, shell, rate);
    }

    @Test
    void aQueueThatOthersKeepFullDoesNotStarveDownloads() {
        Household home = new Household(1);
        long rate = home.narrow(1_000, 500);
        download(home.rent(0), 3);
        home.run(10);
        home.network.paths(0, 900, 1);
        home.run(60);
        long before = home.arrived();

        home.run(30);

        assertTrue(home.arrived() - before > 0.8 * 30 * rate, home.arrived() - before + " bytes");
    }

    @Test
    void aFastLineIsFilledWithinSeconds() {
        Household home = new Household(1);
        long rate = home.narrow(50_000, 500);
        download(home.rent(0), 1);

        home.run(5);

        assertTrue(home.arrived() > 3.5 * rate, home.arrived() + " bytes");
    }

    @Test
    void keysThatFollowEachOtherQuicklyDoNotWaitForDownloads() {
        Household home = new Household(1);
        home.narrow(1_000, 32);
        Machine machine = home.rent(0);
        Flow shell = machine.flow(false);
        download(machine, 20);
        home.run(10);
        home.meanwhile = () -> shell.from.write(ByteBuffer.allocate(4));

        long took = home.until(() -> shell.arrived >= 400);

        assertTrue(took < 2_000, "a second of typing took " + took + " ms");
    }

    @Test
    void machinesOfOneProviderShareTheLine() {
        Household home = new Household(1);
        home.narrow(5_000, 200);
        download(home.rent(0), 6);
        download(home.rent(0), 2);
        home.run(10);
        home.flows.forEach(flow -> flow.arrived = 0);

        home.run(30);

        LongSummaryStatistics shares =
                home.flows.stream().mapToLong(flow -> flow.arrived).summaryStatistics();
        assertTrue(shares.getMin() > 0.7 * shares.getMax(), shares.toString());
    }

    @Test
    void aMachineThatIsGoneHoldsUpNoOther() {
        Household home = new Household(1);
        long rate = home.narrow(2_000, 64);
        Machine gone = home.rent(0);
        download(gone, 2);
        Machine machine = home.rent(0);
        Flow shell = machine.flow(false);
        download(machine, 2);
        home.run(10);
        home.lose(gone);
        home.run(20);

        assertUsable(home, machine, shell, rate);
    }

    @Test
    void aFloodOfDatagramsDoesNotPileUp() {
        Household home = new Household(1);
        home.narrow(256, 32);
        Machine machine = home.rent(0);
        Flow shell = machine.flow(false);
        home.meanwhile = () -> {
            for (int i = 0; i < 5; i++) {
                long now = home.network.now();
                machine.near.sendDatagram(
                        443, 1, 443, ByteBuffer.allocate(1_200).putLong(0, now), now);
            }
        };
        home.run(60);

        long slowest = slowestWord(home, machine, shell);

        assertTrue(slowest < ANSWER_MILLIS, "a word took " + slowest + " ms");
        byte[] latest = machine.ears.datagrams.get(machine.ears.datagrams.size() - 1);
        long seconds = (home.network.now() - ByteBuffer.wrap(latest).getLong()) / SimulatedNetwork.SECOND;
        assertTrue(seconds < 15, "datagrams take " + seconds + " s");
    }

    @Test
    void questionsPassThePiecesOfAnImage() {
        Household home = new Household(1);
        home.narrow(1_000, 64);
        SimulatedNode provider = home.provider(0);
        for (int i = 0; i < 4; i++) {
            home.consumer.sendRaw(provider, MessageKind.RESPONSE, new byte[Long.BYTES + (512 << 10)]);
        }
        home.consumer.send(provider, new byte[20_000]);

        long took = home.until(() -> !provider.received.isEmpty());

        assertTrue(took < 1_000, took + " ms");
    }
}
