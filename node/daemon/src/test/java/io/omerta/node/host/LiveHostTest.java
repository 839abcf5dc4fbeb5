package io.omerta.node.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.omerta.protocol.chain.InMemoryJournal;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Rejection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a live host does beyond the contract of all hosts. */
class LiveHostTest {
    private static final byte[] NOTHING = {};

    private final List<String> sent = Collections.synchronizedList(new ArrayList<>());
    private final BlockingQueue<Rejection> rejections = new LinkedBlockingQueue<>();
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();

    private LiveHost start(Journal journal, int inputsMax, Machine machine) {
        return start(journal, HostClock.system(), inputsMax, machine);
    }

    private LiveHost start(Journal journal, HostClock clock, int inputsMax, Machine machine) {
        Carrier carrier = new Carrier() {
            @Override
            public boolean isPeer(int to) {
                return true;
            }

            @Override
            public void send(int to, byte[] payload) {
                sent.add("to " + to);
            }
        };
        HostListener listener = new HostListener() {
            @Override
            public void rejected(Rejection rejection) {
                rejections.add(rejection);
            }

            @Override
            public void failed(Throwable cause) {
                failures.add(cause);
            }
        };
        return LiveHost.start(
                new LiveHost.Setup("test", 0, HostLimits.DEFAULT, inputsMax, 100, clock, journal, carrier, listener),
                machine);
    }

    private static final Machine APPENDS_AND_TELLS = (nowNanos, input, effects) -> {
        if (input instanceof Input.Command) {
            effects.append(new byte[] {1});
            effects.send(7, NOTHING);
        }
    };

    @Test
    void closingTakesWhatHasArrivedAndSendsWhatWaitedForTheDisk() {
        SlowJournal journal = new SlowJournal(20_000_000);
        LiveHost host = start(journal, 10, APPENDS_AND_TELLS);
        host.command("one", NOTHING);
        host.command("two", NOTHING);
        host.close();
        assertEquals(List.of("to 7", "to 7"), sent);
        journal.crash();
        assertEquals(2, journal.readAll().size());
    }

    @Test
    @Timeout(60)
    void entriesThatNobodyWaitsForGoToTheDiskTogether() throws Exception {
        BlockingQueue<Integer> syncs = new LinkedBlockingQueue<>();
        AtomicLong nanos = new AtomicLong();
        Machine tellsOfEmptyMessages = (nowNanos, input, effects) -> {
            if (!(input instanceof Input.Start)) {
                effects.append(new byte[] {1});
            }
            if (input instanceof Input.MessageReceived message && message.payload().length == 0) {
                effects.send(7, NOTHING);
            }
        };
        try (LiveHost host = start(tellingOfSyncs(syncs), standing(nanos), 10, tellsOfEmptyMessages)) {
            host.receive(1, new byte[1]);
            host.receive(1, new byte[1]);
            assertEquals(List.of(), host.look(() -> List.copyOf(syncs)).get());
            nanos.set(UnaskedEntries.LINGER_NANOS);
            assertEquals(2, syncs.take(), "when their time is over");

            host.receive(1, new byte[1]);
            host.receive(1, NOTHING);
            assertEquals(4, syncs.take(), "when a message waits");

            host.command("one", NOTHING);
            assertEquals(5, syncs.take(), "for the owner");

            host.receive(1, new byte[1]);
        }
        assertEquals(List.of(6), List.copyOf(syncs), "at the end");
    }

    private static HostClock standing(AtomicLong nanos) {
        return new HostClock() {
            @Override
            public long wallNanos() {
                return nanos.get();
            }

            @Override
            public long elapsedNanos() {
                return nanos.get();
            }
        };
    }

    /** @param syncs is told at each how many entries there are */
    private static Journal tellingOfSyncs(BlockingQueue<Integer> syncs) {
        return new Journal() {
            private int entries;

            @Override
            public void append(byte[] entry) {
                entries++;
            }

            @Override
            public void sync() {
                syncs.add(entries);
            }

            @Override
            public List<byte[]> readAll() {
                return List.of();
            }

            @Override
            public void replace(List<byte[]> others) {}
        };
    }

    @Test
    void aJournalThatCannotBeWrittenStopsTheMachineBeforeAnythingLeaves() throws InterruptedException {
        Journal full = new Journal() {
            @Override
            public void append(byte[] entry) {
                throw new IllegalStateException("the disk is full");
            }

            @Override
            public void sync() {}

            @Override
            public List<byte[]> readAll() {
                return List.of();
            }

            @Override
            public void replace(List<byte[]> entries) {}
        };
        LiveHost host = start(full, 10, APPENDS_AND_TELLS);
        host.command("one", NOTHING);
        assertEquals("the disk is full", failures.take().getMessage());
        host.close();
        assertEquals(List.of(), sent);
        assertFalse(host.command("two", NOTHING));
    }

    @Test
    void aMachineThatFailsIsReportedAndItsQuestionsFail() throws InterruptedException {
        LiveHost host = start(new InMemoryJournal(), 10, (nowNanos, input, effects) -> {
            if (input instanceof Input.Command) {
                throw new IllegalStateException("a defect");
            }
        });
        host.command("one", NOTHING);
        assertEquals("a defect", failures.take().getMessage());
        host.close();
        assertThrows(ExecutionException.class, () -> host.look(() -> 1).get());
    }

    @Test
    void whatComesWhileTooMuchIsWaitingIsRefused() throws InterruptedException {
        CountDownLatch mayGoOn = new CountDownLatch(1);
        CountDownLatch isBusy = new CountDownLatch(1);
        List<Integer> received = new ArrayList<>();
        LiveHost host = start(new InMemoryJournal(), 2, (nowNanos, input, effects) -> {
            if (input instanceof Input.Command) {
                isBusy.countDown();
                awaitCalmly(mayGoOn);
            } else if (input instanceof Input.MessageReceived message) {
                received.add(message.payload().length);
            }
        });
        host.command("wait", NOTHING);
        isBusy.await();
        host.receive(1, new byte[60]);
        host.receive(1, new byte[50]); // more bytes than may wait
        host.receive(1, new byte[40]);
        host.receive(1, new byte[0]); // more messages than may wait
        mayGoOn.countDown();
        host.close();
        assertEquals(List.of(60, 40), received);
        assertEquals(List.of(Rejection.TOO_MANY_INPUTS, Rejection.TOO_MANY_INPUTS), List.copyOf(rejections));
    }

    private static void awaitCalmly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void whoSendsTooMuchKeepsOutNeitherOthersNorTheOwner() throws InterruptedException {
        CountDownLatch mayGoOn = new CountDownLatch(1);
        CountDownLatch isBusy = new CountDownLatch(1);
        List<String> taken = new ArrayList<>();
        LiveHost host = start(new InMemoryJournal(), 3, (nowNanos, input, effects) -> {
            if (input instanceof Input.Command command) {
                isBusy.countDown();
                awaitCalmly(mayGoOn);
                taken.add(command.name());
            } else if (input instanceof Input.MessageReceived message) {
                taken.add("from " + message.from());
            }
        });
        host.command("wait", NOTHING);
        isBusy.await();

        for (int i = 0; i < 10; i++) {
            host.receive(1, new byte[1]);
        }
        host.receive(2, new byte[1]);
        host.receive(1, new byte[1]);
        host.command("stop", NOTHING);
        mayGoOn.countDown();
        host.close();

        assertEquals(List.of("wait", "from 1", "from 1", "from 2", "stop"), taken);
        assertEquals(9, rejections.size());
    }
}
