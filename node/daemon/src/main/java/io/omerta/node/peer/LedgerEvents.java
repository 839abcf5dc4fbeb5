package io.omerta.node.peer;

import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes on what a ledger does to any number of listeners, on the host's thread. */
public final class LedgerEvents implements V3Observer {
    private final Orders orders = new Orders();
    private final List<V3Observer> listeners = new CopyOnWriteArrayList<>(List.of(orders));

    public void listen(V3Observer listener) {
        listeners.add(listener);
    }

    Orders orders() {
        return orders;
    }

    @Override
    public void obeying(LedgerCommand command) {
        listeners.forEach(listener -> listener.obeying(command));
    }

    @Override
    public void taken(Statement statement) {
        listeners.forEach(listener -> listener.taken(statement));
    }

    @Override
    public void paid(PeerId payee, long micros, Hash payment) {
        listeners.forEach(listener -> listener.paid(payee, micros, payment));
    }

    @Override
    public void refused(String why) {
        listeners.forEach(listener -> listener.refused(why));
    }

    @Override
    public void membersChanged() {
        listeners.forEach(V3Observer::membersChanged);
    }

    @Override
    public void limitReached(Hash lock, List<PeerId> missingWitnesses) {
        listeners.forEach(listener -> listener.limitReached(lock, missingWitnesses));
    }
}
