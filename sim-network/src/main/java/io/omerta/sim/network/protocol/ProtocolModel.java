package io.omerta.sim.network.protocol;

import io.omerta.protocol.crypto.SimulatedHasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Execution;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.machine.Stepper;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.session.SessionListener;
import io.omerta.sim.network.session.TransitionCounts;
import io.omerta.sim.network.session.WatchedSessions;
import io.omerta.sim.network.session.check.SessionStep;
import io.omerta.sim.network.workload.WorkloadContext;
import io.omerta.sim.network.workload.WorkloadSpec.Arrivals;
import io.omerta.sim.random.RandomStream;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.Coverage;
import io.omerta.sim.study.Panel;
import io.omerta.sim.study.ReplicationFindings.Check;
import io.omerta.sim.study.ReplicationModel;
import io.omerta.sim.study.Undone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sessions of a protocol file, over the network model. All members of a session take it up when it begins, like those that
 * the explorer looks at; what a machine has taken survives a crash of its node, unless the node loses its disk.
 */
final class ProtocolModel implements ReplicationModel, NodeLifecycle, WatchedSessions, NumberedSessions {
    /** Names of timers and calls: number of the session, place of the member, number of the timer or call. */
    private static final int NUMBER_BITS = 6;

    private static final int PLACE_BITS = 26;

    private final Stepper stepper = new Stepper(Execution.ADAPTIVE);
    private final ProtocolSpec spec;
    private final Network network;
    private final EventKernel kernel;
    private final Parties parties;
    private final Post post;
    private final Marks marks;
    private final TransitionCounts transitions;
    private final Properties properties;
    private final RandomStream[] secrets;
    private final RandomStream[] callers;
    private final RandomStream beginnings;
    private final RandomStream foreseen;
    private final SimulatedHasher hasher = new SimulatedHasher();
    private final Map<Integer, Session> open = new LinkedHashMap<>();
    private final List<Set<Member>> atNode = new ArrayList<>();
    private final String transaction;
    private final int startKind;
    private final int timerKind;
    private final int callKind;
    private final int callType;
    private final List<SessionListener> listeners = new ArrayList<>();
    private int begun;

    ProtocolModel(ProtocolSpec spec, WorkloadContext context) {
        this.spec = spec;
        this.network = context.network();
        this.kernel = network.kernel();
        network.stopClocksAt(0);
        TransactionSpec protocol = spec.program().transaction();
        this.transaction = protocol.model().id();
        SimulatedIdentities identities =
                new SimulatedIdentities(context.streams().seed());
        this.parties = new Parties(spec, network, context.streams(), identities, hasher);
        this.marks = new Marks(spec.counts());
        this.post = new Post(
                network,
                protocol,
                parties,
                context.streams().streams("protocol.lies", network.nodes()),
                marks,
                this::receive);
        this.transitions = new TransitionCounts(List.of(protocol));
        this.properties = new Properties(protocol, hasher, identities.verifier(), parties.liars());
        this.secrets = context.streams().streams("protocol.secrets", network.nodes());
        this.callers = context.streams().streams("protocol.calls", network.nodes());
        this.beginnings = context.streams().stream("protocol.sessions");
        this.foreseen = context.streams().stream("protocol.foreseen");
        for (int node = 0; node < network.nodes(); node++) {
            atNode.add(new LinkedHashSet<>());
        }
        this.startKind = network.timerKind("start", (node, name) -> start(member(name)));
        this.timerKind = network.timerKind("timeout", (node, name) -> expire(member(name), number(name)));
        this.callKind = network.timerKind("call", (node, name) -> call(member(name), number(name)));
        this.callType = kernel.eventType("call is due", (node, source, name, b, c, body) -> callIsDue(node, name));
        network.addLifecycle(this);
    }

    @Override
    public void start() {
        kernel.scheduleControl(kernel.now(), "a session begins", this::begin);
    }

    private void begin() {
        Session session = parties.session(begun++, kernel.now());
        open.put(session.number, session);
        marks.begins();
        for (Member member : session.members) {
            atNode.get(member.node).add(member);
            member.up = network.isUp(member.node);
            foresee(member);
            if (network.isUp(member.node)) {
                // As a timer, because those wait while the node is paused and are gone when it crashes.
                network.startTimer(member.node, startKind, 0, name(member, 0));
            }
        }
        for (int number = 0; number < spec.calls().size(); number++) {
            HostCall call = spec.calls().get(number);
            List<Member> role = session.of(call.role());
            for (Member member : call.member() == 0 ? role : List.of(numbered(call, role))) {
                scheduleCall(member, number, call.afterNanos());
            }
        }
        for (long deadline : properties.deadlinesNanos()) {
            kernel.scheduleControl(
                    kernel.now() + deadline + 1, // what happens at the deadline is in time
                    "a deadline of a session",
                    () -> properties.passed(session, kernel.now(), false));
        }
        if (begun < spec.sessions()) {
            kernel.scheduleControl(
                    kernel.now() + gap(spec.intervalNanos(), beginnings), "a session begins", this::begin);
        }
    }

    private static Member numbered(HostCall call, List<Member> role) {
        if (call.member() > role.size()) {
            throw new IllegalArgumentException("the call " + call.text() + " is of member " + call.member()
                    + " of the role " + call.role() + ", which has " + role.size());
        }
        return role.get(call.member() - 1);
    }

    private long gap(long meanNanos, RandomStream stream) {
        return spec.arrivals() == Arrivals.POISSON ? (long) (stream.nextExponential() * meanNanos) : meanNanos;
    }

    private void scheduleCall(Member member, int number, long delayNanos) {
        kernel.schedule(
                kernel.now() + delayNanos, member.node + 1, callType, member.node, name(member, number), 0, 0, null);
    }

    private void callIsDue(int node, long name) {
        Member member = member(name);
        if (member == null) {
            return;
        }
        long every = spec.calls().get(number(name)).everyNanos();
        if (every > 0) {
            scheduleCall(member, number(name), Math.max(1, gap(every, callers[node])));
        }
        if (network.isUp(node)) {
            network.startTimer(node, callKind, 0, name);
        } else {
            marks.misses();
        }
    }

    private void call(@Nullable Member member, int number) {
        if (member != null) {
            step(member, spec.calls().get(number).input(member.session));
        }
    }

    private static long name(Member member, int number) {
        return (((long) member.session.number << PLACE_BITS | member.place) << NUMBER_BITS) | number;
    }

    private static int number(long name) {
        return (int) (name & ((1 << NUMBER_BITS) - 1));
    }

    /** Whom a timer or call is for, or null if the session has ended. */
    private @Nullable Member member(long name) {
        Session session = open.get((int) (name >>> (NUMBER_BITS + PLACE_BITS)));
        return session == null ? null : session.members.get((int) (name >>> NUMBER_BITS) & ((1 << PLACE_BITS) - 1));
    }

    /**
     * Until a machine has started, properties see it as its start will leave it. No property speaks of the empty store that it
     * has before.
     */
    private void foresee(Member member) {
        MemberSurroundings aside = new MemberSurroundings(member, parties, network.clockNanos(member.node), foreseen);
        member.seems(stepper.step(member.machine, member.configuration, new MachineInput.Start(), aside)
                .next());
    }

    private void start(@Nullable Member member) {
        if (member != null && !member.hasStarted) {
            member.hasStarted = true;
            member.sinceNanos = kernel.now();
            step(member, new MachineInput.Start());
            if (kernel.now() > member.session.begunNanos || member.session.haveAllStarted()) {
                properties.begun(member.session, kernel.now());
            }
        }
    }

    private void expire(@Nullable Member member, int timer) {
        if (member != null && member.disarm(timer) >= 0) {
            step(member, new MachineInput.Expired(timer));
            finishRecovery(member);
        }
    }

    private void receive(Member member, PeerId sender, MessageModel message, Struct body) {
        if (open.containsKey(member.session.number)) {
            start(member);
            step(member, new MachineInput.Received(sender, message, body));
        }
    }

    private void step(Member member, MachineInput input) {
        Configuration before = member.configuration;
        Outcome outcome = stepper.step(
                member.machine,
                before,
                input,
                new MemberSurroundings(member, parties, network.clockNanos(member.node), secrets[member.node]));
        member.is(outcome.next());
        for (MachineEffect effect : outcome.effects()) {
            carryOut(member, effect);
        }
        see(member, before, input, outcome);
        if (outcome.next().state().terminal() && member.session.hasEnded()) {
            end(member.session);
        }
    }

    private void carryOut(Member member, MachineEffect effect) {
        if (effect instanceof MachineEffect.Send send) {
            post.send(member, send);
        } else if (effect instanceof MachineEffect.ArmTimer arm) {
            stop(member, arm.timer());
            arm(member, arm.timer(), arm.delayMillis() * 1_000_000);
        } else if (effect instanceof MachineEffect.CancelTimer cancel) {
            stop(member, cancel.timer());
        }
    }

    private void arm(Member member, int timer, long delayNanos) {
        long handle = network.startTimer(member.node, timerKind, delayNanos, name(member, timer));
        member.arm(timer, network.clockNanos(member.node) + delayNanos, handle);
    }

    private void stop(Member member, int timer) {
        long handle = member.disarm(timer);
        if (handle >= 0) {
            network.cancelTimer(handle);
        }
    }

    private void see(Member member, Configuration before, MachineInput input, Outcome outcome) {
        long now = kernel.now();
        for (MachineEffect effect : outcome.effects()) {
            if (effect instanceof MachineEffect.Moved moved) {
                marks.moves(member, moved, now);
            }
        }
        transitions.count(outcome);
        network.reportState(member.node, outcome.next().state().name());
        if (!listeners.isEmpty()) {
            SessionKey key = new SessionKey(transaction, member.session.id, member.role());
            listeners.forEach(listener -> listener.stepped(now, member.node, key, input, outcome));
        }
        if (!parties.isLiar(member.node)) {
            Session session = member.session;
            properties.stepped(
                    session,
                    new SessionStep(
                            now,
                            member.node,
                            member.peer,
                            new SessionKey(transaction, session.id, member.role()),
                            input,
                            outcome,
                            before,
                            () -> session.honest(parties.liars())));
        }
    }

    private void end(Session session) {
        open.remove(session.number);
        session.members.forEach(member -> atNode.get(member.node).remove(member));
        marks.ends(session, kernel.now());
        properties.passed(session, kernel.now(), true);
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        for (Member member : atNode.get(node)) {
            boolean wasUp = member.up;
            member.setUp(false);
            if (durableStateLost) {
                marks.leaves(member, member.configuration.state().name(), kernel.now());
                member.forget();
                foresee(member);
            }
            if (wasUp) {
                properties.upChanged(member, kernel.now());
            }
        }
    }

    @Override
    public void onRestart(int node) {
        for (Member member : List.copyOf(atNode.get(node))) {
            if (!member.hasStarted) {
                start(member);
                finishRecovery(member);
                continue;
            }
            for (int timer = 0; timer < member.timers(); timer++) {
                if (member.isArmed(timer)) {
                    arm(member, timer, Math.max(0, member.deadlineNanos(timer) - network.clockNanos(node)));
                }
            }
            for (HostCall call : spec.restartCalls()) {
                if (call.isFor(member) && !member.configuration.state().terminal()) {
                    step(member, call.input(member.session));
                }
            }
            finishRecovery(member);
        }
    }

    private void finishRecovery(Member member) {
        if (!member.up && !member.hasOverdueTimer(network.clockNanos(member.node))) {
            member.setUp(true);
            properties.upChanged(member, kernel.now());
        }
    }

    @Override
    public int numberOf(Hash session) {
        return open.values().stream()
                .filter(each -> each.id.equals(session))
                .findFirst()
                .orElseThrow()
                .number;
    }

    @Override
    public List<TransactionSpec> transactions() {
        return List.of(spec.program().transaction());
    }

    @Override
    public void listen(SessionListener listener) {
        listeners.add(listener);
    }

    @Override
    public PeerId peer(int node) {
        return parties.signer(node).peerId();
    }

    @Override
    public OptionalInt address(PeerId peer) {
        return parties.node(peer);
    }

    @Override
    public long clockMillis(long timeNanos) {
        return timeNanos / 1_000_000;
    }

    @Override
    public boolean finished() {
        return begun == spec.sessions() && open.isEmpty();
    }

    @Override
    public String undone() {
        return Undone.of(begun, spec.sessions(), "sessions");
    }

    @Override
    public void warmUpEnded() {
        marks.clear();
    }

    @Override
    public List<Observation> observations() {
        List<Observation> all = new ArrayList<>(marks.observations(open.values(), kernel.now()));
        if (!spec.lies().isEmpty()) {
            all.add(Observation.count("liars.applied", "lies that applied to a message", post.appliedLies()));
        }
        return all;
    }

    @Override
    public List<Panel> panels() {
        return List.of();
    }

    @Override
    public Coverage coverage() {
        return transitions.coverage();
    }

    @Override
    public List<Check> checks() {
        return properties.checks();
    }
}
