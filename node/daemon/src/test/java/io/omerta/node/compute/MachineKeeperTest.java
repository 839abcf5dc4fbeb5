package io.omerta.node.compute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineKeeperTest {
    private static final Hash FIRST = Hash.of(new byte[Hash.BYTES]);
    private static final Hash SECOND = session(2);

    @TempDir
    private Path folder;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Fakes machines = new Fakes();

    private static Hash session(int number) {
        byte[] bytes = new byte[Hash.BYTES];
        bytes[0] = (byte) number;
        return Hash.of(bytes);
    }

    /** Machines that are files, and do as they are told. */
    private static final class Fakes implements Machines {
        final CountDownLatch slow = new CountDownLatch(1);
        volatile boolean sticky;
        volatile Runnable death = () -> {};

        @Override
        public Running create(Hash session, Path own) throws IOException {
            Files.writeString(own.resolve("disk"), "something");
            if (session.equals(SECOND)) {
                try {
                    assertTrue(slow.await(30, TimeUnit.SECONDS));
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                throw new IOException("given up");
            }
            return new Running() {
                @Override
                public PeerId key() {
                    return PeerId.of(new byte[PeerId.BYTES]);
                }

                @Override
                public String endpoint() {
                    return "";
                }

                @Override
                public Optional<Signature> answer(Hash of, ByteString nonce) {
                    return Optional.empty();
                }

                @Override
                public void onEnd(Runnable action) {
                    death = action;
                }
            };
        }

        @Override
        public void giveUp(Hash session) {
            if (session.equals(SECOND)) {
                slow.countDown();
            }
        }

        @Override
        public void remove(Hash session, Path own) throws IOException {
            if (sticky) {
                throw new IOException("a process does not end");
            }
        }
    }

    private MachineKeeper keeper() throws IOException {
        return keeper(Executors.newCachedThreadPool());
    }

    private MachineKeeper keeper(ExecutorService workers) throws IOException {
        return new MachineKeeper(
                machines,
                folder,
                new MachineKeeper.Tenant() {
                    @Override
                    public void ready(Hash session, Machines.Running machine) {
                        events.add("ready " + session.toHex().charAt(1));
                    }

                    @Override
                    public void died(Hash session) {
                        events.add("died " + session.toHex().charAt(1));
                    }
                },
                line -> events.add("trouble"),
                workers);
    }

    /** As on a busy computer, where the thread that was started first may get its turn last. */
    @Test
    void aMachineIsNotRemovedForWhatWasWantedBeforeIt() throws Exception {
        LinkedBlockingDeque<Runnable> newestFirst = new LinkedBlockingDeque<>() {
            private static final long serialVersionUID = 1;

            @Override
            public boolean offer(Runnable task) {
                return offerFirst(task);
            }
        };
        CountDownLatch busy = new CountDownLatch(1);
        ExecutorService workers = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, newestFirst);
        workers.execute(() -> {
            try {
                busy.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        try (MachineKeeper keeper = keeper(workers)) {
            keeper.drop(FIRST);
            keeper.want(FIRST);
            busy.countDown();
            assertEquals("ready 0", next());
            workers.submit(() -> {}).get();
            while (!newestFirst.isEmpty()) {
                Thread.sleep(1);
            }
            workers.submit(() -> {}).get();
            assertEquals(1, keeper.size());
            assertEquals(List.of("0000000000000000"), folders());
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(events.poll(20, TimeUnit.SECONDS));
    }

    private List<String> folders() throws IOException {
        List<String> names = new ArrayList<>();
        try (var content = Files.list(folder)) {
            content.filter(Files::isDirectory)
                    .forEach(path -> names.add(path.getFileName().toString()));
        }
        return names;
    }

    @Test
    void aSlowMachineHoldsUpNoOtherAndCanBeGivenUp() throws Exception {
        try (MachineKeeper keeper = keeper()) {
            keeper.want(SECOND);
            keeper.want(FIRST);
            assertEquals("ready 0", next());
            keeper.drop(SECOND);
            while (keeper.present().contains(SECOND)) {
                Thread.sleep(5);
            }
            assertEquals(1, keeper.size());
            assertEquals(List.of("0000000000000000"), folders());
        }
        assertEquals(List.of(), folders());
    }

    @Test
    void aMachineThatEndsByItselfIsRemoved() throws Exception {
        try (MachineKeeper keeper = keeper()) {
            keeper.want(FIRST);
            assertEquals("ready 0", next());
            machines.death.run();
            assertEquals("died 0", next());
            while (!keeper.present().isEmpty()) {
                Thread.sleep(5);
            }
            assertEquals(List.of(), folders());
        }
    }

    @Test
    void whatCannotBeRemovedKeepsItsPlaceAcrossStarts() throws Exception {
        machines.sticky = true;
        MachineKeeper keeper = keeper();
        keeper.want(FIRST);
        assertEquals("ready 0", next());
        keeper.drop(FIRST);
        assertEquals("trouble", next());
        assertEquals(List.of(FIRST), keeper.present());
        assertEquals("a process does not end", keeper.left().get(FIRST));
        try {
            keeper.close();
        } catch (IOException stillThere) {
            assertEquals("a process does not end", stillThere.getMessage());
        }
        machines.sticky = false;
        Files.createDirectories(folder.resolve("of-no-session"));
        try (MachineKeeper later = keeper()) {
            assertTrue(later.present().isEmpty());
            assertEquals(List.of(), folders());
            assertFalse(later.left().containsKey(FIRST));
        }
    }
}
