package io.omerta.sim.network.shared;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.Fault;
import io.omerta.sim.network.fault.FaultInjector;
import io.omerta.sim.network.host.Eavesdropper;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.overlay.OverlaySpec;
import io.omerta.sim.network.session.behaviour.Occasion;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.World;
import io.omerta.sim.network.world.WorldListener;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.study.Notice;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The network of one replication of an economy: who has a full node, who can reach whom, and whose node takes an order. */
public final class SharedWorld {
    /** A member's node runs so much longer than it is a member, and passes on what it has signed last. */
    private static final long PARTING_NANOS = VirtualTime.MINUTE;

    final FullNodesSpec spec;
    final RuleSet rules;
    final Network network;
    final Cheats cheats;
    final Residents residents;
    final FullNodes nodes;

    private final EventKernel kernel;
    private final Guests guests;
    private final SharedLedger ledger;
    private final Leases leases;
    private final FaultInjector injector;
    private final Plotters plotters;
    private final SharedReport report;
    private BitSet asleep = new BitSet();

    public SharedWorld(FullNodesSpec spec, RuleSet rules, EventKernel kernel, RandomStreams streams, Owners owners) {
        this.spec = spec;
        this.rules = rules;
        this.kernel = kernel;
        this.network = spec.terrain().build(kernel, streams);
        this.cheats = new Cheats(spec, network, streams);
        this.residents = new Residents(spec, rules, streams.seed(), owners, cheats, () -> leases().machines());
        this.nodes = new FullNodes(network, world(), new Events());
        this.guests = new Guests(kernel, residents, nodes);
        this.ledger = new SharedLedger(kernel, residents, nodes);
        this.leases = new Leases(this, kernel, residents, rules);
        this.injector =
                new FaultInjector(kernel, network.conditions(), network.control(), network.population(), streams);
        this.plotters = new Plotters(this);
        this.report = new SharedReport(this);
        injector.spare(residents.shared);
        // The ledger must be there before the economy's first event. A place is down until it has a member.
        nodes.start();
        IntStream.range(0, residents.count()).forEach(node -> network.control().crash(node, false));
        network.control().restart(residents.shared);
    }

    private World world() {
        World.Rules common = World.Rules.of(
                residents.founding.reader(),
                residents.steward.peerId(),
                spec.protocol().known(),
                residents.identities,
                0,
                0);
        World.Wiring wiring = new World.Wiring(
                Overlay.build(new OverlaySpec.Complete(), residents.count(), new RandomStreams(0)),
                World.Wiring.HEADER_BYTES,
                spec.faults().stream().anyMatch(Fault::mayCrash),
                true,
                false,
                Eavesdropper.NOBODY);
        return new World(residents, common, wiring, List.of());
    }

    /** Schedules the faults. */
    public void start() {
        injector.schedule(spec.faults());
        cheats.restarts().forEach(nodes::suffer);
        plotters.start();
        report.start();
    }

    public SharedLedger ledger() {
        return ledger;
    }

    public Leases leases() {
        return leases;
    }

    public SharedReport report() {
        return report;
    }

    List<Notice> notices() {
        return Stream.of(cheats.notices(), plotters.notices(), injector.unused())
                .flatMap(List::stream)
                .toList();
    }

    // ---- Members

    /** Adds a member on the shared ledger. They are numbered from 0. */
    public PeerId join(String name) {
        return residents.add(name).id();
    }

    /**
     * Gives the vacant places of a group to some of its members. Their nodes begin with the shared ledger. Call it daily.
     *
     * @param candidates the most wanted first
     */
    public void fill(String group, IntStream candidates) {
        PrimitiveIterator.OfInt fit = candidates
                .filter(member -> !isInFull(member) && !guests.has(residents.get(member)))
                .iterator();
        for (int place = 0; place < residents.shared; place++) {
            Resident tenant = residents.at(place);
            if (spec.places().get(place).group().equals(group) && (tenant == null || tenant.hasLeft) && fit.hasNext()) {
                Resident next = residents.get(fit.nextInt());
                residents.settle(next, place);
                next.name = spec.places().get(place).name();
                nodes.replaceOwner(place, residents.diskWith(next, nodes.store(residents.shared)));
                next.disk = null;
                network.control().restart(place);
            }
        }
    }

    /** Call it daily. */
    public void compactJournals() {
        nodes.compactJournals();
    }

    public boolean isInFull(int member) {
        return residents.get(member).place != Resident.NO_PLACE;
    }

    public void leave(int member) {
        Resident resident = residents.get(member);
        kernel.scheduleControl(kernel.now() + PARTING_NANOS, "a member has left", () -> {
            resident.hasLeft = true;
            guests.stop(resident);
            resident.disk = null;
            if (resident.place != Resident.NO_PLACE) {
                network.control().crash(resident.place, false);
            }
        });
    }

    /** The computers of these members sleep for a day, and those of all others wake now. */
    public void sleepToday(IntStream members) {
        BitSet places = new BitSet();
        members.mapToObj(residents::get).forEach(resident -> {
            resident.awayUntilNanos = kernel.now() + VirtualTime.DAY + 1;
            if (resident.place != Resident.NO_PLACE) {
                places.set(resident.place);
            }
        });
        asleep.xor(places);
        asleep.stream().forEach(place -> nodes.setSuspended(place, places.get(place)));
        asleep = places;
    }

    /** Whether the full node of a member testifies while it is a witness. */
    public void setTestifies(int member, boolean testifies) {
        Resident resident = residents.get(member);
        if (resident.testifies != testifies) {
            resident.testifies = testifies;
            orderDuties(resident);
        }
    }

    private void orderDuties(Resident resident) {
        command(
                resident,
                new LedgerCommand.Abstain(resident.testifies ? EnumSet.noneOf(Role.class) : EnumSet.of(Role.WITNESS))
                        .toInput());
    }

    /** Whether a member's node is down or suspended. */
    public boolean isDown(int member) {
        return !network.isAwake(residents.home(residents.get(member)));
    }

    private boolean isRunning(Resident resident) {
        return !resident.hasLeft
                && kernel.now() >= resident.awayUntilNanos
                && network.isAwake(residents.home(resident));
    }

    /** Whether no fault keeps two members apart. */
    public boolean areLinked(int one, int other) {
        return areLinked(residents.home(residents.get(one)), residents.get(other));
    }

    public boolean reachesSharedLedger(int member) {
        return areLinked(residents.shared, residents.get(member));
    }

    private boolean areLinked(int node, Resident resident) {
        int other = residents.home(resident);
        return node == other || (network.getsThrough(node, other) && network.getsThrough(other, node));
    }

    boolean reachEachOther(Resident one, Resident other) {
        return isRunning(one) && isRunning(other) && areLinked(residents.home(one), other);
    }

    // ---- Money

    /** By the ledger that a member holds, less the locks that it has ordered. Nothing while its node is down. */
    public long spendableMicros(int member) {
        Resident resident = residents.get(member);
        int node = residents.home(resident);
        return nodes.isStarted(node)
                ? Math.max(
                        0,
                        LedgerNode.spendableMicros(nodes.ledger(node).history(), resident.id())
                                - resident.orderedMicros)
                : 0;
    }

    /** Whether a member's node misbehaves now, so that its own ledger does not say what it can lock. */
    public boolean isCheating(int member) {
        return cheats.behaviour(residents.address(residents.get(member))) != null;
    }

    /** The trust limits of a member whose full node has started; else empty. */
    public Optional<Belief> belief(int member) {
        int place = residents.get(member).place;
        return place == Resident.NO_PLACE
                ? Optional.empty()
                : nodes.peer(place).map(peer -> peer.ledger().belief());
    }

    /** The ledger that a member holds. Until its node first starts, that is the shared one. */
    History history(Resident resident) {
        return nodes.peer(residents.home(resident))
                .map(peer -> peer.ledger().node().history())
                .orElseGet(ledger::history);
    }

    /** The payer signs at once. If it runs in full, the payee has the money when the exchange has brought it. */
    public void pay(int payer, PeerId payee, long micros) {
        Resident resident = residents.get(payer);
        if (resident.place == Resident.NO_PLACE) {
            ledger.pay(resident, payee, micros);
        } else {
            nodes.commandAtOnce(resident.place, new LedgerCommand.Pay(payee, micros, null, true).toInput());
        }
    }

    void command(Resident resident, Input.Command command) {
        if (resident.place == Resident.NO_PLACE) {
            guests.command(resident, command);
        } else {
            nodes.command(resident.place, command, 0);
        }
    }

    long clockMillis(Resident resident) {
        return World.clockMillis(network.clockNanos(residents.home(resident)));
    }

    private final class Events implements WorldListener {
        @Override
        public Machine starts(int node, Machine machine) {
            Resident resident = residents.at(node);
            if (resident != null) {
                leases.restarted(resident);
                // Its disk may be new, or say what it did as a guest, or have missed an order.
                orderDuties(resident);
            }
            return new Gateway(machine, residents.shared, node == residents.shared ? guests : null);
        }

        @Override
        public SessionObserver sessionsOf(int address) {
            return leases.observer(address);
        }

        @Override
        public void deviated(int node) {
            cheats.note(node, Occasion.Seen::deviated);
        }

        @Override
        public void taken(int node, Statement statement) {
            if (node == residents.shared) {
                guests.taken(statement);
            }
        }

        @Override
        public void changed(int node) {
            leases.changed(node);
            if (node == residents.shared) {
                ledger.changed();
            }
        }

        @Override
        public void restored(int node, OptionalLong backupNanos) {
            Optional.ofNullable(residents.at(node)).ifPresent(resident -> resident.disksLost++);
        }
    }
}
