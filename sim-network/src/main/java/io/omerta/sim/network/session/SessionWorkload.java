package io.omerta.sim.network.session;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.Decline;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.fault.NodeSelection;
import io.omerta.sim.network.host.Eavesdropper;
import io.omerta.sim.network.overlay.EclipsedOverlay;
import io.omerta.sim.network.overlay.Overlay;
import io.omerta.sim.network.region.NodePopulation;
import io.omerta.sim.network.session.behaviour.Conduct;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.owner.NodeOwner;
import io.omerta.sim.network.session.owner.OwnerChoice;
import io.omerta.sim.network.session.wire.NetworkAttacker;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec;
import io.omerta.sim.network.workload.Workload;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.WatchedLedgers;
import io.omerta.sim.network.world.World;
import io.omerta.sim.network.world.WorldListener;
import io.omerta.sim.random.RandomStreams;
import io.omerta.sim.record.Highlights;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.Notice;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.Records;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sessions of the protocol: the machines that a live node runs, on every node, over the network model. Whatever happens to
 * them is checked after every event.
 */
public final class SessionWorkload implements Workload {
    private static final int WATCHED_NODES_MAX = 30;

    private final SessionsSpec spec;
    private final EventKernel kernel;
    private final NodePopulation nodes;
    private final SessionPopulation population;
    private final Overlay overlay;
    private final SessionMarks marks;
    private final SessionEconomy economy;
    private final SessionOwners owners;
    private final DailySessions daily;
    private final SessionWatch watch;
    private final SessionProperties properties;
    private final NetworkAttacker attacker;
    private final TransitionCounts transitions;
    private final FullNodes full;
    private final SessionStarts starts;
    private final SessionLedgers ledgers;
    private final TrafficMetrics traffic = new TrafficMetrics(World.Wiring.HEADER_BYTES);
    private final RentalFailures failures;

    /** What consumers have to do, if there is a job. */
    private final @Nullable SimulatedJobs job;

    private final MachineReach reach;

    private final MemberChanges members;
    private final boolean hasAgents;
    /** The owners that give orders to their ledgers, by node. */
    private final Map<Integer, NodeOwner> steering = new LinkedHashMap<>();

    private boolean ended;

    /**
     * @param recovery what is asked after the last fault, or null for nothing
     * @param overlay who gossips with whom
     * @param choice of the nodes that have an owner who decides for himself
     * @param nodesMayRestart whether any node may need its journal
     */
    public SessionWorkload(
            SessionsSpec spec,
            @Nullable Recovery recovery,
            Network network,
            Overlay overlay,
            RandomStreams streams,
            OwnerChoice choice,
            boolean nodesMayRestart) {
        this.spec = spec;
        this.marks = new SessionMarks(spec.reach() != SessionsSpec.Reach.LOCK, network.kernel()::now);
        this.kernel = network.kernel();
        this.nodes = network.population();
        SessionsSpec.Machines law = spec.metered().machines();
        SessionsSpec.Job task = spec.metered().job();
        MachineLives machines = law == null && task == null
                ? null
                : new MachineLives(
                        spec.ruleSet(), law == null ? new SessionsSpec.Machines(0, 0, 0) : law, network, streams);
        this.population = new SessionPopulation(spec, nodes, streams, machines);
        Acquaintances setups = new Acquaintances(population, spec, eclipsed(overlay, streams));
        this.overlay = eclipsed(setups.withLinksToAnchors(overlay, streams), streams);
        this.economy = new SessionEconomy(population);
        this.owners = new SessionOwners(
                spec, population, marks, economy, machines, () -> World.clockMillis(kernel.now()), this::command);
        this.members = new MemberChanges(population, economy);
        this.hasAgents = !choice.equals(OwnerChoice.BUILT_IN);
        ProviderPrices prices = new ProviderPrices(
                spec.arrivals().hourlyRateMicros(), spec.ledger().memberTrustNanos() / VirtualTime.SECOND);
        leaveNodes(choice, network, prices);
        this.reach = new MachineReach(network, population);
        this.job = task == null || machines == null
                ? null
                : new SimulatedJobs(spec, task, network, population, owners, machines, reach, streams);
        Absences absences = new Absences(nodes.nodes());
        this.failures = new RentalFailures(network, population, absences);
        this.attacker = new NetworkAttacker(spec.wire(), 1, streams.stream("sessions.wire"));
        SessionParticipants participants = new SessionParticipants(
                spec, population, nodes, setups, reach, absences, members, prices, steering::containsKey);
        World.Wiring wiring = new World.Wiring(
                this.overlay,
                World.Wiring.HEADER_BYTES,
                nodesMayRestart,
                spec.delivery() == SessionsSpec.Delivery.REPEATED,
                spec.trace() == SessionsSpec.Traced.BYTES,
                spec.wire().isNone() ? Eavesdropper.NOBODY : attacker);
        World world = new World(participants, participants.rules(), wiring, participants.backups(spec.ledger()));
        this.full = new FullNodes(network, world, new Events());
        this.ledgers = new SessionLedgers(
                spec,
                new FullNodeFacts(network, population, reach, absences, this::isHonest),
                participants,
                full,
                traffic);
        this.properties = new SessionProperties(spec, recovery, population, ledgers.checks(), this::isHonest);
        this.transitions = new TransitionCounts(spec.protocol().transactions());
        this.watch =
                new SessionWatch(population, properties, marks, owners, transitions, absences, failures, kernel::now);
        network.addLifecycle(watch);
        if (machines != null) {
            network.addLifecycle(machines);
            watch.listen(machines);
        }
        ledgers.attach(watch);
        int[] consumers =
                Arrays.stream(population.consumers()).filter(owners::own).toArray();
        this.starts = new SessionStarts(
                spec,
                recovery,
                kernel,
                nodes,
                population,
                owners,
                consumers,
                streams,
                (consumer, provider, session) -> {
                    if (watch.isHonest(consumer) && watch.isHonest(provider)) {
                        properties.begins(session, kernel.now());
                    }
                });
        this.daily =
                new DailySessions(spec, kernel, population, consumers, streams.stream("sessions.daily"), starts::begin);
    }

    private final class Events implements WorldListener {
        @Override
        public Machine starts(int node, Machine machine) {
            Machine watched = population.conduct(node) != null
                    ? machine
                    : new HonestNode(
                            node, machine, full.peer(node).orElseThrow().sessions(), watch, spec.readsOldBlocks());
            OnlineHours hours = population.members().hours(node);
            return hours.equals(OnlineHours.ALWAYS)
                    ? watched
                    : new Laptop(watched, hours, kernel::now, isOn -> {
                        reach.lid(node, isOn);
                        watch.lid(node, isOn);
                        full.connections().touch(node);
                    });
        }

        @Override
        public SessionObserver sessionsOf(int node) {
            return watch.of(node);
        }

        @Override
        public void declined(int provider, PeerId consumer, Decline reason) {
            failures.declined(provider, consumer, reason);
        }

        @Override
        public void deviated(int node) {
            watch.acts().deviated(node);
        }

        @Override
        public void taken(int node, Statement statement) {
            ledgers.watch().received(node, statement);
            if (!steering.isEmpty()) {
                members.taken(node, requireNonNull(full.ledger(node).history().fact(statement.id())));
            }
        }

        @Override
        public void shown(int node, Fact fact) {
            requireNonNull(steering.get(node)).taken(fact);
        }

        @Override
        public void paid(int node, PeerId payee, long micros, Hash payment) {
            economy.gave(node, payee, micros);
        }

        @Override
        public void refused(int node, String why) {
            Optional.ofNullable(steering.get(node)).ifPresent(owner -> owner.refused(why));
        }

        @Override
        public void refusedInOffice(int node, String why) {
            refused(node, why);
        }

        @Override
        public void changed(int node) {
            ledgers.audit().changed(node, kernel.now());
            members.changed(node, full.ledger(node).history(), full.connections()::touch);
        }

        @Override
        public void restored(int node, OptionalLong backupNanos) {
            ledgers.audit().restored(node, kernel.now());
        }

        @Override
        public void connectionsChanged() {
            ledgers.watch().changed();
        }

        @Override
        public void onSent(int from, int to, Parcel payload) {
            traffic.count(kernel.now(), from, to, payload);
        }

        /** Owners do not wait for what they have asked of a node that was down. */
        @Override
        public void onCommandLost(long timeNanos, int node, Input.Command command) {
            if (SessionCommand.of(command) instanceof SessionCommand.Trigger trigger && SessionOwners.locks(trigger)) {
                owners.neverLocks(node, trigger.session());
                if (job != null) {
                    job.neverLocks(trigger.session().session());
                }
            }
        }
    }

    private boolean isHonest(int node) {
        return watch.isHonest(node);
    }

    private void leaveNodes(OwnerChoice choice, Network network, ProviderPrices prices) {
        Invites invites = new Invites(() -> full);
        for (int node = 0; node < population.nodes(); node++) {
            NodeOwner other =
                    choice.ownerOf(new NodeDesk(node, network, population, owners, prices, invites, () -> full));
            if (other != null) {
                if (other.givesOrders()) {
                    steering.put(node, other);
                }
                owners.leave(node, other);
                Conduct conduct = other.conduct();
                if (conduct != null) {
                    population.misbehave(node, conduct);
                }
            }
        }
    }

    /** Lets somebody see every step. */
    public void listen(SessionListener listener) {
        watch.listen(listener);
    }

    /** The node of a peer, if it is one of theirs. */
    public OptionalInt address(PeerId peer) {
        return population.address(peer);
    }

    /** Who a node is. */
    public PeerId peer(int node) {
        return population.peer(node);
    }

    /** The ledger of an honest node as it is now, or was when the node stopped. */
    public Optional<PeerLedger> ledger(int node) {
        return ledgers.ofHonest(node);
    }

    /** For a playback of their statements; empty for a network so large that these would crowd out its sessions. */
    public Optional<WatchedLedgers> ledgers() {
        return population.nodes() > WATCHED_NODES_MAX
                ? Optional.empty()
                : Optional.of(new WatchedLedgers() {
                    @Override
                    public void listen(Listener listener) {
                        full.watch(
                                peer -> address(peer).stream()
                                        .mapToObj(nodes::id)
                                        .findFirst()
                                        .orElse("an outsider"),
                                id -> Optional.empty(),
                                IntStream.range(0, population.nodes())
                                        .mapToObj(population::peer)
                                        .toList(),
                                listener);
                    }

                    @Override
                    public OptionalLong lossNanos() {
                        return full.lossNanos();
                    }
                });
    }

    /** What the nodes begin with. */
    public SessionFounding founding() {
        return population.founding();
    }

    private Overlay eclipsed(Overlay overlay, RandomStreams streams) {
        SessionsSpec.Eclipse eclipse = spec.eclipse();
        if (eclipse == null) {
            return overlay;
        }
        NodeSelection selection = new NodeSelection(nodes);
        BitSet victims = selection.select(eclipse.victims(), streams.stream("sessions.eclipse.victims"), new BitSet());
        BitSet by = selection.select(eclipse.by(), streams.stream("sessions.eclipse.by"), victims);
        return EclipsedOverlay.of(overlay, victims, by);
    }

    private void command(int node, SessionCommand command, long delayNanos) {
        full.command(node, command.toInput(), delayNanos);
    }

    @Override
    public void start() {
        full.start();
        starts.schedule();
        daily.start();
        if (job != null) {
            job.start();
        }
        owners.begin();
    }

    /** Ends with the job if there is one; else with the last timer, or at the duration of the run. */
    @Override
    public boolean finished() {
        return job != null && job.isOver();
    }

    @Override
    public String undone() {
        return Stream.of(starts.undone(), daily.undone(), job == null ? "" : job.undone())
                .filter(undone -> !undone.isEmpty())
                .collect(Collectors.joining(" and "));
    }

    @Override
    public List<Observation> observations() {
        end();
        List<Observation> observations = new ArrayList<>(marks.observations());
        observations.add(new Observation(
                "sessions.unaffordable",
                "sessions that a consumer could not afford to begin",
                "",
                starts.unaffordable()));
        observations.addAll(ledgers.observations(starts));
        observations.addAll(economy.observations(ledgers.feesMicros()));
        if (hasAgents) {
            observations.addAll(ledgers.ofOffices());
        }
        observations.addAll(watch.locks().observations());
        observations.addAll(watch.refusals().ofCrowds());
        if (job != null) {
            observations.addAll(job.observations());
        }
        if (!spec.wire().isNone()) {
            observations.addAll(attacker.observations());
            observations.addAll(watch.refusals().ofMessages());
        }
        if (!spec.faulty().isEmpty()) {
            observations.addAll(watch.faulty().observations());
        }
        observations.addAll(new Neighbourhoods(overlay, watch::isHonest).observations());
        observations.addAll(traffic.observations());
        observations.addAll(properties.observations());
        List<String> lead = ledgers.lead();
        observations.sort(
                Comparator.comparingInt(each -> lead.contains(each.name()) ? lead.indexOf(each.name()) : lead.size()));
        return observations;
    }

    private void end() {
        if (!ended) {
            ended = true;
            ledgers.watch().end();
            // Where nothing is left to happen, what has not ended never will.
            watch.end(kernel.pending() == 0 ? EventKernel.MAX_TIME_NANOS : kernel.now());
        }
    }

    @Override
    public List<Records> records() {
        return List.of(watch.times().records());
    }

    @Override
    public List<Panel> panels() {
        List<Panel> panels = new ArrayList<>(job == null ? List.of() : List.of(job.panel()));
        panels.add(watch.underWay().panel(kernel.now()));
        panels.add(watch.failures().panel());
        panels.addAll(ledgers.panels());
        return panels;
    }

    @Override
    public Highlights highlights() {
        return new Highlights(
                "",
                job == null ? ledgers.lead() : job.lead(),
                Stream.concat(population.members().nights(kernel.now()).stream(), ledgers.marks().stream())
                        .toList(),
                ledgers.losses());
    }

    /** A chart of the network, by the kinds of frames if it shows traffic. */
    public Panel byKind(Panel ofNetwork) {
        return traffic.byKind(ofNetwork, kernel.now());
    }

    /** The warm-up has ended. It applies to the charts of the network, and not to sessions. */
    public void restartTrafficCharts() {
        traffic.warmUpEnded(kernel.now());
    }

    @Override
    public List<Notice> notices() {
        end();
        return Stream.of(watch.acts().notices(spec), failures.notices(), ledgers.notices())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Coverage coverage() {
        return transitions.coverage();
    }

    @Override
    public List<Check> checks() {
        end();
        return properties.verdicts(marks.anyBegan());
    }
}
