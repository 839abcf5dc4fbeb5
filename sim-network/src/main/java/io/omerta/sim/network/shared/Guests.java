package io.omerta.sim.network.shared;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The peers of members on the shared ledger. One starts when a command or message is for it, on a copy of that ledger, and stops when
 * its sessions are over. It has all of the shared ledger before each input, and the shared ledger has all of its statements after
 * each. So a member never signs rivals by accident. Its trust limits and receipts stay on its disk from one visit to the next.
 */
final class Guests {
    /** So long after its last input a guest without sessions stops. An exchange of statements is over by then. */
    private static final long IDLE_NANOS = 5 * VirtualTime.MINUTE;

    private record Order(Resident resident, Input.Command command) {}

    private record Timer(Guest guest, long name) {}

    private final EventKernel kernel;
    private final Residents residents;
    private final FullNodes nodes;
    private final Map<Resident, Guest> running = new LinkedHashMap<>();
    private final int eventType;

    Guests(EventKernel kernel, Residents residents, FullNodes nodes) {
        this.kernel = kernel;
        this.residents = residents;
        this.nodes = nodes;
        this.eventType = kernel.eventType("shared ledger: guest wakes", (target, source, a, b, c, body) -> {
            switch (requireNonNull(body)) {
                case Order order -> obey(order);
                case Timer timer -> timer.guest.expire(timer);
                default -> ((Guest) body).stopIfIdle();
            }
        });
    }

    boolean has(Resident resident) {
        return running.containsKey(resident);
    }

    /** A member that is away takes it when it is back. */
    void command(Resident resident, Input.Command command) {
        at(Math.max(kernel.now(), resident.awayUntilNanos), resident, new Order(resident, command));
    }

    private void obey(Order order) {
        if (isAway(order.resident)) {
            command(order.resident, order.command);
        } else if (!order.resident.hasLeft) {
            of(order.resident).take(order.command);
        }
    }

    void receive(int address, Input.MessageReceived message) {
        Resident resident = residents.at(address);
        if (resident != null && resident.place == Resident.NO_PLACE && !resident.hasLeft && !isAway(resident)) {
            of(resident).take(message);
        }
    }

    /** The shared ledger has taken a statement. */
    void taken(Statement statement) {
        for (Guest guest : running.values()) {
            guest.unseen.add(statement);
        }
    }

    void stop(Resident resident) {
        Guest guest = running.remove(resident);
        if (guest != null) {
            guest.timers.values().forEach(kernel::cancel);
            kernel.cancel(guest.review);
            residents.putAway(resident, guest.disk);
        }
    }

    private Guest of(Resident resident) {
        Guest guest = running.get(resident);
        if (guest == null) {
            guest = new Guest(resident);
            running.put(resident, guest);
            guest.start();
        }
        return guest;
    }

    private boolean isAway(Resident resident) {
        return kernel.now() < resident.awayUntilNanos;
    }

    private long at(long nanos, Resident resident, Object body) {
        return kernel.schedule(
                Math.min(nanos, EventKernel.MAX_TIME_NANOS),
                residents.shared + 1,
                eventType,
                residents.shared,
                resident.number,
                0,
                0,
                body);
    }

    private final class Guest implements Effects, V3Observer {
        private final Resident resident;
        private final int address;
        private final HeapStore disk;
        private final Peer peer;
        private final Map<Long, Long> timers = new LinkedHashMap<>();
        private final List<Statement> unseen = new ArrayList<>();
        private final List<Statement> news = new ArrayList<>();
        private long lastNanos;
        private long review;

        Guest(Resident resident) {
            this.resident = resident;
            this.address = residents.address(resident);
            this.disk = residents.diskWith(resident, nodes.store(residents.shared));
            this.peer = nodes.guest(residents.self(address), disk, this);
            this.review = at(kernel.now() + IDLE_NANOS, resident, this);
        }

        /** A witness among them testifies on the shared ledger, if at all. It must know before its start, which does what is due. */
        void start() {
            peer.onLedger(
                    clockNanos(),
                    node -> node.abstain(EnumSet.of(Role.WITNESS), World.clockMillis(kernel.now())),
                    this);
            take(new Input.Start(List.of()));
        }

        private long clockNanos() {
            return World.EPOCH_MILLIS * VirtualTime.MILLISECOND + kernel.now();
        }

        void take(Input input) {
            long millis = World.clockMillis(kernel.now());
            long clockNanos = clockNanos();
            if (!unseen.isEmpty()) {
                peer.onLedger(clockNanos, node -> node.share(unseen, millis), this);
                unseen.clear();
            }
            peer.on(clockNanos, input, this);
            lastNanos = kernel.now();
            if (!news.isEmpty()) {
                nodes.callLedger(residents.shared, node -> node.share(news, millis));
                news.clear();
            }
        }

        void expire(Timer timer) {
            if (isAway(resident)) {
                timers.put(timer.name, at(resident.awayUntilNanos, resident, timer));
            } else {
                timers.remove(timer.name);
                take(new Input.TimerFired(timer.name));
            }
        }

        /** Sessions have the timers from 0 up. */
        void stopIfIdle() {
            review = at(kernel.now() + IDLE_NANOS, resident, this);
            if (kernel.now() >= lastNanos + IDLE_NANOS
                    && timers.keySet().stream().allMatch(name -> name < 0)) {
                stop(resident);
            }
        }

        @Override
        public void taken(Statement statement) {
            if (!nodes.ledger(residents.shared).archive().holds(statement.id())) {
                news.add(statement);
            }
        }

        @Override
        public void send(int to, byte[] payload) {
            send(to, new Parcel.Bytes(payload.clone()));
        }

        @Override
        public void send(int to, Parcel payload) {
            if (to < residents.shared) {
                nodes.send(residents.shared, to, new Gateway.Routed(address, payload));
            }
        }

        @Override
        public void startTimer(long timer, long delayNanos) {
            cancelTimer(timer);
            timers.put(
                    timer,
                    at(
                            kernel.now() + Math.min(delayNanos, EventKernel.MAX_TIME_NANOS - kernel.now()),
                            resident,
                            new Timer(this, timer)));
        }

        @Override
        public void cancelTimer(long timer) {
            Long handle = timers.remove(timer);
            if (handle != null) {
                kernel.cancel(handle);
            }
        }

        @Override
        public void append(byte[] entry) {}

        @Override
        public void append(Parcel entry) {}

        @Override
        public boolean keepsEntries() {
            return false;
        }

        @Override
        public void emit(String event, byte[] detail) {}
    }
}
