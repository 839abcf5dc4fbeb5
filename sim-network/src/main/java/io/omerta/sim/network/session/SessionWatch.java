package io.omerta.sim.network.session;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.envelope.Refusal;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionObserver;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.NodeLifecycle;
import io.omerta.sim.network.session.check.Absences;
import io.omerta.sim.network.session.check.SessionBook;
import io.omerta.sim.network.session.check.SessionCheck;
import io.omerta.sim.network.session.check.SignedBlock;
import io.omerta.sim.network.session.check.StepAudience;
import io.omerta.sim.network.session.check.StepWatcher;
import io.omerta.sim.network.world.StepObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sees every step of every session, and passes it on: to the checks if the node is honest, to the owners of the nodes in any
 * case. A node that loses its disk signs its chain's blocks anew; it does not count as honest from then on, but what comes of its
 * sessions is still counted.
 */
final class SessionWatch implements NodeLifecycle {
    private final SessionPopulation population;
    private final SessionBook book;

    /** The machines of nodes that have lost their disks, which no check sees. */
    private final SessionBook unchecked;

    private final SessionCheck[] checks;
    private final List<StepWatcher> counters;
    private final List<StepWatcher> watchers;
    private final boolean showsAll;
    private final List<WatchedRole> roles = new ArrayList<>();
    private final SessionMarks marks;
    private final SessionOwners owners;
    private final LockTimes locks = new LockTimes();
    private final LockFailures failures;
    private final SessionTimes times;
    private final FaultyActs acts;
    private final SessionsUnderWay underWay = new SessionsUnderWay();
    private final Refusals refusals = new Refusals();
    private final LongSupplier nowNanos;
    private final FaultyMarks faulty = new FaultyMarks();
    private final boolean[] honest;

    /** By node. */
    private final @Nullable FirstSigned[] signed;

    private final List<SessionListener> listeners = new ArrayList<>();
    private final TransitionCounts transitions;
    private final CompletedSessions completed = new CompletedSessions(this::retire);
    private boolean paused;

    /**
     * @param transitions counts what machines do, those of dishonest nodes included
     * @param nowNanos virtual time
     */
    SessionWatch(
            SessionPopulation population,
            SessionProperties properties,
            SessionMarks marks,
            SessionOwners owners,
            TransitionCounts transitions,
            Absences absences,
            RentalFailures causes,
            LongSupplier nowNanos) {
        this.failures = new LockFailures(causes);
        this.times = new SessionTimes(causes);
        this.acts = new FaultyActs(population);
        this.population = population;
        this.book = new SessionBook(absences);
        this.unchecked = new SessionBook(book.absences());
        this.checks = properties.all().toArray(SessionCheck[]::new);
        this.counters = List.of(marks, locks, failures, times, underWay);
        this.watchers = new ArrayList<>(counters);

        this.watchers.addAll(properties.all());
        this.showsAll = properties.showsAll();
        this.marks = marks;
        this.owners = owners;

        this.transitions = transitions;
        this.nowNanos = nowNanos;
        this.honest = new boolean[population.nodes()];
        for (int node = 0; node < honest.length; node++) {
            honest[node] = population.conduct(node) == null;
        }
        this.signed = new FirstSigned[population.nodes()];
    }

    void listen(SessionListener listener) {
        listeners.add(listener);
    }

    /** Sees what one node does. */
    SessionObserver of(int node) {
        return new StepObserver() {
            @Override
            public Steps stepsOf(SessionKey session) {
                return new WatchedMachine(node, session);
            }

            @Override
            public void refused(SessionRefusal reason, SessionKey session) {
                refused(reason, "");
            }

            @Override
            public void refused(SessionRefusal reason, String detail) {
                if (!paused && honest[node]) {
                    refusals.add(reason);
                }
            }

            @Override
            public void displaced(SessionKey session) {
                if (!paused && honest[node]) {
                    book.forget(node, session);
                    refusals.addDisplaced();
                }
            }

            @Override
            public void refused(Refusal reason, String message) {
                if (!paused && honest[node]) {
                    refusals.add(reason);
                }
            }
        };
    }

    /** What honest consumers see of the service. */
    SessionTimes times() {
        return times;
    }

    SessionsUnderWay underWay() {
        return underWay;
    }

    LockTimes locks() {
        return locks;
    }

    LockFailures failures() {
        return failures;
    }

    Refusals refusals() {
        return refusals;
    }

    /** Whether a node has kept to the protocol all along. */
    boolean isHonest(int node) {
        return honest[node];
    }

    /** What the nodes did that do not keep to the protocol. */
    FaultyMarks faulty() {
        return faulty;
    }

    FaultyActs acts() {
        return acts;
    }

    /** Whether steps are not looked at for the moment. */
    void pause(boolean whether) {
        paused = whether;
    }

    /** What is the same for all machines of a role. */
    private final class WatchedRole {
        private final ActorModel actor;
        private final StepAudience audience;
        private final StepAudience uncheckedAudience;
        private final TransitionCounts.Counter counter;

        /** By state. */
        private final @Nullable String[] arrivals;

        WatchedRole(String transaction, ActorModel actor) {
            this.actor = actor;
            this.audience = new StepAudience(watchers, transaction, actor, showsAll);
            this.uncheckedAudience = new StepAudience(counters, transaction, actor, showsAll);
            this.counter = transitions.of(actor);
            this.arrivals = actor.states().stream()
                    .map(state -> SessionOwners.arrival(transaction, actor.name(), state))
                    .toArray(String[]::new);
        }
    }

    @SuppressWarnings("ReferenceEquality") // all machines of one actor share its model
    private WatchedRole role(String transaction, ActorModel actor) {
        for (WatchedRole role : roles) {
            if (role.actor == actor) {
                return role;
            }
        }
        roles.add(new WatchedRole(transaction, actor));
        return roles.get(roles.size() - 1);
    }

    /** One object with its entry, since every step reads both. */
    private final class WatchedMachine extends SessionBook.Entry implements SessionObserver.Steps {
        private @Nullable WatchedRole role;
        private int state = -1;

        WatchedMachine(int node, SessionKey key) {
            (honest[node] ? book : unchecked).super(node, population.peer(node), key);
        }

        @Override
        public void stepped(Step step) {
            int node = node();
            SessionKey key = key();
            MachineView machine = step.after();
            boolean hasArrived = state != machine.stateNumber();
            state = machine.stateNumber();
            if (paused) {
                return;
            }
            if (role == null) {
                role = role(key.transaction(), machine.actor());
            }
            long now = nowNanos.getAsLong();
            role.counter.count(step);
            if (!honest[node] && population.conduct(node) != null) {
                faulty.count(node, key.session(), step.outcome());
                acts.stepped(node, key);
            } else if (file(now, step, honest[node] ? role.audience : role.uncheckedAudience)) {
                marks.took(step.input());
            }
            String arrival = hasArrived ? role.arrivals[state] : null;
            if (arrival != null) {
                owners.arrived(node, key, machine, arrival);
            }
            owners.stepped(node, key, step);
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).stepped(now, node, key, step.input(), step.outcome());
            }
            if (hasArrived && honest[node] && machine.state().terminal()) {
                completed.ended(key, now);
            }
        }
    }

    private void retire(Hash session) {
        watchers.forEach(watcher -> watcher.retire(session));
        listeners.forEach(listener -> listener.retire(session));
        owners.retire(session);
    }

    /**
     * A node's chain after an input.
     *
     * @param fromTheStart whether the node may have built it anew
     */
    void chainIs(int node, Chain chain, boolean fromTheStart) {
        if (!honest[node]) {
            return;
        }
        FirstSigned known = signed[node];
        if (known == null) {
            known = new FirstSigned(population.chain(node).height());
            signed[node] = known;
        }
        for (long height = known.lookUpTo(chain, fromTheStart); height <= chain.height(); height++) {
            Block block = chain.blockAt(height);
            Hash hash = chain.hashAt(height);
            if (block != null && hash != null) {
                see(
                        new SignedBlock(nowNanos.getAsLong(), node, block.owner(), block),
                        hash,
                        known.putIfAbsent(height, hash));
            }
        }
    }

    private void see(SignedBlock block, Hash hash, @Nullable Hash first) {
        if (first == null) {
            for (SessionCheck check : checks) {
                check.signed(block);
            }
        } else if (!first.equals(hash)) {
            for (SessionCheck check : checks) {
                check.forked(block);
            }
        }
    }

    @Override
    public void onCrash(int node, boolean durableStateLost) {
        if (!book.isDown(node)) {
            book.wentDown(node, nowNanos.getAsLong());
            marks.crashed();
        }
        if (durableStateLost) {
            honest[node] = false;
            book.forget(node);
            unchecked.forget(node);
        }
    }

    @Override
    public void onRestart(int node) {
        book.cameUp(node, nowNanos.getAsLong());
    }

    @Override
    public void onPause(int node) {
        book.absences().set(node, Absences.Cause.PAUSE, true, nowNanos.getAsLong());
    }

    @Override
    public void onResume(int node) {
        book.absences().set(node, Absences.Cause.PAUSE, false, nowNanos.getAsLong());
    }

    /** The lid of a laptop is opened or closed. */
    void lid(int node, boolean isOpen) {
        book.absences().set(node, Absences.Cause.SLEEP, !isOpen, nowNanos.getAsLong());
    }

    /**
     * The run is over: what remains to be said of it.
     *
     * @param horizonNanos until when it is known that nothing else happens
     */
    void end(long horizonNanos) {
        book.endAt(horizonNanos);
        for (SessionCheck check : checks) {
            check.ended(book);
        }
    }
}
