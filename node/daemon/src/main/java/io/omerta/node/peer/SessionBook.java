package io.omerta.node.peer;

import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.Outcome;
import io.omerta.protocol.peer.PeerObserver;
import io.omerta.protocol.peer.PeerRefusal;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionRefusal;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * What has become of a peer's sessions lately, and how often something was refused: for its owner to read from any thread.
 */
public final class SessionBook implements PeerObserver {
    /** Is told what machines do. Called on the host's thread, also for what a restart repeats. */
    @FunctionalInterface
    public interface Listener {
        /** A machine has come to another state. */
        void moved(SessionKey session, Configuration machine);

        /** A machine took an input. */
        default void stepped(SessionKey session, MachineInput input, Outcome outcome) {}
    }

    /** Machines that are remembered: so many of consumers, and so many others. */
    private static final int ENTRIES_MAX = 4_096;

    private static final String CONSUMER = "Consumer";

    /** Apart, since anybody can begin the others, and what this node has rented is known by these alone. */
    private final Map<SessionKey, Configuration> purchases = latest();

    private final Map<SessionKey, Configuration> others = latest();
    private final Map<String, Long> refusals = new TreeMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Map<String, Long> messages = new TreeMap<>();
    private volatile Function<PeerId, Optional<String>> conflicts = peer -> Optional.empty();
    private final LedgerEvents ledger = new LedgerEvents();
    private volatile String listRefusal = "";

    private static <K, V> Map<K, V> latest() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > ENTRIES_MAX;
            }
        };
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Sets who answers {@link #conflict}. */
    public void findConflictsWith(Function<PeerId, Optional<String>> finder) {
        conflicts = finder;
    }

    /** Why no lock should be signed for a peer, with the next step: its terms differ from this node's. */
    public Optional<String> conflict(PeerId peer) {
        return conflicts.apply(peer);
    }

    /** The machines that moved last, those of consumers at the end. */
    public synchronized Map<SessionKey, Configuration> machines() {
        Map<SessionKey, Configuration> all = new LinkedHashMap<>(others);
        all.putAll(purchases);
        return all;
    }

    /** How many of them have begun and not ended. */
    public synchronized long open() {
        return machines().values().stream()
                .filter(machine ->
                        !machine.state().terminal() && !machine.state().initial())
                .count();
    }

    /** A machine as it is now, or as it ended. */
    public synchronized Optional<Configuration> machine(SessionKey session) {
        return Optional.ofNullable(purchases.get(session)).or(() -> Optional.ofNullable(others.get(session)));
    }

    /** How often something came to nothing, by reason. */
    public synchronized Map<String, Long> refusals() {
        return new TreeMap<>(refusals);
    }

    /** How many messages machines have taken, by transaction. */
    public synchronized Map<String, Long> messages() {
        return new TreeMap<>(messages);
    }

    @Override
    public void stepped(SessionKey session, MachineInput input, Outcome outcome) {
        Configuration before;
        synchronized (this) {
            boolean isPurchase =
                    session.role().equals(CONSUMER) && !outcome.next().state().initial();
            Configuration elsewhere = (isPurchase ? others : purchases).remove(session);
            Configuration here = (isPurchase ? purchases : others).put(session, outcome.next());
            before = here == null ? elsewhere : here;
            if (input instanceof MachineInput.Received) {
                messages.merge(session.transaction(), 1L, Long::sum);
            }
        }
        listeners.forEach(listener -> listener.stepped(session, input, outcome));
        if (before == null || !before.state().equals(outcome.next().state())) {
            listeners.forEach(listener -> listener.moved(session, outcome.next()));
        }
    }

    private synchronized void count(String reason) {
        refusals.merge(reason, 1L, Long::sum);
    }

    @Override
    public void refused(SessionRefusal reason, String detail) {
        count(reason.label());
    }

    @Override
    public void refused(PeerRefusal reason, String detail) {
        if (reason == PeerRefusal.MEMBER_LIST) {
            listRefusal = detail;
        }
        count(reason.label());
    }

    /** Why a member list was last refused since this was last asked, if one was. */
    public Optional<String> takeListRefusal() {
        String why = listRefusal;
        listRefusal = "";
        return Optional.of(why).filter(text -> !text.isEmpty());
    }

    /** Sees what the ledger does. */
    public LedgerEvents ofLedger() {
        return ledger;
    }
}
