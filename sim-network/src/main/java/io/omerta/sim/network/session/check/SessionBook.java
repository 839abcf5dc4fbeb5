package io.omerta.sim.network.session.check;

import io.omerta.protocol.machine.Instance;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The machines of honest nodes as they are now. A session of which all machines have ended is forgotten. */
public final class SessionBook {
    /** A key with its methods written out: those that Java gives a record are slow until its second compiler has them. */
    private record Name(String transaction, Hash session) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name that && session.equals(that.session) && transaction.equals(that.transaction);
        }

        @Override
        public int hashCode() {
            return session.hashCode() + transaction.hashCode();
        }
    }

    /** A machine; it is in the book once it has left its initial state. Who keeps more of each may extend it. */
    public class Entry {
        private final int node;
        private final SessionKey key;
        private final PeerId peer;
        private long begunNanos;
        private long absentBeforeNanos;
        private @Nullable MachineView machine;

        /** Made when a property looks at it, and kept over the steps that nobody wants to see. */
        private @Nullable Instance instance;

        private @Nullable Group group;

        protected Entry(int node, PeerId peer, SessionKey key) {
            this.node = node;
            this.peer = peer;
            this.key = key;
        }

        /** Files a step, and shows it to those who want to see it; false if the machine has not left its initial state. */
        @SuppressWarnings("ReferenceEquality") // a machine that changes in place stays the same object
        public boolean file(long timeNanos, Step step, StepAudience audience) {
            nowNanos = timeNanos;
            MachineView next = step.after();
            if (next.state().initial()) {
                if (machine == next) {
                    machine = step.before().configuration();
                    instance = null;
                }
                // A first step that is undone leaves the machine where it was.
                long watchers = audience.ofFault(step);
                if (watchers != 0) {
                    steps++;
                    audience.show(watchers, new SessionStep(timeNanos, node, peer, key, step, null, new Group()));
                }
                return false;
            }
            steps++;
            Group others = group == null ? join() : group;
            MachineView before = step.before();
            long assigned = step.assigned();
            if (machine != next) {
                // What was last seen of it, which after a restart may be more than its journal had.
                before = machine;
                assigned = -1;
                machine = next;
                instance = null;
            }
            if (next.state().terminal() && others.hasEnded()) {
                sessions.remove(new Name(key.transaction(), key.session()));
            }
            long watchers = audience.of(before, assigned, step);
            if (watchers != 0) {
                instance = null;
                audience.show(watchers, new SessionStep(timeNanos, node, peer, key, step, before, others));
            }
            return true;
        }

        private Instance instance() {
            if (instance == null) {
                instance = new Instance(peer, machine());
            }
            return instance;
        }

        private Group join() {
            Group joined = sessions.computeIfAbsent(new Name(key.transaction(), key.session()), any -> new Group());
            group = joined;
            for (int i = 0; i < joined.entries.size(); i++) {
                Entry earlier = joined.entries.get(i);
                if (earlier.node == node && earlier.key.equals(key)) {
                    begunNanos = earlier.begunNanos;
                    absentBeforeNanos = earlier.absentBeforeNanos;
                    machine = earlier.machine;
                    joined.entries.set(i, this);
                    joined.byRole = null;
                    joined.hasLostOne = true;
                    return joined;
                }
            }
            begunNanos = nowNanos;
            absentBeforeNanos = absences.nanos(node, nowNanos);
            joined.add(this);
            return joined;
        }

        public int node() {
            return node;
        }

        public SessionKey key() {
            return key;
        }

        /** Virtual time at which the machine left its initial state. */
        public long begunNanos() {
            return begunNanos;
        }

        /** How long it could not go on since it began, up to the horizon. */
        long absentNanos() {
            return downNanos(node) - absentBeforeNanos;
        }

        /** As it is now, or was last outside its initial state. */
        public MachineView machine() {
            return Objects.requireNonNull(machine);
        }
    }

    private final Map<Name, Group> sessions = new LinkedHashMap<>();
    private final Absences absences;
    private long steps;
    private long nowNanos;
    private long horizonNanos;

    public SessionBook(int nodes) {
        this(new Absences(nodes));
    }

    /** For other machines of the same nodes. */
    public SessionBook(Absences absences) {
        this.absences = absences;
    }

    /** For the steps of one machine. It takes the place of the same machine from before a restart. */
    public Entry entry(int node, PeerId peer, SessionKey key) {
        return new Entry(node, peer, key);
    }

    /** The machines of one session of one transaction. */
    static final class Group implements Supplier<Map<String, List<Instance>>> {
        private final List<Entry> entries = new ArrayList<>();
        private @Nullable Map<String, List<Instance>> byRole;

        private boolean hasLostOne;

        /** Whether there were others before the latest, and none of them was ever taken out or replaced. */
        boolean hasOnlyGrown() {
            return entries.size() > 1 && !hasLostOne;
        }

        void add(Entry entry) {
            entries.add(entry);
            if (byRole != null) {
                show(entry, byRole);
            }
        }

        boolean hasEnded() {
            for (Entry entry : entries) {
                if (!entry.machine().state().terminal()) {
                    return false;
                }
            }
            return true;
        }

        void remove(Predicate<Entry> isGone) {
            hasLostOne |= entries.removeIf(isGone);
            byRole = null;
        }

        @Override
        public Map<String, List<Instance>> get() {
            if (byRole == null) {
                byRole = new LinkedHashMap<>(4);
                for (Entry entry : entries) {
                    show(entry, byRole);
                }
            }
            return byRole;
        }

        private static void show(Entry entry, Map<String, List<Instance>> roles) {
            ((Instances) roles.computeIfAbsent(entry.key.role(), role -> new Instances())).entries.add(entry);
        }
    }

    /** The machines of one role as they are when they are asked for. */
    private static final class Instances extends AbstractList<Instance> {
        private final List<Entry> entries = new ArrayList<>(5);

        @Override
        public Instance get(int place) {
            return entries.get(place).instance();
        }

        @Override
        public int size() {
            return entries.size();
        }
    }

    /**
     * The run is over.
     *
     * @param horizonNanos virtual time until which it is known that nothing else happens
     */
    public void endAt(long horizonNanos) {
        this.horizonNanos = horizonNanos;
    }

    /** Until when, after the last event of the run, everything is known to stay as it is. */
    public long horizonNanos() {
        return horizonNanos;
    }

    /** How many steps were filed. */
    public long steps() {
        return steps;
    }

    /** Virtual time of the last event. */
    public long nowNanos() {
        return nowNanos;
    }

    public Absences absences() {
        return absences;
    }

    public void wentDown(int node, long timeNanos) {
        absences.set(node, Absences.Cause.CRASH, true, timeNanos);
    }

    public void cameUp(int node, long timeNanos) {
        absences.set(node, Absences.Cause.CRASH, false, timeNanos);
    }

    /** Whether a node is down now. */
    public boolean isDown(int node) {
        return absences.holds(node, Absences.Cause.CRASH);
    }

    /** How long a node was down, paused or asleep in all, up to the horizon if it still is. */
    public long downNanos(int node) {
        return absences.nanos(node, horizonNanos);
    }

    /** A node does not count from now on. */
    public void forget(int node) {

        sessions.values().forEach(group -> group.remove(entry -> entry.node == node));
    }

    /** A machine is no more, though it has not ended. */
    public void forget(int node, SessionKey key) {
        Name name = new Name(key.transaction(), key.session());
        sessions.getOrDefault(name, new Group()).remove(entry -> entry.node == node && entry.key.equals(key));
    }

    /** The machines that have not ended. */
    public List<Entry> open() {
        List<Entry> open = new ArrayList<>();
        for (Group group : sessions.values()) {
            group.entries.stream()
                    .filter(entry -> !entry.machine().state().terminal())
                    .forEach(open::add);
        }
        return open;
    }
}
