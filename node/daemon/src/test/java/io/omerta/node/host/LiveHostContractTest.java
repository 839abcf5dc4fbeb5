package io.omerta.node.host;

import io.omerta.protocol.host.HostContractTest;
import io.omerta.protocol.host.HostUnderTest;
import io.omerta.protocol.host.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/** The live host keeps the contract of hosts. */
final class LiveHostContractTest extends HostContractTest {
    @Override
    protected HostUnderTest host(HostUnderTest.Setup setup) {
        return new Live(setup);
    }

    /** Some hosts in one process that hand each other their messages. */
    private static final class Live implements HostUnderTest {
        private final Setup setup;
        private final List<SlowJournal> journals = new ArrayList<>();
        private final List<List<String>> emitted = new ArrayList<>();
        private final List<LiveHost> hosts = new CopyOnWriteArrayList<>();
        private final AtomicLongArray rejections = new AtomicLongArray(Rejection.values().length);

        Live(Setup setup) {
            this.setup = setup;
            for (int peer = 0; peer < setup.peers(); peer++) {
                journals.add(new SlowJournal(setup.durabilityNanos()));
                emitted.add(new CopyOnWriteArrayList<>());
            }
            for (int peer = 0; peer < setup.peers(); peer++) {
                hosts.add(start(peer));
            }
        }

        private LiveHost start(int peer) {
            return LiveHost.start(
                    new LiveHost.Setup(
                            "peer " + peer,
                            peer,
                            setup.limits(),
                            1_000,
                            1 << 20,
                            HostClock.system(),
                            journals.get(peer),
                            new Wires(peer),
                            new Ears(peer)),
                    setup.factory().create(peer));
        }

        private final class Wires implements Carrier {
            private final int from;

            Wires(int from) {
                this.from = from;
            }

            @Override
            public boolean isPeer(int to) {
                return to >= 0 && to < setup.peers();
            }

            @Override
            public void send(int to, byte[] payload) {
                hosts.get(to).receive(from, payload);
            }
        }

        private final class Ears implements HostListener {
            private final int peer;

            Ears(int peer) {
                this.peer = peer;
            }

            @Override
            public void emitted(String event, byte[] detail) {
                emitted.get(peer).add(event);
            }

            @Override
            public void rejected(Rejection rejection) {
                rejections.incrementAndGet(rejection.ordinal());
            }
        }

        @Override
        public void command(int peer, String name, byte[] argument) {
            if (hosts.get(peer).command(name, argument)) {
                awaitTaken(hosts.get(peer));
            }
        }

        /** Commands are given now, not soon. */
        private static void awaitTaken(LiveHost host) {
            try {
                host.look(() -> true).get();
            } catch (InterruptedException | ExecutionException e) {
                // The command has stopped the machine.
            }
        }

        @Override
        public void advance(long nanos) {
            long until = System.nanoTime() + nanos;
            for (long left = nanos; left > 0; left = until - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }

        @Override
        public void crash(int peer) {
            journals.get(peer).crash();
            hosts.get(peer).halt();
        }

        @Override
        public void restart(int peer) {
            hosts.set(peer, start(peer));
        }

        @Override
        public List<String> emitted(int peer) {
            return List.copyOf(emitted.get(peer));
        }

        @Override
        public long rejections(Rejection rejection) {
            return rejections.get(rejection.ordinal());
        }

        @Override
        public void close() {
            hosts.forEach(LiveHost::halt);
        }
    }
}
